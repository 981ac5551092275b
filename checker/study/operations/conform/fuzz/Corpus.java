package tidegauge.fuzz;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.metadata.PartitionRegistration;
import org.apache.kafka.metadata.Replicas;

/** For each abstract state that a search has reached, the shortest run to it and the number of walks through it. */
final class Corpus {
    /** How a broker that considers itself leader sees replication, compared with the facts. */
    private record View(int isrSize, int epochsBehind, boolean isElected, boolean overlooksIsrMember, boolean isProposing,
        boolean hasValidRequest, boolean hasValidLateCopy, int followerEvidence) { }

    /** What operators have done. It is a state of its own, since its product with `View` would spread the walks thin. */
    private record Administration(int isrSize, int elrSize, boolean hasUnassignedCandidate, boolean hasFailedCandidate,
        boolean isAdding, boolean hasAddedToIsr, boolean leaderHasOtherMinIsr) { }

    /** How far a leader's exchange with the controller has come. Each of Kafka's error codes leads to other code. */
    private record Exchange(Errors lastError, boolean isProposing, boolean isAnswered, boolean hasValidLateCopy) { }

    /** Whom the controller could elect. */
    private record Candidates(boolean hasElr, boolean hasLeader, boolean hasIsr, boolean hasEligible, boolean hasUnassignedLastLeader) { }

    /** A replica with uncommitted records at offsets that are committed, and that a third replica has not deleted. */
    private record Divergence(boolean endsAtLogStart, boolean isUnchecked, boolean isInIsr, boolean leads, int isrSize) { }

    static final class Entry {
        List<Event> prefix;
        List<String> groups;
        private int walks;
        private int lastWalk;
    }

    /** Ordered, so that ties are broken in the same way in every JVM. */
    private final Map<Record, Entry> entries = new LinkedHashMap<>();
    private final boolean hasLaterKinds;
    private int walk;

    Corpus(List<String> groups) {
        hasLaterKinds = Arrays.stream(Kind.values()).anyMatch(kind -> kind.isLater() && groups.contains(kind.group));
    }

    /** If the walk is to continue an earlier one, returns the least visited state; otherwise null. */
    Entry beginWalk(boolean continues) {
        walk++;
        Entry rarest = null;
        for (Entry entry : continues ? entries.values() : List.<Entry>of()) {
            rarest = rarest == null || entry.walks < rarest.walks ? entry : rarest;
        }
        if (rarest != null) {
            count(rarest);
        }
        return rarest;
    }

    /** A run counts only once it has something to lose. */
    void visit(Cluster cluster, List<String> groups) {
        if (hasLaterKinds && cluster.violation == null && cluster.ledger.acknowledged != 0) {
            visitLater(cluster, groups);
        }
        if (cluster.violation != null || (cluster.ledger.acknowledged & ~cluster.ledger.deleted) == 0) {
            return;
        }
        reach(administration(cluster), cluster.run, groups);
        for (Broker broker : cluster.brokers) {
            if (broker.leads()) {
                View view = view(cluster, broker);
                Channel channel = broker.channel;
                reach(view, cluster.run, groups);
                reach(new Exchange(channel.lastError, view.isProposing, channel.response != null, view.hasValidLateCopy), cluster.run, groups);
            }
        }
    }

    private void visitLater(Cluster cluster, List<String> groups) {
        Ledger ledger = cluster.ledger;
        PartitionRegistration facts = ledger.partition;
        reach(new Candidates(cluster.quorum.hasElr(), facts.hasLeader(), facts.isr.length > 0, facts.elr.length > 0, ledger.hasUnassignedLastLeader()),
            cluster.run, groups);
        Broker leader = cluster.currentLeader();
        if (leader == null || !groups.contains("delete-records")) {
            return;
        }
        for (Broker broker : cluster.brokers) {
            Disk disk = broker.disk;
            long divergent = disk.held & ~ledger.committed;
            boolean isUnchecked = (divergent & ledger.unchecked[broker.id]) != 0;
            if ((isUnchecked || divergent != 0 && disk.end == leader.disk.log.highWatermark()) && Arrays.stream(cluster.brokers).anyMatch(
                    other -> other != leader && other.disk.start < disk.end && other.disk.log.highWatermark() >= disk.end)) {
                reach(new Divergence(disk.end == leader.disk.start, isUnchecked, Replicas.contains(facts.isr, broker.id), broker == leader,
                    facts.isr.length), cluster.run, groups);
            }
        }
    }

    private void reach(Record state, List<Event> run, List<String> groups) {
        Entry entry = entries.computeIfAbsent(state, unused -> new Entry());
        count(entry);
        if (entry.prefix == null || run.size() < entry.prefix.size()) {
            entry.prefix = List.copyOf(run);
            entry.groups = groups;
        }
    }

    private void count(Entry entry) {
        entry.walks += entry.lastWalk == walk ? 0 : 1;
        entry.lastWalk = walk;
    }

    private static Administration administration(Cluster cluster) {
        PartitionRegistration facts = cluster.ledger.partition;
        boolean isUnassigned = false;
        boolean hasFailed = false;
        for (int member : facts.elr) {
            isUnassigned |= !Replicas.contains(facts.replicas, member);
            hasFailed |= cluster.brokers[member].disk.hasFailed;
        }
        boolean hasAdded = false;
        for (int replica : facts.addingReplicas) {
            hasAdded |= Replicas.contains(facts.isr, replica);
        }
        return new Administration(facts.isr.length, facts.elr.length, isUnassigned, hasFailed, facts.addingReplicas.length > 0, hasAdded,
            facts.hasLeader() && cluster.brokers[facts.leader].minIsr() != cluster.quorum.minIsr());
    }

    private static View view(Cluster cluster, Broker leader) {
        PartitionRegistration facts = cluster.ledger.partition;
        var view = leader.partition.partitionState();
        Channel channel = leader.channel;
        boolean hasValidRequest = channel.proposal != null && channel.response == null && channel.proposal.partitionEpoch == facts.partitionEpoch;
        boolean hasValidLateCopy = false;
        for (Channel.Proposal copy : channel.late) {
            hasValidLateCopy |= copy.partitionEpoch == facts.partitionEpoch;
        }
        boolean overlooks = false;
        int evidence = 0;
        for (int member : facts.isr) {
            overlooks |= !view.maximalIsr().contains(member);
            evidence = Math.max(evidence, evidence(leader, cluster.brokers[member]));
        }
        return new View(facts.isr.length, Math.min(2, facts.leaderEpoch - leader.partition.getLeaderEpoch()), facts.leader == leader.id,
            overlooks, view.isInflight(), hasValidRequest, hasValidLateCopy, evidence);
    }

    /** 0 if the leader counts the follower for no uncommitted record; else 1 if the follower has them, and 2 if not. */
    private static int evidence(Broker leader, Broker follower) {
        var replica = leader.partition.getReplica(follower.id);
        long offset = replica.isDefined() ? replica.get().stateSnapshot().logEndOffset() : 0;
        return offset <= leader.disk.log.highWatermark() ? 0 : (leader.disk.below(offset) & ~follower.disk.held) == 0 ? 1 : 2;
    }
}
