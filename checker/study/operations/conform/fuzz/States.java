package tidegauge.fuzz;

import static tidegauge.Common.JSON;
import static tidegauge.Common.sorted;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Locale;
import java.util.stream.IntStream;
import kafka.cluster.Partition;
import org.apache.kafka.controller.Quorum;
import org.apache.kafka.metadata.PartitionRegistration;
import org.apache.kafka.server.partition.PendingPartitionChange;

/** A cluster's state as JSON, read from Kafka's objects. */
final class States {
    private States() { }

    static ObjectNode of(Cluster cluster) {
        ObjectNode state = JSON.createObjectNode();
        state.set("controller", controller(cluster.quorum).put("has_elr", cluster.quorum.hasElr())
            .put("brokers_min_isr", cluster.quorum.isConfigured() ? cluster.quorum.minIsr() : cluster.staticMinIsr));
        ArrayNode brokers = state.putArray("brokers");
        Arrays.stream(cluster.brokers).forEach(broker -> brokers.add(broker(broker)));
        state.set("committed", records(cluster.ledger.committed));
        state.set("acknowledged", records(cluster.ledger.acknowledged));
        state.set("deleted", records(cluster.ledger.deleted));
        return state;
    }

    static String label(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    static ObjectNode controller(Quorum quorum) {
        PartitionRegistration partition = quorum.partition();
        ObjectNode state = JSON.createObjectNode().put("leader", partition.leader).put("leader_epoch", partition.leaderEpoch)
            .put("partition_epoch", partition.partitionEpoch).put("min_isr", quorum.minIsr()).put("metadata", quorum.log.size());
        IntStream.of(partition.replicas).forEach(state.putArray("replicas")::add);
        state.set("isr", sorted(IntStream.of(partition.isr)));
        state.set("elr", sorted(IntStream.of(partition.elr)));
        state.set("last_known_elr", sorted(IntStream.of(partition.lastKnownElr)));
        state.set("fenced", sorted(IntStream.range(0, Quorum.BROKERS).filter(quorum::isFenced)));
        return state;
    }

    private static ObjectNode broker(Broker broker) {
        Disk disk = broker.disk;
        ObjectNode state = JSON.createObjectNode().put("status", label(broker.status)).put("broker_epoch", broker.epoch)
            .put("metadata", broker.read).put("failed_directory", disk.hasFailed).put("log_start", disk.start);
        ArrayNode log = state.putArray("log");
        for (int offset = disk.start; offset < disk.end; offset++) {
            log.addArray().add(disk.records[offset]).add(disk.epochs[offset]);
        }
        return state.set("replica", broker.partition == null ? null : replica(broker));
    }

    private static ObjectNode replica(Broker broker) {
        Partition partition = broker.partition;
        ObjectNode state = JSON.createObjectNode().put("leader", (int) partition.leaderReplicaIdOpt().get())
            .put("leader_epoch", partition.getLeaderEpoch()).put("partition_epoch", partition.getPartitionEpoch())
            .put("high_watermark", broker.disk.log.highWatermark()).put("min_isr", broker.minIsr());
        if (partition.isLeader()) {
            state.set("isr", members(partition.partitionState().isr()));
            state.set("proposal", partition.partitionState() instanceof PendingPartitionChange change
                ? members(change.sentLeaderAndIsr().isr()) : null);
            ArrayNode offsets = state.putArray("follower_offsets");
            for (int id = 0; id < Quorum.BROKERS; id++) {
                var replica = partition.getReplica(id);
                offsets.add(replica.isDefined() ? replica.get().stateSnapshot().logEndOffset() : -1);
            }
        }
        return state;
    }

    private static ArrayNode members(Collection<Integer> brokers) {
        return sorted(brokers.stream().mapToInt(Integer::intValue));
    }

    private static ArrayNode records(long bits) {
        return sorted(BitSet.valueOf(new long[] {bits}).stream());
    }
}
