package tidegauge;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import kafka.cluster.Partition;
import kafka.server.AbstractFetcherThread;
import kafka.server.FailedPartitions;
import kafka.server.InitialFetchState;
import kafka.server.OffsetTruncationState;
import kafka.server.TierStateMachine;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.record.internal.FileRecords;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.server.LeaderEndPoint;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.apache.kafka.storage.internals.log.LogAppendInfo;
import org.apache.kafka.storage.internals.log.LogStartOffsetIncrementReason;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.apache.kafka.storage.log.metrics.BrokerTopicStats;
import scala.Option;
import scala.jdk.javaapi.CollectionConverters;

/** Kafka's fetcher with the methods of ReplicaFetcherThread, which itself needs a ReplicaManager. It is never started. */
public class Follower extends AbstractFetcherThread {
    public static final BrokerTopicStats STATS = new BrokerTopicStats(false);

    private final Supplier<Partition> own;

    public Follower(Supplier<Partition> own, LeaderEndPoint leader) {
        super("fetcher", "client", leader, new FailedPartitions(), new TierStateMachine(null, null, false), 0, false, STATS);
        this.own = own;
    }

    /** Starts fetching in the partition's leader epoch, from ReplicaManager.initialFetchOffset. */
    public final void follow() {
        Partition partition = own.get();
        long offset = log().latestEpoch().isPresent() ? log().logEndOffset() : log().highWatermark();
        InitialFetchState start = new InitialFetchState(partition.topicId(), leader().brokerEndPoint(), partition.getLeaderEpoch(), offset);
        addPartitions(CollectionConverters.asScala(Map.of(partition.topicPartition(), start)));
    }

    /** A copy, which a later truncation of the file does not change. */
    public static MemoryRecords inMemory(BaseRecords records) {
        if (records instanceof MemoryRecords inMemory) {
            return inMemory;
        }
        ByteBuffer buffer = ByteBuffer.allocate(records.sizeInBytes());
        try {
            ((FileRecords) records).readInto(buffer, 0);
        } catch (IOException error) {
            throw new UncheckedIOException(error);
        }
        return MemoryRecords.readableRecords(buffer);
    }

    private UnifiedLog log() {
        return own.get().localLogOrException();
    }

    @Override public Option<LogAppendInfo> processPartitionData(TopicPartition partition, long offset, int epoch, FetchResponseData.PartitionData data) {
        if (offset != log().logEndOffset()) {
            throw new IllegalStateException("fetched from " + offset + ", but the log ends at " + log().logEndOffset());
        }
        Option<LogAppendInfo> appended = own.get().appendRecordsToFollowerOrFutureReplica(inMemory(data.records()), false, epoch);
        try {
            log().maybeUpdateHighWatermark(data.highWatermark());
        } catch (IOException error) {
            throw new UncheckedIOException(error);
        }
        log().maybeIncrementLogStartOffset(data.logStartOffset(), LogStartOffsetIncrementReason.LeaderOffsetIncremented);
        return appended;
    }

    @Override public void truncate(TopicPartition partition, OffsetTruncationState state) {
        own.get().truncateTo(state.offset(), false);
    }

    @Override public void truncateFullyAndStartAt(TopicPartition partition, long offset) {
        own.get().truncateFullyAndStartAt(offset, false, Optional.empty());
    }

    @Override public Optional<Integer> latestEpoch(TopicPartition partition) {
        return log().latestEpoch();
    }

    @Override public long logStartOffset(TopicPartition partition) {
        return log().logStartOffset();
    }

    @Override public long logEndOffset(TopicPartition partition) {
        return log().logEndOffset();
    }

    @Override public Optional<OffsetAndEpoch> endOffsetForEpoch(TopicPartition partition, int epoch) {
        return log().endOffsetForEpoch(epoch);
    }

    @Override public boolean shouldFetchFromLastTieredOffset(TopicPartition partition, long leaderEnd, long replicaEnd) {
        return false;
    }
}
