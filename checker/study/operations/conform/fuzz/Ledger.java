package tidegauge.fuzz;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.controller.Quorum;
import org.apache.kafka.metadata.LeaderRecoveryState;
import org.apache.kafka.metadata.PartitionRegistration;
import org.apache.kafka.metadata.Replicas;
import tidegauge.Common;

/**
 * The history of a run: it checks the invariants and names the cause of a violation. It never influences Kafka.
 *
 * <p>A record is doomed when a broker leads without it. A known cause is named only if its mechanism was observed for that
 * record and that broker, so that a known bug elsewhere in the run does not hide a new one.
 */
final class Ledger {
    /** Sets of records are the bits of a long. */
    static final int MOST_WRITES = Long.SIZE;
    static final String UNKNOWN = "unknown";
    static final String FORGOTTEN_EXPANSION = "forgotten-expansion";
    static final String OVERTAKEN_REQUEST = "overtaken-request";
    private static final String REMOVED_LAST_LEADER = "removed-last-leader";

    /**
     * The leader's view when its high watermark passed a record. `missedMinIsr` is the highest setting that it had yet to
     * apply. `stale` and `restarted` have a bit for each follower counted with a fetch of an earlier leader or broker epoch.
     */
    private record Commit(int offset, int leaderEpoch, int partitionEpoch, int minIsr, int missedMinIsr, Set<Integer> isr, Set<Integer> awaited,
        int stale, int restarted) { }

    /** A broker's time as leader of one epoch, and the records that it began with. */
    private record Term(Broker leader, long held) { }

    /** How a broker has remained a candidate for leadership since it last caught up with a leader. */
    private static final class Candidacy {
        /** The highest min.insync.replicas under which it was in the ELR, or 0. */
        int eligibleUnder;
        /** The bug that left it in the ELR without being a replica, or null. */
        String unassignedBy;
        /** The records that it lacked when it was elected as the last known leader. */
        long forfeited;
        /** Whether it had been the last known leader without being a replica when that election came. */
        boolean wasRemoved;
        /** The records that it lacked when it restarted as the only member of the ISR, with ELR disabled. */
        long lostAlone;
        /** The records that it lacked when it restarted uncleanly and stayed in the ELR, with ELR disabled. */
        long lostWhileEligible;
        /** The records not yet committed when it stayed in the ELR through a lowering of min.insync.replicas, with ELR disabled. */
        long afterLowering;
        /** The divergent records with which it joined the ISR. */
        long divergent;
    }

    int written;
    long committed;
    long acknowledged;
    /** By DeleteRecords. */
    long deleted;
    PartitionRegistration partition;
    /** By leader and follower, the leader epoch in which the follower's offset was last recorded. */
    final int[][] fetchEpochs = new int[Quorum.BROKERS][Quorum.BROKERS];
    /** By leader and follower, the highest broker epoch of a recorded fetch. */
    final long[][] brokerEpochs = new long[Quorum.BROKERS][Quorum.BROKERS];
    /** By follower, the records that it held below a leader's log start, in place of those that the leader had deleted. */
    final long[] unchecked = new long[Quorum.BROKERS];
    /** The highest log start below which a leader has overlooked such records. */
    private long uncheckedEnd;
    /** The leader of each epoch. */
    final List<Integer> leaders = new ArrayList<>();

    private final Cluster cluster;
    private final Commit[] commits = new Commit[MOST_WRITES];
    private final String[] causes = new String[MOST_WRITES];
    private final Candidacy[] candidacies = new Candidacy[Quorum.BROKERS];
    private final Map<Integer, Channel.Proposal> acceptedByEpoch = new HashMap<>();
    /** By leader epoch. */
    private final TreeMap<Integer, Term> terms = new TreeMap<>();
    /** A bit for each broker that has left the ISR and the ELR although it should have remained a candidate. */
    private int overlooked;
    /** A bit for each broker that has been in the ISR since the partition lost its leader. */
    private int inSyncOffline;
    /** Whether the last known leader has been outside the assignment since it was recorded. */
    private boolean isLastLeaderRemoved;
    /** The controller's, before the current event. */
    private int minIsr = Quorum.MIN_ISR;

    Ledger(Cluster cluster) {
        this.cluster = cluster;
        partition = cluster.quorum.partition();
        leaders.add(partition.leader);
        for (int id = 0; id < candidacies.length; id++) {
            candidacies[id] = new Candidacy();
        }
    }

    void noteAccepted(Channel.Proposal proposal) {
        acceptedByEpoch.put(proposal.partitionEpoch, proposal);
        for (int member : proposal.isr) {
            if (!Replicas.contains(partition.isr, member)) {
                candidacies[member] = new Candidacy();
            }
        }
    }

    /** The leader has counted a fetch from its log start, below which it has no epochs left to compare. */
    void noteFetchAtLogStart(Broker follower, long start) {
        unchecked[follower.id] = follower.disk.below(Math.min(start, follower.disk.end)) & ~deleted;
        uncheckedEnd = Math.max(uncheckedEnd, unchecked[follower.id] == 0 ? 0 : start);
    }

    void noteCommits(Broker leader) {
        Disk disk = leader.disk;
        var state = leader.partition.partitionState();
        for (int offset = disk.start; offset < disk.log.highWatermark(); offset++) {
            int record = disk.records[offset];
            if (commits[record] == null) {
                committed |= 1L << record;
                commits[record] = new Commit(offset, leader.partition.getLeaderEpoch(), leader.partition.getPartitionEpoch(), leader.minIsr(),
                    cluster.quorum.highestMinIsrAfter(leader.configured), state.isr(), state.maximalIsr(), staleFollowers(leader, offset),
                    restartedFollowers(leader));
                noteIfDoomed(record);
            }
        }
    }

    /** A deposed leader may commit a record after a successor has led without it, and even after that one has gone. */
    private void noteIfDoomed(int record) {
        for (Term term : terms.tailMap(commits[record].leaderEpoch, false).values()) {
            if (causes[record] == null && (term.held & 1L << record) == 0) {
                causes[record] = cause(term.leader, record);
            }
        }
    }

    /** Followers counted beyond the offset on the evidence of a fetch from before another broker was elected. */
    private int staleFollowers(Broker leader, int offset) {
        int stale = 0;
        for (int id = 0; id < Quorum.BROKERS; id++) {
            var replica = leader.partition.getReplica(id);
            if (replica.isDefined() && replica.get().stateSnapshot().logEndOffset() > offset) {
                for (int epoch = fetchEpochs[leader.id][id]; epoch < leader.partition.getLeaderEpoch(); epoch++) {
                    stale |= leaders.get(epoch) != leader.id && leaders.get(epoch) != Common.NOBODY ? 1 << id : 0;
                }
            }
        }
        return stale;
    }

    /** Followers whose last recorded fetch has a lower broker epoch than one that was recorded before it. */
    private int restartedFollowers(Broker leader) {
        int restarted = 0;
        for (int id = 0; id < Quorum.BROKERS; id++) {
            var replica = leader.partition.getReplica(id);
            if (replica.isDefined() && replica.get().stateSnapshot().brokerEpoch().orElse(Long.MAX_VALUE) < brokerEpochs[leader.id][id]) {
                restarted |= 1 << id;
            }
        }
        return restarted;
    }

    /** After every event. */
    void observe() {
        if (partition != cluster.quorum.partition()) {
            PartitionRegistration before = partition;
            partition = cluster.quorum.partition();
            observeController(before);
        }
        if (!cluster.quorum.hasElr()) {
            observeWithoutElr(cluster.run.get(cluster.run.size() - 1));
        }
        minIsr = cluster.quorum.minIsr();
        for (Broker broker : cluster.brokers) {
            if (broker.leads()) {
                observeLeader(broker, broker.partition.getLeaderEpoch());
            }
        }
    }

    private void observeLeader(Broker broker, int epoch) {
        terms.putIfAbsent(epoch, new Term(broker, broker.disk.held));
        for (long lacking = committed & ~broker.disk.held; lacking != 0; lacking &= lacking - 1) {
            int record = Long.numberOfTrailingZeros(lacking);
            // A deleted record cannot be lost, but replicas diverge if the leader reuses its offset.
            boolean isTrimmed = (deleted & 1L << record) != 0 && commits[record].offset < broker.disk.start;
            if (causes[record] == null && !isTrimmed && epoch >= commits[record].leaderEpoch) {
                causes[record] = cause(broker, record);
            }
        }
    }

    private void observeController(PartitionRegistration before) {
        Event event = cluster.run.get(cluster.run.size() - 1);
        for (int id = 0; id < candidacies.length; id++) {
            if (id == partition.leader && isLastKnownLeaderElected(before, event)) {
                candidacies[id].forfeited = missing(id);
                candidacies[id].wasRemoved = isLastLeaderRemoved;
            } else if (isCandidate(partition, id) && !isCandidate(before, id)) {
                candidacies[id] = new Candidacy();
            }
            if (id != partition.leader && Replicas.contains(partition.isr, id) && !Replicas.contains(before.isr, id)) {
                candidacies[id].divergent = unchecked[id];
            }
        }
        inSyncOffline = partition.hasLeader() ? 0 : Arrays.stream(partition.isr).reduce(inSyncOffline, (bits, id) -> bits | 1 << id);
        isLastLeaderRemoved = hasUnassignedLastLeader() || isLastLeaderRemoved && Arrays.equals(before.lastKnownElr, partition.lastKnownElr);
        for (int id = 0; id < candidacies.length; id++) {
            if (isCandidate(partition, id) || mayLeave(id, event)) {
                overlooked &= ~(1 << id);
            } else if (isCandidate(before, id)) {
                overlooked |= 1 << id;
            }
        }
        while (leaders.size() <= partition.leaderEpoch) {
            leaders.add(partition.leader);
        }
        for (int member : partition.elr) {
            Candidacy candidacy = candidacies[member];
            candidacy.eligibleUnder = Math.max(candidacy.eligibleUnder, cluster.quorum.minIsr());
            if (candidacy.unassignedBy == null && !Replicas.contains(partition.replicas, member)) {
                boolean isCancelled = event.kind() == Kind.CANCEL_REASSIGNMENT;
                candidacy.unassignedBy = isCancelled ? "cancelled-reassignment" : "replaced-replica";
            }
        }
    }

    /** These events would have ended a candidacy with ELR enabled. They leave the partition as it is. */
    private void observeWithoutElr(Event event) {
        int id = event.broker();
        if (isUncleanRestart(event, id) && Replicas.contains(partition.elr, id)) {
            candidacies[id].lostWhileEligible = missing(id);
        } else if (event.kind() == Kind.RESTART && Arrays.equals(partition.isr, new int[] {id})) {
            candidacies[id].lostAlone = missing(id);
        }
        for (int member : partition.elr) {
            candidacies[member].afterLowering |= cluster.quorum.minIsr() < minIsr ? ~committed : 0;
        }
    }

    /** Of the records written so far. */
    private long missing(int id) {
        return (written == MOST_WRITES ? -1L : (1L << written) - 1) & ~cluster.brokers[id].disk.held;
    }

    boolean hasUnassignedLastLeader() {
        return partition.lastKnownElr.length == 1 && partition.lastKnownElr[0] != Common.NOBODY
            && !Replicas.contains(partition.replicas, partition.lastKnownElr[0]);
    }

    private static boolean isCandidate(PartitionRegistration state, int id) {
        return Replicas.contains(state.isr, id) || Replicas.contains(state.elr, id);
    }

    /** The reasons for which a broker may cease to be a candidate. */
    private boolean mayLeave(int id, Event event) {
        return partition.isr.length >= cluster.quorum.minIsr() || event.kind() == Kind.SET_MIN_ISR
            || event.kind() == Kind.SET_CLUSTER_MIN_ISR || !cluster.quorum.hasElr()
            || !Replicas.contains(partition.replicas, id) || isKnownDamaged(event, id);
    }

    /** Whether the event tells the controller that the broker may have lost records: by a crash, or with a dropped directory. */
    private boolean isKnownDamaged(Event event, int id) {
        boolean isReport = (event.kind() == Kind.ASSIGN_DIRECTORY || event.kind() == Kind.LATE_DIRECTORY) && event.broker() == id;
        return isUncleanRestart(event, id) || isReport && cluster.brokers[id].disk.directories.size() == 1;
    }

    private boolean isUncleanRestart(Event event, int id) {
        return event.kind() == Kind.RESTART && event.broker() == id && !cluster.brokers[id].startedClean;
    }

    /** Whether this is the election that KIP-966 allows: of the previous leader, once all other candidates had to leave. */
    private boolean isLastKnownLeaderElected(PartitionRegistration before, Event event) {
        if (before.hasLeader() || partition.leaderRecoveryState != LeaderRecoveryState.RECOVERING || overlooked != 0) {
            return false;
        }
        int previous = leaders.stream().filter(id -> id != Common.NOBODY).reduce((first, second) -> second).orElseThrow();
        // Where that one was removed or never recorded, the fixes record a member of the ISR instead.
        return (partition.leader == previous || (inSyncOffline & 1 << partition.leader) != 0) && Arrays.stream(partition.replicas)
            .noneMatch(id -> isCandidate(before, id) && !isKnownDamaged(event, id));
    }

    /** Why the broker could become leader without the record. */
    private String cause(Broker broker, int record) {
        Commit commit = commits[record];
        Candidacy candidacy = candidacies[broker.id];
        Disk.Loss loss = broker.disk.loss(record, commit.offset);
        Channel.Proposal next = acceptedByEpoch.get(commit.partitionEpoch);
        boolean wasAwaited = commit.awaited.contains(broker.id);
        boolean isDamaged = loss != Disk.Loss.NONE && loss != Disk.Loss.UNASSIGNED;
        if ((candidacy.forfeited & 1L << record) != 0 && isDamaged) {
            return "last-known-leader";
        } else if ((candidacy.forfeited & 1L << record) != 0 && loss == Disk.Loss.UNASSIGNED && candidacy.wasRemoved) {
            return REMOVED_LAST_LEADER;
        } else if ((candidacy.lostAlone & 1L << record) != 0 && isDamaged) {
            return "last-replica-standing";
        } else if ((candidacy.lostWhileEligible & 1L << record) != 0 && isDamaged
                || (candidacy.afterLowering & 1L << record) != 0 && !wasAwaited && commit.isr.size() < candidacy.eligibleUnder) {
            return "disabled-elr";
        } else if (loss == Disk.Loss.DROPPED && candidacy.eligibleUnder > 0) {
            return "dropped-directory";
        } else if (loss == Disk.Loss.UNASSIGNED && candidacy.unassignedBy != null) {
            return candidacy.unassignedBy;
        } else if (!wasAwaited && next != null && next.abandonedBy != null && next.isr.contains(broker.id)) {
            return next.abandonedBy;
        } else if (wasAwaited && (commit.stale & 1 << broker.id) != 0) {
            return "re-election";
        } else if (wasAwaited && (commit.restarted & 1 << broker.id) != 0 && loss != Disk.Loss.NONE) {
            return "pre-crash-fetch";
        } else if (!wasAwaited && commit.minIsr <= commit.isr.size() && commit.isr.size() < Math.min(commit.missedMinIsr, candidacy.eligibleUnder)) {
            return "raised-min-isr";
        } else if (commit.offset >= broker.disk.start && commit.offset < broker.disk.end
                && (candidacy.divergent & 1L << broker.disk.records[commit.offset]) != 0 && (deleted & 1L << record) != 0) {
            return "trimmed-epoch";
        }
        return commit.offset < broker.disk.start ? causeOfReuse(record) : UNKNOWN;
    }

    /** A broker that has deleted a record never fetches another that a leader without it wrote at the same offset. */
    private String causeOfReuse(int record) {
        for (int other = 0; other < written; other++) {
            if ((deleted & 1L << other) != 0 && causes[other] != null && commits[other].offset == commits[record].offset) {
                return causes[other];
            }
        }
        return UNKNOWN;
    }

    long lacking(Broker broker, long records) {
        return records & ~deleted & ~broker.disk.held;
    }

    /** Null if both invariants are true now. */
    Violation violation() {
        Broker leader = cluster.currentLeader();
        Violation loss = null;
        for (long lost = leader == null ? 0 : lacking(leader, acknowledged); lost != 0; lost &= lost - 1) {
            int record = Long.numberOfTrailingZeros(lost);
            if (loss == null || causeOf(record).equals(UNKNOWN) && !loss.cause().equals(UNKNOWN)) {
                int offset = commits[record] == null ? -1 : commits[record].offset;
                loss = new Violation("NoAcknowledgedLoss", causeOf(record), List.of(leader.id), record, offset, "");
            }
        }
        return loss != null ? loss : divergence();
    }

    private Violation divergence() {
        for (Broker one : cluster.brokers) {
            for (int id = one.id + 1; id < Quorum.BROKERS && one.partition != null; id++) {
                Broker other = cluster.brokers[id];
                long end = other.partition == null ? 0 : Math.min(one.disk.log.highWatermark(), other.disk.log.highWatermark());
                for (int offset = Math.max(one.disk.start, other.disk.start); offset < end; offset++) {
                    int first = Math.min(one.disk.records[offset], other.disk.records[offset]);
                    int second = Math.max(one.disk.records[offset], other.disk.records[offset]);
                    if (first != second) {
                        int record = causes[first] != null ? first : second;
                        // A follower that kept the epoch of its unchecked records can be made to truncate below its log start.
                        boolean isReused = causeOf(record).equals(UNKNOWN) && offset < uncheckedEnd && (deleted & 1L << first) != 0;
                        String cause = isReused ? "trimmed-epoch" : causeOf(record);
                        return new Violation("NoDivergenceBelowHighWatermark", cause, List.of(one.id, id), record, offset, "");
                    }
                }
            }
        }
        return null;
    }

    /** The controller throws when it looks up the directory of a last known leader that is no replica. */
    String causeOf(RuntimeException thrown) {
        boolean isElecting = Arrays.stream(thrown.getStackTrace()).anyMatch(frame -> frame.getMethodName().equals("canElectLastKnownLeader"));
        return thrown instanceof IllegalArgumentException && isElecting && hasUnassignedLastLeader() ? REMOVED_LAST_LEADER : UNKNOWN;
    }

    private String causeOf(int record) {
        return causes[record] == null ? UNKNOWN : causes[record];
    }
}
