import static tidegauge.Common.JSON;
import static tidegauge.Common.NOBODY;
import static tidegauge.Common.answerAll;
import static tidegauge.Common.ints;
import static tidegauge.Common.state;
import static tidegauge.Common.thrown;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.DirectoryId;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.metadata.PartitionChangeRecord;
import org.apache.kafka.controller.PartitionChangeBuilder;
import org.apache.kafka.controller.PartitionChangeBuilder.Election;
import org.apache.kafka.metadata.LeaderRecoveryState;
import org.apache.kafka.metadata.PartitionRegistration;
import org.apache.kafka.server.common.MetadataVersion;
import org.apache.kafka.storage.internals.checkpoint.LeaderEpochCheckpointFile;
import org.apache.kafka.storage.internals.epoch.LeaderEpochFileCache;
import org.apache.kafka.storage.internals.log.EpochEntry;
import org.apache.kafka.storage.internals.log.LogDirFailureChannel;
import tidegauge.Common.Never;

/**
 * Ring 1: the classes of Kafka that are functions. LeaderEpochFileCache is one of its entries, PartitionChangeBuilder of
 * a partition and of what happens to a broker.
 */
public final class Rules {
    public static void main(String[] arguments) throws IOException {
        answerAll(Rules::answer);
    }

    /** An exception from Kafka is an answer too, but a missing class or method is an error. */
    private static JsonNode answer(JsonNode question) {
        try {
            return question.has("cache") ? epochCache(question) : partition(question);
        } catch (RuntimeException error) {
            return thrown(error);
        }
    }

    // LeaderEpochFileCache

    private static final LeaderEpochFileCache CACHE = cacheWithoutFile();

    private static JsonNode epochCache(JsonNode question) {
        List<EpochEntry> entries = new ArrayList<>();
        question.get("cache").forEach(entry -> entries.add(new EpochEntry(entry.get(0).asInt(), entry.get(1).asLong())));
        CACHE.clear();
        CACHE.assign(entries);
        long offset = question.get("offset").asLong();
        switch (question.get("ask").asText()) {
            case "assign" -> CACHE.assign(question.get("epoch").asInt(), offset);
            case "truncate" -> CACHE.truncateFromEndAsyncFlush(offset);
            default -> {
                Map.Entry<Integer, Long> end = CACHE.endOffsetFor(question.get("epoch").asInt(), offset);
                return JSON.createArrayNode().add(end.getKey()).add(end.getValue());
            }
        }
        ArrayNode left = JSON.createArrayNode();
        CACHE.epochWithOffsets().forEach((epoch, start) -> left.addArray().add(epoch).add(start));
        return left;
    }

    private static LeaderEpochFileCache cacheWithoutFile() {
        try {
            return new LeaderEpochFileCache(new TopicPartition("t", 0), new NoFile(), new Never());
        } catch (IOException error) {
            throw new IllegalStateException(error);
        }
    }

    /** Nothing is written: an fsync for each question would take hours. */
    private static final class NoFile extends LeaderEpochCheckpointFile {
        NoFile() throws IOException {
            super(new File("./leader-epoch-checkpoint"), new LogDirFailureChannel(1));
        }

        @Override public void write(Collection<EpochEntry> entries) { }

        @Override public void writeIfDirExists(Collection<EpochEntry> entries) { }

        @Override public List<EpochEntry> read() {
            return List.of();
        }
    }

    // PartitionChangeBuilder and PartitionRegistration.merge

    /**
     * What becomes of a partition when something happens to `brokers`: the builder is asked as ReplicationControlManager
     * asks it (generateLeaderAndIsrUpdates and its callers, alterPartition, electLeader).
     */
    private static JsonNode partition(JsonNode question) {
        PartitionRegistration before = registration(question);
        List<Integer> brokers = ints(question.get("brokers"));
        Set<Integer> fenced = Set.copyOf(ints(question.get("fenced")));
        List<Integer> isr = boxed(before.isr);
        List<Integer> members = isr.stream().filter(member -> !brokers.contains(member)).toList();
        boolean isMember = !members.equals(isr);
        boolean hasElr = hasElr(question);
        PartitionChangeBuilder builder = switch (question.get("event").asText()) {
            case "fence" -> !isMember ? null
                : builder(question, before, broker -> !brokers.contains(broker) && !fenced.contains(broker)).setTargetIsr(members);
            case "unfence" -> before.leader != NOBODY ? null
                : builder(question, before, broker -> brokers.contains(broker) || !fenced.contains(broker));
            case "register" -> {
                if (!isMember && !boxed(before.elr).containsAll(brokers)) {
                    yield null;
                }
                PartitionChangeBuilder unclean = builder(question, before, broker -> !fenced.contains(broker)).setTargetIsr(members);
                yield hasElr ? unclean.setUncleanShutdownReplicas(brokers) : unclean;
            }
            case "alter" -> builder(question, before, broker -> !fenced.contains(broker)).setTargetIsr(brokers);
            case "prefer" -> before.hasPreferredLeader() ? null
                : builder(question, before, broker -> !fenced.contains(broker)).setElection(Election.PREFERRED);
            default -> throw new IllegalArgumentException(question.toString());
        };
        if (builder == null) {
            return state(question, before);
        }
        return state(question, builder.build().map(change -> before.merge((PartitionChangeRecord) change.message())).orElse(before));
    }

    private static boolean hasElr(JsonNode question) {
        return !Set.of("clean", "unclean").contains(question.get("rule").asText());
    }

    private static PartitionRegistration registration(JsonNode question) {
        int last = question.get("last_leader").asInt();
        return new PartitionRegistration.Builder()
            .setReplicas(new int[] {0, 1, 2})
            .setDirectories(DirectoryId.unassignedArray(3))
            .setIsr(unboxed(ints(question.get("isr"))))
            .setElr(unboxed(ints(question.get("elr"))))
            .setLastKnownElr(last == NOBODY ? new int[0] : new int[] {last})
            .setLeader(question.get("leader").asInt())
            .setLeaderRecoveryState(LeaderRecoveryState.RECOVERED)
            .setLeaderEpoch(0)
            .setPartitionEpoch(0)
            .build();
    }

    private static PartitionChangeBuilder builder(JsonNode question, PartitionRegistration before, IntPredicate mayLead) {
        String rule = question.get("rule").asText();
        return newBuilder(before, mayLead, question.get("min_insync").asInt(), hasElr(question))
            .setElection(rule.equals("unclean") ? Election.UNCLEAN : Election.ONLINE)
            .setUseLastKnownLeaderInBalancedRecovery(rule.equals("last-known"))
            .setDefaultDirProvider(broker -> DirectoryId.UNASSIGNED);
    }

    /** Since 4.3 the constructor takes the flag for eligible leader replicas; before that, a setter did. */
    private static PartitionChangeBuilder newBuilder(PartitionRegistration before, IntPredicate mayLead, int minIsr, boolean hasElr) {
        Constructor<?> constructor = PartitionChangeBuilder.class.getConstructors()[0];
        List<Object> given = new ArrayList<>(List.of(before, Uuid.ONE_UUID, 0, mayLead, MetadataVersion.latestProduction(), minIsr));
        boolean takesElrFlag = constructor.getParameterCount() > given.size();
        if (takesElrFlag) {
            given.add(hasElr);
        }
        try {
            PartitionChangeBuilder builder = (PartitionChangeBuilder) constructor.newInstance(given.toArray());
            if (!takesElrFlag) {
                PartitionChangeBuilder.class.getMethod("setEligibleLeaderReplicasEnabled", boolean.class).invoke(builder, hasElr);
            }
            return builder;
        } catch (ReflectiveOperationException error) {
            throw new LinkageError(error.toString(), error);
        }
    }

    private static List<Integer> boxed(int[] numbers) {
        return IntStream.of(numbers).boxed().collect(Collectors.toList());
    }

    private static int[] unboxed(List<Integer> numbers) {
        return numbers.stream().mapToInt(Integer::intValue).toArray();
    }
}
