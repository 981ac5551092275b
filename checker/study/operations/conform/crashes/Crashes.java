package tidegauge.crashes;

import static tidegauge.Common.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Records;
import tidegauge.Common;

/**
 * Runs a request's `operations` on a new log, and tests the storage contract on all that a crash during or after the last
 * can leave. The response has counts, an example of each kind of breach, and the operations that can come `next`.
 */
public final class Crashes {
    private record Stored(Map<String, String> files, long logStart, long recoveryPoint) { }

    private record Crash(Stored stored, String kind, boolean interrupts) { }

    /** `records` has each offset's epoch, and `epochs` the cache's epoch for each start offset. */
    private record Loaded(long start, long end, Map<Integer, Integer> records, TreeMap<Integer, Integer> epochs, String error) { }

    private static final Map<Stored, Loaded> LOADED = new HashMap<>();

    /** The log at the start and after each operation. */
    private final List<List<Integer>> logs = new ArrayList<>(List.of(List.of()));
    /** Each of these checkpoints has its own timer, so it may hold any earlier value. */
    private final TreeSet<Long> logStarts = new TreeSet<>(Set.of(0L));
    private final TreeSet<Long> recoveryPoints = new TreeSet<>(Set.of(0L));
    private final TreeSet<Long> highWatermarks = new TreeSet<>(Set.of(0L));
    private final ObjectNode response = JSON.createObjectNode();
    private final ObjectNode breaches = response.putObject("breaches");
    private final Set<Crash> crashes = new LinkedHashSet<>();
    private long highWatermarkBefore;
    private long highWatermark;

    public static void main(String[] arguments) throws Exception {
        Device.instrument();
        Common.answerAll(request -> {
            try {
                return new Crashes().respond(request.get("operations"));
            } catch (IOException error) {
                throw new UncheckedIOException(error);
            }
        });
        System.exit(0);
    }

    private JsonNode respond(JsonNode operations) throws IOException {
        try (Replica replica = new Replica(Map.of(), 0, 0)) {
            Device device = new Device(Replica.FOLDER);
            Device.watching = device;
            for (int at = 0; at < operations.size(); at++) {
                device.collects = at == operations.size() - 1;
                apply(replica, operations.get(at).asText(), device);
            }
            device.collects = true;
            Device.changed();
            collect(device, false);
            response.set("next", JSON.valueToTree(replica.possible()));
        }
        crashes.removeIf(crash -> crash.interrupts && crashes.contains(new Crash(crash.stored, crash.kind, false)));
        crashes.forEach(this::judge);
        return response.put("states", crashes.size()).put("distinct", LOADED.size());
    }

    private void apply(Replica replica, String operation, Device device) throws IOException {
        long end = replica.log.logEndOffset();
        highWatermarkBefore = highWatermark;
        replica.apply(operation);
        Device.changed();
        collect(device, true);
        if (replica.log.logEndOffset() < end) {
            recoveryPoints.clear();  // LogManager.truncateTo writes that checkpoint at once
        }
        highWatermark = replica.log.highWatermark();
        logs.add(List.copyOf(replica.records));
        logStarts.add(replica.log.logStartOffset());
        recoveryPoints.add(replica.log.recoveryPoint());
        highWatermarks.add(replica.log.highWatermark());
    }

    /** A state counts as a power loss only if no process crash leaves it. */
    private void collect(Device device, boolean interrupts) {
        for (Map<String, String> image : device.afterPowerLoss) {
            String kind = device.afterProcessCrash.contains(image) ? "process-crash" : "power-loss";
            logStarts.forEach(start -> recoveryPoints.forEach(point -> crashes.add(new Crash(new Stored(image, start, point), kind, interrupts))));
        }
        device.afterProcessCrash.clear();
        device.afterPowerLoss.clear();
    }

    private static Loaded load(Stored stored) {
        Map<Integer, Integer> records = new TreeMap<>();
        TreeMap<Integer, Integer> epochs = new TreeMap<>();
        try (Replica replica = new Replica(stored.files, stored.logStart, stored.recoveryPoint)) {
            replica.log.logSegments().forEach(segment -> records.putAll(epochsOf(segment.log())));
            replica.log.leaderEpochCache().epochEntries().forEach(entry -> epochs.put((int) entry.startOffset(), entry.epoch()));
            return new Loaded(replica.log.logStartOffset(), replica.log.logEndOffset(), records, epochs, null);
        } catch (IOException | RuntimeException error) {
            return new Loaded(0, 0, records, epochs, error.toString());
        }
    }

    private static Map<Integer, Integer> epochsOf(Records records) {
        Map<Integer, Integer> epochs = new TreeMap<>();
        records.batches().forEach(batch -> epochs.put((int) batch.baseOffset(), batch.partitionLeaderEpoch()));
        return epochs;
    }

    /** The first clause that is broken, or null. An interrupted operation may or may not have taken effect. */
    private String breach(Loaded loaded, boolean isInterrupted) {
        if (loaded.error != null) {
            return "load-fails";
        }
        if (offsets(loaded).anyMatch(at -> at < loaded.start || !loaded.records.containsKey(at))) {
            return "hole";
        }
        if (logs.stream().skip(logs.size() - (isInterrupted ? 2 : 1)).noneMatch(log -> isPrefix(loaded, log))) {
            return logs.stream().anyMatch(log -> isPrefix(loaded, log)) ? "undone-truncation" : "mixed-log";
        }
        if (loaded.epochs.higherKey((int) loaded.end) != null || offsets(loaded).anyMatch(
                at -> loaded.epochs.floorKey(at) == null || !loaded.epochs.floorEntry(at).getValue().equals(loaded.records.get(at)))) {
            return "epoch-cache";
        }
        return restoredHighWatermark(loaded) > Math.max(highWatermark, isInterrupted ? highWatermarkBefore : 0) ? "high-watermark" : null;
    }

    /** Those that were deleted on purpose are exempt. */
    private IntStream offsets(Loaded loaded) {
        return IntStream.range(logStarts.last().intValue(), (int) loaded.end);
    }

    private boolean isPrefix(Loaded loaded, List<Integer> log) {
        return offsets(loaded).allMatch(at -> at < log.size() && log.get(at).equals(loaded.records.get(at)));
    }

    /** Partition.createLog limits the checkpoint to the log's range. The highest checkpoint is the worst. */
    private long restoredHighWatermark(Loaded loaded) {
        return Math.max(loaded.start, Math.min(highWatermarks.last(), loaded.end));
    }

    private void judge(Crash crash) {
        Stored stored = crash.stored;
        Loaded loaded = LOADED.computeIfAbsent(stored, Crashes::load);
        String kind = breach(loaded, crash.interrupts);
        if (kind == null) {
            return;
        }
        ObjectNode breach = breaches.withObjectProperty(kind + " " + crash.kind);
        if (breach.isEmpty()) {
            breach.put("kind", kind).put("crash", crash.kind).put("interrupts", crash.interrupts);
            breach.putObject("before").putPOJO("records", logs.get(logs.size() - 1)).put("high_watermark", highWatermark);
            ObjectNode segments = breach.putObject("stored").put("log_start", stored.logStart).put("recovery_point", stored.recoveryPoint).putObject("segments");
            new TreeMap<>(stored.files).forEach((name, content) -> {
                if (name.endsWith(".log")) {
                    MemoryRecords records = MemoryRecords.readableRecords(ByteBuffer.wrap(content.getBytes(StandardCharsets.ISO_8859_1)));
                    segments.putObject(name).putPOJO("records", epochsOf(records)).put("torn", records.validBytes() < content.length());
                }
            });
            breach.set("recovered", JSON.<ObjectNode>valueToTree(loaded).put("high_watermark", restoredHighWatermark(loaded)));
        }
        breach.put("states", breach.path("states").asInt() + 1);
    }
}
