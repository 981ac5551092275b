package tidegauge.fuzz;

import java.util.Arrays;
import java.util.List;
import java.util.function.BiConsumer;
import org.apache.kafka.metadata.PartitionRegistration;

/** The end of all faults: brokers return and all messages arrive. */
final class Recovery {
    enum Outcome { CAUGHT_UP, LEADERLESS, STALLED }

    private static final int MOST_ROUNDS = 20;
    /** Directories first: unfencing a broker starts an election, but learning of its new directory does not. */
    private static final List<Kind> DELIVERIES = List.of(Kind.LATE_DIRECTORY, Kind.ASSIGN_DIRECTORY, Kind.HEARTBEAT, Kind.METADATA,
        Kind.ALTER_REQUEST, Kind.ALTER_RESPONSE, Kind.FETCH_REQUEST, Kind.FETCH_RESPONSE);

    private Recovery() { }

    /** Stops at a violation, like any other events. */
    static Outcome of(Cluster cluster) {
        return of(cluster, cluster::take);
    }

    static Outcome of(Cluster cluster, BiConsumer<Kind, Integer> take) {
        for (Broker broker : cluster.brokers) {
            if (broker.disk.hasFailed) {
                take.accept(Kind.CRASH, broker.id);
            }
            take.accept(Kind.STOP, broker.id);
            if (broker.status == Broker.Status.DOWN) {
                take.accept(Kind.FENCE, broker.id);
                take.accept(Kind.RESTART, broker.id);
            }
        }
        for (int round = 0; round < MOST_ROUNDS && !isCaughtUp(cluster); round++) {
            for (Kind kind : DELIVERIES) {
                for (Broker broker : cluster.brokers) {
                    take.accept(kind, broker.id);
                }
            }
        }
        return isCaughtUp(cluster) ? Outcome.CAUGHT_UP : cluster.ledger.partition.hasLeader() ? Outcome.STALLED : Outcome.LEADERLESS;
    }

    /** Every replica is in the ISR and has the leader's log, all of it committed, and no ISR change is pending. */
    private static boolean isCaughtUp(Cluster cluster) {
        PartitionRegistration state = cluster.ledger.partition;
        Broker leader = cluster.currentLeader();
        return leader != null && state.isr.length == state.replicas.length && !leader.partition.partitionState().isInflight()
            && Arrays.stream(state.replicas).mapToObj(id -> cluster.brokers[id]).allMatch(broker -> broker.read == cluster.quorum.log.size()
                && broker.disk.end == leader.disk.end && broker.disk.log.highWatermark() == leader.disk.end);
    }
}
