package tidegauge.fuzz;

import java.io.File;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.ScheduledFuture;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import kafka.cluster.DelayedOperations;
import kafka.cluster.Partition;
import kafka.server.builders.LogManagerBuilder;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.NotEnoughReplicasException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.controller.Quorum;
import org.apache.kafka.image.LocalReplicaChanges;
import org.apache.kafka.image.MetadataDelta;
import org.apache.kafka.image.MetadataProvenance;
import org.apache.kafka.metadata.KRaftMetadataCache;
import org.apache.kafka.metadata.PartitionRegistration;
import org.apache.kafka.metadata.Replicas;
import org.apache.kafka.server.common.KRaftVersion;
import org.apache.kafka.server.common.RequestLocal;
import org.apache.kafka.server.partition.AlterPartitionListener;
import org.apache.kafka.server.util.Scheduler;
import org.apache.kafka.storage.internals.checkpoint.OffsetCheckpoints;
import org.apache.kafka.storage.internals.log.AppendOrigin;
import org.apache.kafka.storage.internals.log.CleanerConfig;
import org.apache.kafka.storage.internals.log.LogConfig;
import org.apache.kafka.storage.internals.log.LogDirFailureChannel;
import org.apache.kafka.storage.internals.log.VerificationGuard;
import scala.Option;
import tidegauge.Common;
import tidegauge.Follower;

/** Kafka's Partition, log and metadata cache. The rest imitates ReplicaManager and BrokerMetadataPublisher. */
final class Broker {
    enum Status { UP, STOPPING, DOWN }

    /** A write in the produce purgatory. */
    private record Waiting(int record, long offset) { }

    static final TopicPartition PARTITION = new TopicPartition("t", 0);
    static final int LAG = 30_000;
    private static final Option<Uuid> TOPIC = Option.apply(Quorum.TOPIC);
    private static final List<LogConfig> CONFIG_BY_MIN_ISR = IntStream.rangeClosed(1, 3)
        .mapToObj(size -> new LogConfig(Map.of(TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG, size, TopicConfig.SEGMENT_INDEX_BYTES_CONFIG, 1024)))
        .toList();

    final int id;
    final Disk disk;
    final Link link;
    final Channel channel;
    private final Cluster cluster;
    private final Supplier<Supplier<Partition>> process;
    private final List<Waiting> purgatory = new ArrayList<>();
    private Supplier<Partition> newPartition;
    private KRaftMetadataCache cache;
    Status status;
    long epoch;
    boolean startedClean;
    /** How many entries of the metadata log it has applied. */
    int read;
    /** How many of them its log's configuration reflects: fewer while it applies a batch. */
    int configured;
    /** Null unless the broker is running and has an online replica. */
    Partition partition;
    /** The directory that its delayed AssignReplicasToDirs request names, or null. It sends no other meanwhile. */
    Uuid lateDirectory;

    Broker(int id, Cluster cluster) throws IOException {
        this.id = id;
        this.cluster = cluster;
        File directory = new File("broker-" + id).getAbsoluteFile();
        var logs = new LogManagerBuilder().setLogDirs(List.of(directory)).setConfigRepository(resource -> new Properties())
            .setInitialDefaultConfig(CONFIG_BY_MIN_ISR.get(0)).setCleanerConfig(new CleanerConfig(false)).setScheduler(new FileDeleter())
            .setBrokerTopicStats(Follower.STATS).setLogDirFailureChannel(new LogDirFailureChannel(1)).setTime(cluster.clock).build();
        Disk.skipRecoveryPoints(logs);
        AlterPartitionListener metrics = Common.proxy(AlterPartitionListener.class, (self, method, given) -> null);
        channel = new Channel(this, cluster);
        link = new Link(this, cluster);
        // Closures, because the types of `logs` and `manager` differ between releases.
        process = () -> {
            var manager = Release.alterPartitionManager(channel.toController, id, epoch);
            return () -> new Partition(PARTITION, LAG, id, () -> epoch, cluster.clock, metrics, new Purgatory(), cache, logs, manager, TOPIC);
        };
        Partition first = process.get().get();
        first.createLogIfNotExists(true, false, (folder, name) -> Optional.empty(), TOPIC, Option.empty());
        disk = new Disk(id, first.localLogOrException());
    }

    boolean leads() {
        return partition != null && partition.isLeader();
    }

    int minIsr() {
        return disk.log.config().minInSyncReplicas;
    }

    /** The first image that a broker publishes has the whole metadata log. LogManager then removes a stray log. */
    void start() {
        status = Status.UP;
        epoch = cluster.quorum.epoch(id);
        startedClean = disk.isMarkedClean;
        disk.isMarkedClean = false;
        cache = new KRaftMetadataCache(id, () -> KRaftVersion.KRAFT_VERSION_1);
        newPartition = process.get();
        read = 0;
        // The controller would refuse its broker epoch.
        lateDirectory = null;
        if (!Replicas.contains(cluster.quorum.partition().replicas, id)) {
            disk.erase(Disk.Loss.UNASSIGNED);
        }
        disk.reopen();
        configured = cluster.quorum.log.size();
        readMetadata(cluster.quorum.log.size());
    }

    void halt() {
        status = Status.DOWN;
        partition = null;
        purgatory.clear();
        link.close();
        channel.close();
    }

    void stopCleanly() {
        checkpoint();
        disk.closeCleanly();
        halt();
    }

    void checkpoint() {
        if (partition != null) {
            disk.checkpoint();
        }
    }

    void failDirectory() {
        disk.hasFailed = true;
        partition.markOffline();
        dropPartition();
    }

    private void dropPartition() {
        partition = null;
        purgatory.clear();
        link.close();
    }

    /** In the publisher's order: the cache, then the replica, then the configuration. Logs are loaded with theirs. */
    void readMetadata(int end) {
        MetadataDelta delta = new MetadataDelta.Builder().setImage(cache.currentImage()).build();
        List<Quorum.Entry> entries = cluster.quorum.log.subList(read, end);
        entries.forEach(entry -> entry.records().forEach(delta::replay));
        boolean isFirst = read == 0;
        read = end;
        cache.setImage(delta.apply(new MetadataProvenance(entries.get(entries.size() - 1).offset(), 0, 0, true)));
        if (isFirst) {
            configure();
        }
        if (delta.topicsDelta() != null && !disk.hasFailed) {
            LocalReplicaChanges changes = delta.topicsDelta().localChanges(id);
            if (!changes.deletes().isEmpty()) {
                partition.delete();
                dropPartition();
                disk.erase(Disk.Loss.UNASSIGNED);
            }
            changes.leaders().values().forEach(change -> lead(change.partition()));
            changes.followers().values().forEach(change -> follow(change.partition()));
        }
        if (delta.configsDelta() != null) {
            configure();
        }
        configured = end;
    }

    private void configure() {
        String name = TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG;
        String inherited = cache.config(Quorum.CLUSTER_CONFIG).getProperty(name, "" + cluster.staticMinIsr);
        disk.log.updateConfig(CONFIG_BY_MIN_ISR.get(Integer.parseInt(cache.config(Quorum.TOPIC_CONFIG).getProperty(name, inherited)) - 1));
    }

    private void lead(PartitionRegistration state) {
        link.close();
        boolean isNew = create();
        boolean wasPending = partition.partitionState().isInflight();
        partition.makeLeader(state, isNew, checkpoints(), TOPIC, Option.empty());
        if (wasPending) {
            channel.noteIfAbandoned(Ledger.FORGOTTEN_EXPANSION);
        }
    }

    private void follow(PartitionRegistration state) {
        boolean isNew = create();
        boolean isNewEpoch = partition.makeFollower(state, isNew, checkpoints(), TOPIC, Option.empty());
        if (status == Status.STOPPING && (state.leader == Common.NOBODY || !Replicas.contains(state.isr, id))) {
            link.close();
            completeWrites();
        } else if (isNewEpoch) {
            link.follow(state.leader);
            completeWrites();
        }
    }

    private boolean create() {
        if (partition != null) {
            return false;
        }
        partition = newPartition.get();
        return true;
    }

    private OffsetCheckpoints checkpoints() {
        return (folder, name) -> Optional.of(disk.checkpointedHighWatermark);
    }

    /** Whether the broker knows of its replica's directory and has yet to tell the controller. */
    boolean owesDirectory() {
        PartitionRegistration state = cluster.quorum.partition();
        return partition != null && Replicas.contains(state.replicas, id) && !state.directory(id).equals(disk.directory()) && lateDirectory == null;
    }

    /** Returns Kafka's response if that is immediate. */
    Errors write() {
        int record = cluster.ledger.written;
        MemoryRecords batch = MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[] {(byte) record}));
        try {
            var info = partition.appendRecordsToLeader(batch, AppendOrigin.CLIENT, -1, RequestLocal.noCaching(), VerificationGuard.SENTINEL, (short) 2);
            purgatory.add(new Waiting(record, info.lastOffset()));
        } catch (NotEnoughReplicasException refusal) {
            return Errors.NOT_ENOUGH_REPLICAS;
        }
        cluster.ledger.written++;
        completeWrites();
        return Errors.NONE;
    }

    void deleteRecords(long offset) {
        cluster.ledger.deleted |= disk.below(offset);
        partition.deleteRecordsOnLeader(offset);
    }

    /** DelayedProduce.tryComplete. */
    private void completeWrites() {
        if (leads()) {
            disk.read();
            cluster.ledger.noteCommits(this);
        }
        purgatory.removeIf(write -> {
            var status = partition.checkEnoughReplicasReachOffset(write.offset + 1);
            boolean hasEnough = (boolean) status._1();
            if (hasEnough && status._2() == Errors.NONE) {
                cluster.ledger.acknowledged |= 1L << write.record;
            }
            return hasEnough || status._2() != Errors.NONE;
        });
    }

    private final class Purgatory extends DelayedOperations {
        Purgatory() {
            super(TOPIC, PARTITION, null, null, null, null);
        }

        @Override public void checkAndCompleteAll() {
            completeWrites();
        }

        @Override public int numDelayedDelete() {
            return 0;
        }
    }

    /** Deletes old segments at once, so that their files are closed, and runs no other task. */
    private static final class FileDeleter implements Scheduler {
        @Override public ScheduledFuture<?> schedule(String name, Runnable task, long delay, long period) {
            if (name.startsWith("delete-")) {
                task.run();
            }
            return null;
        }

        @Override public void startup() { }

        @Override public void shutdown() { }

        @Override public void resizeThreadPool(int size) { }
    }
}
