package tidegauge.fuzz;

import static tidegauge.fuzz.Broker.PARTITION;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import kafka.cluster.Partition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderPartition;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData.EpochEndOffset;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.controller.Quorum;
import org.apache.kafka.server.LeaderEndPoint;
import org.apache.kafka.server.PartitionFetchState;
import org.apache.kafka.server.ReplicaFetch;
import org.apache.kafka.server.ResultWithPartitions;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.apache.kafka.server.network.BrokerEndPoint;
import org.apache.kafka.server.storage.log.FetchIsolation;
import org.apache.kafka.server.storage.log.FetchParams;
import org.apache.kafka.storage.internals.log.LogReadInfo;
import scala.Option;
import scala.jdk.javaapi.CollectionConverters;
import tidegauge.Common;
import tidegauge.Follower;

/** A follower's connection to its leader, with one fetch outstanding. It imitates the fetcher manager and the network. */
final class Link {
    record Fetch(Broker leader, long brokerEpoch, FetchRequest.PartitionData data) { }

    static final int MEGABYTE = 1 << 20;

    /** Requests on closed connections, newest first. */
    final List<Fetch> late = new ArrayList<>();
    Fetch request;
    FetchResponseData.PartitionData response;
    private final Broker own;
    private final Cluster cluster;
    private final Follower fetcher;
    private Broker leader;
    /** The broker epoch of the leader that made the response. */
    private long servedIn;

    Link(Broker own, Cluster cluster) {
        this.own = own;
        this.cluster = cluster;
        fetcher = new Follower(() -> own.partition, new EndPoint());
    }

    /** The connection, and so an outstanding fetch, survives a new epoch of the same leader. */
    void follow(int id) {
        if (leader != null && leader.id == id) {
            fetcher.removePartitions(CollectionConverters.asScala(Set.of(PARTITION)));
        } else {
            close();
        }
        if (id != Common.NOBODY) {
            leader = cluster.brokers[id];
            fetcher.follow();
        }
    }

    void close() {
        if (leader != null) {
            disconnect();
            fetcher.removePartitions(CollectionConverters.asScala(Set.of(PARTITION)));
            leader = null;
        }
    }

    void disconnect() {
        if (canArrive()) {
            Cluster.delay(late, request);
        }
        request = null;
        response = null;
    }

    /** Requests to a broker end with its process. A response that it has sent may still arrive. */
    void lose(Broker stopped) {
        late.removeIf(fetch -> fetch.leader == stopped);
        if (leader == stopped && response == null) {
            request = null;
        }
    }

    /** The first half of the fetcher's loop, which ends in `buildFetch`. */
    void send() {
        if (request == null && leader != null && leader.status != Broker.Status.DOWN) {
            fetcher.doWork();
        }
    }

    boolean canArrive() {
        return request != null && response == null;
    }

    Errors arrive(int bytes) {
        servedIn = leader.epoch;
        response = serve(request, bytes, true);
        return Errors.forCode(response.errorCode());
    }

    Errors arriveLate(int which) {
        return Errors.forCode(serve(late.remove(which), 1, true).errorCode());
    }

    /** Whether the response is empty, so that a DelayedFetch may still hold it back, and the leader has more by now. */
    boolean canWake() {
        return response != null && response.errorCode() == 0 && response.divergingEpoch().epoch() < 0 && response.records().sizeInBytes() == 0
            && leader.partition != null && leader.epoch == servedIn && leader.disk.end != request.data.fetchOffset;
    }

    Errors wake() {
        response = serve(request, MEGABYTE, false);
        return Errors.forCode(response.errorCode());
    }

    /** The second half of the fetcher's loop. */
    Errors respond() {
        Errors error = Errors.forCode(response.errorCode());
        fetcher.processFetchRequest(Map.of(PARTITION, request.data), null);
        request = null;
        response = null;
        return error;
    }

    /** ReplicaManager.readFromLog. */
    private FetchResponseData.PartitionData serve(Fetch fetch, int bytes, boolean updatesState) {
        FetchResponseData.PartitionData data = new FetchResponseData.PartitionData();
        FetchParams params = new FetchParams(own.id, fetch.brokerEpoch, 0, 0, bytes, FetchIsolation.LOG_END, Optional.empty());
        int before = cluster.ledger.fetchEpochs[fetch.leader.id][own.id];
        int after = before;
        try {
            Partition partition = online(fetch.leader);
            // Set first, because the fetch may commit records.
            cluster.ledger.fetchEpochs[fetch.leader.id][own.id] = partition.getLeaderEpoch();
            LogReadInfo read = partition.fetchRecords(params, fetch.data, cluster.clock.milliseconds(), bytes, true, updatesState);
            after = updatesState && read.divergingEpoch().isEmpty() ? partition.getLeaderEpoch() : before;
            if (updatesState && read.divergingEpoch().isEmpty()) {
                long[] highest = cluster.ledger.brokerEpochs[fetch.leader.id];
                highest[own.id] = Math.max(highest[own.id], fetch.brokerEpoch);
                if (fetch.data.fetchOffset == read.logStartOffset()) {
                    cluster.ledger.noteFetchAtLogStart(own, read.logStartOffset());
                }
            }
            read.divergingEpoch().ifPresent(data::setDivergingEpoch);
            data.setHighWatermark(read.highWatermark()).setLogStartOffset(read.logStartOffset()).setRecords(Follower.inMemory(read.fetchedData().records));
        } catch (ApiException error) {
            data.setErrorCode(Errors.forException(error).code());
        }
        cluster.ledger.fetchEpochs[fetch.leader.id][own.id] = after;
        return data;
    }

    private static Partition online(Broker broker) {
        if (broker.partition == null) {
            throw (broker.disk.hasFailed ? Errors.KAFKA_STORAGE_ERROR : Errors.NOT_LEADER_OR_FOLLOWER).exception();
        }
        return broker.partition;
    }

    /** RemoteLeaderEndPoint, split so that the fetcher does not block while its request is under way. */
    private final class EndPoint implements LeaderEndPoint {
        @Override public ResultWithPartitions<Optional<ReplicaFetch>> buildFetch(Map<TopicPartition, PartitionFetchState> states) {
            PartitionFetchState state = states.get(PARTITION);
            if (state != null && state.isReadyForFetch()) {
                request = new Fetch(leader, own.epoch, new FetchRequest.PartitionData(Quorum.TOPIC, state.fetchOffset(),
                    own.disk.log.logStartOffset(), MEGABYTE, Optional.of(state.currentLeaderEpoch()), state.lastFetchedEpoch()));
            }
            return new ResultWithPartitions<>(Optional.empty(), Set.of());
        }

        @Override public Map<TopicPartition, FetchResponseData.PartitionData> fetch(FetchRequest.Builder unused) {
            return Map.of(PARTITION, response);
        }

        @Override public OffsetAndEpoch fetchLatestOffset(TopicPartition name, int epoch) {
            return listOffset(ListOffsetsRequest.LATEST_TIMESTAMP, epoch);
        }

        @Override public OffsetAndEpoch fetchEarliestOffset(TopicPartition name, int epoch) {
            return listOffset(ListOffsetsRequest.EARLIEST_TIMESTAMP, epoch);
        }

        private OffsetAndEpoch listOffset(long timestamp, int epoch) {
            var found = online(leader).fetchOffsetForTimestamp(timestamp, Option.empty(), Optional.of(epoch), true, Option.empty())
                .timestampAndOffsetOpt().orElseThrow();
            return new OffsetAndEpoch(found.offset, found.leaderEpoch.orElse(-1));
        }

        @Override public OffsetAndEpoch fetchEarliestLocalOffset(TopicPartition name, int epoch) {
            throw new UnsupportedOperationException("there is no tiered storage");
        }

        @Override public OffsetAndEpoch fetchEarliestPendingUploadOffset(TopicPartition name, int epoch) {
            throw new UnsupportedOperationException("there is no tiered storage");
        }

        @Override public Map<TopicPartition, EpochEndOffset> fetchEpochEndOffsets(Map<TopicPartition, OffsetForLeaderPartition> asked) {
            throw new UnsupportedOperationException("followers truncate on fetch");
        }

        @Override public BrokerEndPoint brokerEndPoint() {
            return new BrokerEndPoint(leader == null ? own.id : leader.id, "", 0);
        }

        @Override public boolean isTruncationOnFetchSupported() {
            return true;
        }

        @Override public void initiateClose() { }

        @Override public void close() { }
    }
}
