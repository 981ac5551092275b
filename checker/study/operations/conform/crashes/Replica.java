package tidegauge.crashes;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ScheduledFuture;
import java.util.stream.LongStream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.server.util.Scheduler;
import org.apache.kafka.storage.internals.log.LogConfig;
import org.apache.kafka.storage.internals.log.LogDirFailureChannel;
import org.apache.kafka.storage.internals.log.LogStartOffsetIncrementReason;
import org.apache.kafka.storage.internals.log.ProducerStateManagerConfig;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.apache.kafka.storage.log.metrics.BrokerTopicStats;
import tidegauge.Common;

/** Kafka's log, and the operations on it. Its background tasks wait until an operation runs them. */
final class Replica implements AutoCloseable {
    static final Path FOLDER = Path.of("t-0").toAbsolutePath();
    private static final LogConfig CONFIG = new LogConfig(Map.of("segment.index.bytes", 1024, "retention.ms", -1L));
    private static final BrokerTopicStats STATS = new BrokerTopicStats();

    private record Task(String name, Runnable work) { }

    final UnifiedLog log;
    /** What the log should hold: the epoch at each offset, which identifies a record. It keeps deleted records. */
    final List<Integer> records = new ArrayList<>();
    private final List<Task> tasks = new ArrayList<>();
    private int epoch;
    private int newestEpoch;

    /** Loads the image with LogLoader, as after an unclean stop. */
    Replica(Map<String, String> image, long logStart, long recoveryPoint) throws IOException {
        for (File file : Files.createDirectories(FOLDER).toFile().listFiles()) {
            Files.delete(file.toPath());
        }
        for (var file : image.entrySet()) {
            Files.writeString(FOLDER.resolve(file.getKey()), file.getValue(), StandardCharsets.ISO_8859_1);
        }
        Scheduler scheduler = Common.proxy(Scheduler.class, (self, method, given) -> {
            if (method.getName().equals("scheduleOnce")) {
                tasks.add(new Task(given[0].toString().replace("-t-0", ""), (Runnable) given[1]));
            }
            return Common.proxy(ScheduledFuture.class, (future, cancel, interrupts) -> true);
        });
        log = UnifiedLog.create(FOLDER.toFile(), CONFIG, logStart, recoveryPoint, scheduler, STATS, Time.SYSTEM, 1000,
            new ProducerStateManagerConfig(1000, false), 1000, new LogDirFailureChannel(1), false, Optional.empty());
        tasks.removeIf(task -> task.name.equals("flush-metadata-file"));  // without a topic id it does nothing
    }

    List<String> possible() {
        long start = log.logStartOffset();
        long end = log.logEndOffset();
        List<String> operations = new ArrayList<>(List.of("append", "new-epoch", "flush"));
        if (log.activeSegment().size() > 0) {
            operations.add("roll");
        }
        if (log.highWatermark() < end) {
            operations.add("commit");
        }
        LongStream.rangeClosed(start, end).forEach(offset -> operations.add("truncate " + offset));
        LongStream.rangeClosed(start + 1, end).forEach(offset -> operations.add("delete " + offset));
        for (int number = 0; number < tasks.size(); number++) {
            operations.add("task " + number + " (" + tasks.get(number).name + ")");
        }
        return operations;
    }

    void apply(String operation) throws IOException {
        String[] words = operation.split(" ");
        int number = words.length > 1 ? Integer.parseInt(words[1]) : 0;
        switch (words[0]) {
            case "append" -> {
                log.appendAsFollower(MemoryRecords.withRecords(records.size(), Compression.NONE, epoch, new SimpleRecord(0, new byte[1])), epoch);
                records.add(epoch);
            }
            case "new-epoch" -> {
                epoch = ++newestEpoch;
                log.assignEpochStartOffset(epoch, log.logEndOffset());
            }
            case "flush" -> log.flush(false);
            case "roll" -> log.roll();
            case "commit" -> log.updateHighWatermark(log.logEndOffset());
            case "truncate" -> {
                log.truncateTo(number);
                records.subList(number, records.size()).clear();
                epoch = number == 0 ? 0 : records.get(number - 1);
            }
            case "delete" -> {
                log.updateHighWatermark(Math.max(number, log.highWatermark()));
                log.maybeIncrementLogStartOffset(number, LogStartOffsetIncrementReason.LeaderOffsetIncremented);
                log.deleteOldSegments();
            }
            case "task" -> tasks.remove(number).work.run();
            default -> throw new IllegalArgumentException(operation);
        }
    }

    /** Only their deletion closes the files of removed segments. */
    @Override public void close() {
        Device.watching = null;
        tasks.stream().filter(task -> task.name.equals("delete-file")).forEach(task -> task.work.run());
        log.close();
    }
}
