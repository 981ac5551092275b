import static tidegauge.Common.JSON;
import static tidegauge.Common.NOBODY;
import static tidegauge.Common.answerAll;
import static tidegauge.Common.ints;
import static tidegauge.Common.proxy;
import static tidegauge.Common.thrown;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import kafka.cluster.DelayedOperations;
import kafka.cluster.Partition;
import kafka.log.LogManager;
import kafka.server.AlterPartitionManager;
import org.apache.kafka.common.DirectoryId;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.NotEnoughReplicasException;
import org.apache.kafka.common.errors.NotLeaderOrFollowerException;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderPartition;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData.EpochEndOffset;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.metadata.LeaderAndIsr;
import org.apache.kafka.metadata.LeaderRecoveryState;
import org.apache.kafka.metadata.MetadataCache;
import org.apache.kafka.metadata.PartitionRegistration;
import org.apache.kafka.server.LeaderEndPoint;
import org.apache.kafka.server.PartitionFetchState;
import org.apache.kafka.server.ReplicaFetch;
import org.apache.kafka.server.ResultWithPartitions;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.apache.kafka.server.common.RequestLocal;
import org.apache.kafka.server.network.BrokerEndPoint;
import org.apache.kafka.server.partition.AlterPartitionListener;
import org.apache.kafka.server.replica.Replica;
import org.apache.kafka.server.storage.log.FetchIsolation;
import org.apache.kafka.server.storage.log.FetchParams;
import org.apache.kafka.storage.internals.checkpoint.OffsetCheckpoints;
import org.apache.kafka.storage.internals.log.AppendOrigin;
import org.apache.kafka.storage.internals.log.CleanerConfig;
import org.apache.kafka.storage.internals.log.LogConfig;
import org.apache.kafka.storage.internals.log.LogDirFailureChannel;
import org.apache.kafka.storage.internals.log.LogReadInfo;
import org.apache.kafka.storage.internals.log.ProducerStateManagerConfig;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.apache.kafka.storage.internals.log.VerificationGuard;
import scala.Option;
import scala.jdk.javaapi.CollectionConverters;
import scala.runtime.AbstractFunction0;
import tidegauge.Common.Never;
import tidegauge.Follower;

/**
 * Ring 2: Partition, UnifiedLog and AbstractFetcherThread of a few brokers in one JVM, stepped by hand: no sockets, no
 * threads, and a clock that moves by a minute with each step, so that no follower was caught up recently.
 *
 * <p>A question is a step; its answer has the brokers after it.
 */
public final class Brokers {
    private static final TopicPartition PARTITION = new TopicPartition("t", 0);
    private static final Uuid TOPIC = Uuid.ONE_UUID;
    private static final Option<Uuid> SOME_TOPIC = Option.apply(TOPIC);
    private static final int MINUTE = 60_000;
    private static final int LAG = 30_000;
    private static final int MEGABYTE = 1 << 20;
    private static final long BROKER_EPOCH = 1;

    private static final List<Broker> BROKERS = new ArrayList<>();
    private static JsonNode begun;
    private static Set<Integer> fenced = Set.of();
    private static long steps = 1;

    public static void main(String[] arguments) throws IOException {
        answerAll(Brokers::taken);
        System.exit(0);
    }

    /** The brokers after a step, or Kafka's exception. */
    private static JsonNode taken(JsonNode step) {
        steps++;
        fenced = Set.copyOf(ints(step.get("fenced")));
        try {
            take(step);
        } catch (RuntimeException | IOException error) {
            return thrown(error);
        }
        ArrayNode states = JSON.createArrayNode();
        BROKERS.forEach(broker -> states.add(broker.state()));
        return states;
    }

    private static void take(JsonNode step) throws IOException {
        String what = step.get("do").asText();
        if (what.equals("start")) {
            start(step);
            return;
        }
        Broker broker = BROKERS.get(step.get("broker").asInt());
        switch (what) {
            case "replay" -> broker.replay(registration(step));
            case "answer" -> broker.answered();
            case "write" -> broker.write(step.get("record").asText());
            case "fetch" -> broker.fetch(step.get("answered").asBoolean());
            case "shrink" -> broker.partition.maybeShrinkIsr();
            default -> throw new IllegalArgumentException(what);
        }
    }

    /** Brokers with empty logs; existing ones are emptied, which is faster than making new ones. */
    private static void start(JsonNode step) throws IOException {
        if (!step.equals(begun)) {
            BROKERS.clear();
            for (int id = 0; id < step.get("replicas").asInt(); id++) {
                BROKERS.add(new Broker(id, step.get("min_insync").asText()));
            }
            begun = step;
        }
        for (Broker broker : BROKERS) {
            broker.restart();
        }
    }

    private static PartitionRegistration registration(JsonNode step) {
        int[] replicas = IntStream.range(0, BROKERS.size()).toArray();
        return new PartitionRegistration.Builder()
            .setReplicas(replicas)
            .setDirectories(DirectoryId.unassignedArray(replicas.length))
            .setIsr(ints(step.get("isr")).stream().mapToInt(Integer::intValue).toArray())
            .setLeader(step.get("leader").asInt())
            .setLeaderRecoveryState(LeaderRecoveryState.RECOVERED)
            .setLeaderEpoch(step.get("epoch").asInt())
            .setPartitionEpoch((int) steps)
            .build();
    }

    private static final class Broker {
        private final int id;
        private final LogManager logs;
        private Partition partition;
        private Fetcher fetcher;
        private LeaderAndIsr asked;
        private CompletableFuture<LeaderAndIsr> answer;

        Broker(int id, String minInsync) {
            this.id = id;
            File directory = new File("broker-" + id + "-" + steps).getAbsoluteFile();
            directory.mkdirs();
            Properties settings = new Properties();
            settings.put("min.insync.replicas", minInsync);
            settings.put("segment.index.bytes", "1024");
            logs = new LogManager(
                CollectionConverters.asScala(List.of(directory)).toSeq(), CollectionConverters.asScala(List.<File>of()).toSeq(),
                resource -> new Properties(), new LogConfig(settings), new CleanerConfig(false), 1, 1000, 10_000, 10_000, 1000, 900_000,
                new ProducerStateManagerConfig(60_000, false), 600_000, new Never(), Follower.STATS, new LogDirFailureChannel(1), CLOCK, false, 30_000,
                LogManager.$lessinit$greater$default$20());
        }

        void restart() {
            Option<UnifiedLog> log = partition == null ? Option.empty() : partition.log();
            Partition.removeMetrics(PARTITION);
            partition = new Partition(PARTITION, LAG, id, new Epoch(), CLOCK, new Unheard(), new Nothing(), cluster(), logs, controller(), SOME_TOPIC);
            fetcher = null;
            asked = null;
            if (log.isDefined()) {
                log.get().truncateTo(0);
                log.get().leaderEpochCache().clear();
                partition.setLog(log.get(), false);
            }
        }

        /** What a broker does when it replays a change of the partition (ReplicaManager.applyDelta). */
        void replay(PartitionRegistration now) {
            OffsetCheckpoints none = (directory, partition) -> Optional.empty();
            if (now.leader == id) {
                fetcher = null;
                partition.makeLeader(now, false, none, SOME_TOPIC, Option.empty());
            } else if (partition.makeFollower(now, false, none, SOME_TOPIC, Option.empty())) {
                fetcher = now.leader == NOBODY ? null : new Fetcher(this, BROKERS.get(now.leader));
            }
        }

        /** The controller has applied the leader's ISR change. */
        void answered() {
            answer.complete(asked.withPartitionEpoch((int) steps));
        }

        /** With acks=all; a leader that has no others, or leads no more, refuses. */
        void write(String record) {
            MemoryRecords batch = MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(record.getBytes(StandardCharsets.UTF_8)));
            try {
                partition.appendRecordsToLeader(batch, AppendOrigin.CLIENT, -1, RequestLocal.noCaching(), VerificationGuard.SENTINEL, (short) 2);
            } catch (NotEnoughReplicasException | NotLeaderOrFollowerException refusal) {
                return;
            }
        }

        void fetch(boolean isAnswered) {
            if (fetcher != null) {
                fetcher.isAnswered = isAnswered;
                fetcher.doWork();
            }
        }

        UnifiedLog log() {
            return partition.localLogOrException();
        }

        ObjectNode state() {
            ObjectNode state = JSON.createObjectNode();
            if (partition.log().isEmpty()) {
                return state;
            }
            ArrayNode records = state.putArray("log");
            for (RecordBatch batch : log().activeSegment().log().batches()) {
                for (Record record : batch) {
                    records.addArray().add(Integer.parseInt(text(record.value()))).add(batch.partitionLeaderEpoch());
                }
            }
            ArrayNode cache = state.putArray("epoch_cache");
            log().leaderEpochCache().epochWithOffsets().forEach((epoch, start) -> cache.addArray().add(epoch).add(start));
            Option<Object> leader = partition.leaderReplicaIdOpt();
            state.put("high_watermark", log().highWatermark())
                .put("leader", leader.isEmpty() ? NOBODY : (int) leader.get())
                .put("leader_epoch", partition.getLeaderEpoch())
                .put("fetcher", fetcher == null ? "" : fetcher.state());
            if (partition.isLeader()) {
                stateAsLeader(state);
            }
            return state;
        }

        private void stateAsLeader(ObjectNode state) {
            state.put("epoch_start", (long) partition.leaderEpochStartOffsetOpt().get());
            ArrayNode isr = state.putArray("isr");
            new TreeSet<>(partition.partitionState().isr()).forEach(isr::add);
            ArrayNode proposal = state.putArray("proposal");
            if (partition.partitionState().isInflight()) {
                new TreeSet<>(asked.isr()).forEach(proposal::add);
            }
            ObjectNode positions = state.putObject("positions");
            for (Replica replica : CollectionConverters.asJava(partition.remoteReplicas())) {
                positions.put(Integer.toString(replica.brokerId()), replica.stateSnapshot().logEndOffset());
            }
        }

        private static String text(ByteBuffer value) {
            return StandardCharsets.UTF_8.decode(value).toString();
        }

        /** Requests to the controller are answered by what it writes into the metadata log. */
        private AlterPartitionManager controller() {
            return proxy(AlterPartitionManager.class, (self, method, given) -> {
                asked = (LeaderAndIsr) given[1];
                answer = new CompletableFuture<>();
                return answer;
            });
        }

        private static MetadataCache cluster() {
            return proxy(MetadataCache.class, (self, method, given) -> switch (method.getName()) {
                case "getAliveBrokerEpoch" -> fenced.contains((int) given[0]) ? Optional.empty() : Optional.of(BROKER_EPOCH);
                case "isBrokerFenced" -> fenced.contains((int) given[0]);
                case "isBrokerShuttingDown" -> false;
                case "hasAliveBroker" -> true;
                default -> throw new UnsupportedOperationException(method.getName());
            });
        }
    }

    /** A follower that asks one leader by calls. */
    private static final class Fetcher extends Follower {
        private boolean isAnswered = true;

        Fetcher(Broker own, Broker leader) {
            super(() -> own.partition, new Leader(own, leader));
            follow();
        }

        /** What it is about to do; nothing if it has given up. */
        String state() {
            Option<PartitionFetchState> known = fetchState(PARTITION);
            if (known.isEmpty()) {
                return "";
            }
            PartitionFetchState now = known.get();
            return now.state() + " from " + now.fetchOffset() + " after epoch " + now.lastFetchedEpoch().orElse(NOBODY);
        }
    }

    /** The leader as a follower sees it (RemoteLeaderEndPoint and the leader's KafkaApis): one batch a fetch. */
    private record Leader(Broker own, Broker leader) implements LeaderEndPoint {
        @Override public Map<TopicPartition, FetchResponseData.PartitionData> fetch(FetchRequest.Builder request) {
            FetchResponseData.PartitionData answer = new FetchResponseData.PartitionData();
            try {
                FetchParams follower = new FetchParams(own.id, BROKER_EPOCH, 0, 0, MEGABYTE, FetchIsolation.LOG_END, Optional.empty());
                LogReadInfo read = leader.partition.fetchRecords(follower, request.fetchData().get(PARTITION), CLOCK.milliseconds(), 1, true, true);
                answer.setHighWatermark(read.highWatermark()).setLogStartOffset(read.logStartOffset()).setRecords(read.fetchedData().records);
                read.divergingEpoch().ifPresent(answer::setDivergingEpoch);
            } catch (RuntimeException error) {
                answer.setErrorCode(Errors.forException(error).code());
            }
            return own.fetcher.isAnswered ? Map.of(PARTITION, answer) : Map.of();
        }

        @Override public ResultWithPartitions<Optional<ReplicaFetch>> buildFetch(Map<TopicPartition, PartitionFetchState> states) {
            PartitionFetchState state = states.get(PARTITION);
            if (state == null || !state.isReadyForFetch()) {
                return new ResultWithPartitions<>(Optional.empty(), Set.of());
            }
            Map<TopicPartition, FetchRequest.PartitionData> asked = Map.of(PARTITION, new FetchRequest.PartitionData(
                TOPIC, state.fetchOffset(), own.log().logStartOffset(), MEGABYTE, Optional.of(state.currentLeaderEpoch()), state.lastFetchedEpoch()));
            FetchRequest.Builder request = FetchRequest.Builder.forReplica((short) 17, own.id, BROKER_EPOCH, 0, 0, asked);
            return new ResultWithPartitions<>(Optional.of(new ReplicaFetch(asked, request)), Set.of());
        }

        @Override public Map<TopicPartition, EpochEndOffset> fetchEpochEndOffsets(Map<TopicPartition, OffsetForLeaderPartition> questions) {
            OffsetForLeaderPartition asked = questions.get(PARTITION);
            return Map.of(PARTITION, leader.partition.lastOffsetForLeaderEpoch(Optional.of(asked.currentLeaderEpoch()), asked.leaderEpoch(), true));
        }

        @Override public OffsetAndEpoch fetchLatestOffset(TopicPartition partition, int epoch) {
            return at(leader.log().logEndOffset(), epoch);
        }

        @Override public OffsetAndEpoch fetchEarliestOffset(TopicPartition partition, int epoch) {
            return at(leader.log().logStartOffset(), epoch);
        }

        @Override public OffsetAndEpoch fetchEarliestLocalOffset(TopicPartition partition, int epoch) {
            return fetchEarliestOffset(partition, epoch);
        }

        @Override public OffsetAndEpoch fetchEarliestPendingUploadOffset(TopicPartition partition, int epoch) {
            throw new UnsupportedOperationException();
        }

        private OffsetAndEpoch at(long offset, int epoch) {
            leader.partition.localLogWithEpochOrThrow(Optional.of(epoch), true);
            return new OffsetAndEpoch(offset, leader.partition.getLeaderEpoch());
        }

        @Override public BrokerEndPoint brokerEndPoint() {
            return new BrokerEndPoint(leader.id, "", 0);
        }

        @Override public boolean isTruncationOnFetchSupported() {
            return true;
        }

        @Override public void initiateClose() { }

        @Override public void close() { }
    }

    // Stand-ins for threads, real time and waiting clients

    private static final Time CLOCK = proxy(Time.class, (self, method, given) -> switch (method.getName()) {
        case "milliseconds", "hiResClockMs" -> steps * MINUTE;
        case "nanoseconds" -> steps * MINUTE * 1_000_000;
        default -> InvocationHandler.invokeDefault(self, method, given);
    });

    private static final class Epoch extends AbstractFunction0<Object> {
        @Override public Object apply() {
            return BROKER_EPOCH;
        }
    }

    private static final class Nothing extends DelayedOperations {
        Nothing() {
            super(SOME_TOPIC, PARTITION, null, null, null, null);
        }

        @Override public void checkAndCompleteAll() { }

        @Override public int numDelayedDelete() {
            return 0;
        }
    }

    private static final class Unheard implements AlterPartitionListener {
        @Override public void markIsrExpand() { }

        @Override public void markIsrShrink() { }

        @Override public void markFailed() { }
    }
}
