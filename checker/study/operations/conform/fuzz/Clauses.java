package tidegauge.fuzz;

import java.util.List;
import org.apache.kafka.metadata.PartitionRegistration;

/** Keeps a run within careful operation (docs/study/kafka-model.md), judged by Kafka's states alone. Sets of brokers are bits. */
final class Clauses {
    private final Cluster cluster;
    /** Those that have stopped uncleanly or lost a disk, and not yet rejoined the ISR. */
    private int recovering;

    Clauses(Cluster cluster) {
        this.cluster = cluster;
    }

    /** Takes the event unless it breaks a clause. Where only its outcome shows that, the run is repeated without it. */
    boolean take(Event event) {
        Kind kind = event.kind();
        int counted = recovering | (kind == Kind.CRASH || kind == Kind.POWER_LOSS || kind == Kind.FAIL_DIRECTORY ? 1 << event.broker() : 0);
        int wasAssigned = bits(cluster.quorum.partition().replicas);
        int entries = cluster.quorum.log.size();
        boolean dropsDirectory = kind == Kind.RESTART && event.value() > 0;
        if (kind.group.equals("elr") || dropsDirectory || reachMinIsr(counted & wasAssigned) || !cluster.take(event)) {
            return false;
        }
        PartitionRegistration state = cluster.quorum.partition();
        int assigned = bits(state.replicas);
        int isr = bits(state.isr);
        for (Broker broker : cluster.brokers) {
            if (broker.status != Broker.Status.DOWN && !broker.disk.hasFailed) {
                counted &= ~(1 << broker.id & (isr | ~assigned));
            }
        }
        boolean setsMinIsr = (kind == Kind.SET_MIN_ISR || kind == Kind.SET_CLUSTER_MIN_ISR) && cluster.quorum.log.size() > entries;
        boolean removes = (wasAssigned & ~assigned) != 0;
        if (reachMinIsr(counted & assigned) || setsMinIsr && !reachMinIsr(isr) || removes && !reachMinIsr((isr | bits(state.elr) | counted) & assigned)) {
            cluster.replay(List.copyOf(cluster.run.subList(0, cluster.run.size() - 1)));
            return false;
        }
        recovering = counted;
        return true;
    }

    private boolean reachMinIsr(int brokers) {
        return Integer.bitCount(brokers) >= cluster.quorum.minIsr();
    }

    private static int bits(int[] brokers) {
        int bits = 0;
        for (int broker : brokers) {
            bits |= 1 << broker;
        }
        return bits;
    }
}
