package tidegauge.fuzz;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.apache.kafka.controller.Quorum;
import org.apache.kafka.metadata.PartitionRegistration;
import org.apache.kafka.metadata.Replicas;

/**
 * One random run, in episodes of faults, each followed by a recovery. Losses need one channel to be slow while others are
 * fast, so each episode has its own rate for each kind of event, and each broker's events of a kind stall on their own.
 */
final class Walk {
    private static final int LENGTH = 400;
    private static final int SHORTEST_EPISODE = 32;
    private static final int MOST_ELECTIONS_FORCED = 3;
    private static final int ROUNDS_TO_CATCH_UP = 4;
    private static final double SHARE_STALLED = 0.3;
    /** Factors of a rate. */
    private static final double WHILE_STALLED = 0.01;
    private static final double FOR_FENCING_A_FOLLOWER = 0.3;

    /** The events of one kind at one broker. */
    private static final class Source {
        final Kind kind;
        final int broker;
        final double rate;
        boolean isStalled;
        int changesAt;
        /** Of the weights up to this one, in the current draw. */
        double sum;

        Source(Kind kind, int broker, double rate) {
            this.kind = kind;
            this.broker = broker;
            this.rate = rate;
        }
    }

    private final Cluster cluster;
    private final Corpus corpus;
    private final SplittableRandom random;
    private final List<String> groups;
    private final List<Source> sources = new ArrayList<>();
    private int meanStall;
    private int forced;

    Walk(Cluster cluster, Corpus corpus, List<String> groups, SplittableRandom random) {
        this.cluster = cluster;
        this.corpus = corpus;
        this.groups = groups;
        this.random = random;
    }

    /** Leaves the events and any violation in the cluster, and returns the outcome of the last recovery. */
    Recovery.Outcome fromStart() {
        cluster.reset();
        if (groups.contains("elr") && random.nextBoolean()) {
            cluster.take(new Event(Kind.START_WITHOUT_ELR, 0, random.nextInt(2)));
        }
        Recovery.Outcome outcome;
        do {
            episode(SHORTEST_EPISODE << random.nextInt(4));
            outcome = Recovery.of(cluster);
        } while (outcome == Recovery.Outcome.CAUGHT_UP && cluster.violation == null && cluster.run.size() < LENGTH);
        return outcome;
    }

    /** Gives the start of an earlier walk a new ending. */
    Recovery.Outcome after(List<Event> prefix) {
        cluster.replay(prefix);
        episode(SHORTEST_EPISODE);
        return Recovery.of(cluster);
    }

    private void episode(int length) {
        drawRates();
        for (int step = 0; step < length && cluster.violation == null; step++) {
            cluster.take(next(step));
            if (groups.contains("late-directory") && isHandingOver() && random.nextInt(SHORTEST_EPISODE) == 0) {
                admitFailed(cluster.ledger.partition.addingReplicas[0], cluster.ledger.partition.leader);
            }
            if (isOfflineForGood()) {
                return;
            }
            corpus.visit(cluster, groups);
            for (Broker broker : cluster.brokers) {
                if (forced < MOST_ELECTIONS_FORCED && isUnfitCandidate(broker)) {
                    forced++;
                    elect(broker.id);
                }
            }
        }
    }

    /** Whether a reassignment is replacing the only member of the ISR. */
    private boolean isHandingOver() {
        PartitionRegistration state = cluster.ledger.partition;
        return state.isr.length == 1 && state.addingReplicas.length > 0 && Replicas.contains(state.removingReplicas, state.leader);
    }

    /** Tries to let its directory fail just before it joins the ISR, a moment that chance alone rarely hits. */
    private void admitFailed(int id, int leader) {
        for (int round = 0; round < ROUNDS_TO_CATCH_UP && admission(id) == null; round++) {
            List.of(Kind.HEARTBEAT, Kind.METADATA, Kind.LATE_DIRECTORY, Kind.ASSIGN_DIRECTORY).forEach(kind -> cluster.take(kind, id));
            List.of(Kind.ALTER_REQUEST, Kind.ALTER_RESPONSE, Kind.METADATA).forEach(kind -> cluster.take(kind, leader));
            List.of(Kind.FETCH_RESPONSE, Kind.FETCH_REQUEST).forEach(kind -> cluster.take(kind, id));
        }
        if (admission(id) != null && cluster.take(Kind.FAIL_DIRECTORY, id)) {
            cluster.take(Kind.HEARTBEAT, id);
            cluster.take(Kind.ALTER_REQUEST, leader);
        }
    }

    /** Setting min.insync.replicas clears the ELR and the last known leader. Without an ISR, that leaves no candidate. */
    private boolean isOfflineForGood() {
        PartitionRegistration state = cluster.ledger.partition;
        return state.isr.length + state.elr.length + state.lastKnownElr.length == 0;
    }

    private void drawRates() {
        sources.clear();
        meanStall = 16 << random.nextInt(3);
        int brokers = groups.contains("reassign") ? Quorum.BROKERS : Quorum.BROKERS - 1;
        for (Kind kind : Kind.values()) {
            // An operator restarts a broker to get rid of its failed directory.
            boolean isUsed = kind.group.equals("basic") || groups.contains(kind.group)
                || (kind == Kind.FAIL_DIRECTORY || kind == Kind.BEGIN_SHUTDOWN) && (groups.contains("directory") || groups.contains("late-directory"));
            if (kind.isLater() && !isUsed) {
                continue;
            }
            double rate = StrictMath.pow(10, kind.disturbs ? -0.7 - random.nextDouble() : -0.7 * random.nextDouble());
            for (int broker = 0; isUsed && broker < (kind.hasBroker() ? brokers : 1); broker++) {
                sources.add(new Source(kind, broker, rate));
            }
        }
    }

    private Event next(int step) {
        double sum = 0;
        for (Source source : sources) {
            if (source.changesAt <= step) {
                source.isStalled = !source.kind.disturbs && random.nextDouble() < SHARE_STALLED;
                source.changesAt = step + 1 + random.nextInt(2 * meanStall);
            }
            sum += cluster.ways(source.kind, source.broker) == 0 ? 0 : weight(source);
            source.sum = sum;
        }
        double drawn = random.nextDouble(sum);
        int index = 0;
        while (sources.get(index).sum <= drawn) {
            index++;
        }
        Source source = sources.get(index);
        return new Event(source.kind, source.broker, random.nextBoolean() ? 0 : random.nextInt(cluster.ways(source.kind, source.broker)));
    }

    private double weight(Source source) {
        boolean hitsFollower = source.kind == Kind.FENCE && source.broker != cluster.ledger.partition.leader;
        return source.rate * (source.isStalled ? WHILE_STALLED : hitsFollower ? FOR_FENCING_A_FOLLOWER : 1);
    }

    /** Whether the broker is or may become a candidate for leadership although it lacks an acknowledged record. */
    private boolean isUnfitCandidate(Broker broker) {
        PartitionRegistration state = cluster.ledger.partition;
        return cluster.ledger.lacking(broker, cluster.ledger.acknowledged) != 0 && broker.status == Broker.Status.UP && !broker.disk.hasFailed
            && (Replicas.contains(state.isr, broker.id) || Replicas.contains(state.elr, broker.id) || admission(broker.id) != null);
    }

    /** The arrival of a request that is under way, names the broker and has the current partition epoch; or null. */
    private Event admission(int id) {
        for (Broker sender : cluster.brokers) {
            Channel channel = sender.channel;
            if (channel.proposal != null && channel.response == null && admits(channel.proposal, id)) {
                return new Event(Kind.ALTER_REQUEST, sender.id, 0);
            }
            for (int copy = 0; copy < channel.late.size(); copy++) {
                if (admits(channel.late.get(copy), id)) {
                    return new Event(Kind.LATE_ALTER, sender.id, copy);
                }
            }
        }
        return null;
    }

    private boolean admits(Channel.Proposal proposal, int id) {
        return proposal.partitionEpoch == cluster.ledger.partition.partitionEpoch && proposal.isr.contains(id);
    }

    /** Tries to make it the leader by ordinary events, instead of waiting for chance to do so. */
    private void elect(int id) {
        if (!Replicas.contains(cluster.ledger.partition.replicas, id)) {
            cluster.take(Kind.REASSIGN, id);
        }
        cluster.take(Kind.HEARTBEAT, id);
        Event admission = admission(id);
        if (admission != null) {
            cluster.take(admission);
        }
        cluster.take(Kind.LATE_DIRECTORY, id);
        cluster.take(Kind.ASSIGN_DIRECTORY, id);
        for (int other = 0; other < Quorum.BROKERS && cluster.ledger.partition.leader != id; other++) {
            if (other != id) {
                cluster.take(Kind.FENCE, other);
            }
        }
        cluster.take(Kind.METADATA, id);
    }
}
