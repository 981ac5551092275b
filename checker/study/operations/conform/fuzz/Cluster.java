package tidegauge.fuzz;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.controller.Quorum;
import org.apache.kafka.metadata.PartitionRegistration;
import org.apache.kafka.server.metrics.KafkaYammerMetrics;
import tidegauge.fuzz.Broker.Status;

/** A controller and its brokers, which do nothing except in `take`. The same events always give the same states. */
final class Cluster {
    private static final int MOST_LATE_COPIES = 2;

    final Clock clock = new Clock();
    final Broker[] brokers = new Broker[Quorum.BROKERS];
    /** The events since `reset`. */
    final List<Event> run = new ArrayList<>();
    Quorum quorum;
    Ledger ledger;
    /** The brokers' min.insync.replicas where neither the topic nor the cluster has one. */
    int staticMinIsr;
    /** The first violation of the run, or null. */
    Violation violation;
    /** The error code in the response that the last event made or delivered. */
    Errors error;

    Cluster() throws IOException {
        // Registering each new partition's gauges with JMX would take most of the time.
        KafkaYammerMetrics.INSTANCE.configure(Map.of("metrics.jmx.exclude", ".*"));
        for (int id = 0; id < brokers.length; id++) {
            brokers[id] = new Broker(id, this);
        }
    }

    /** Broker 0 leads epoch 0 with ISR {0, 1, 2} and empty logs, and every broker knows it. */
    void reset() {
        run.clear();
        begin(true, Quorum.MIN_ISR);
    }

    private void begin(boolean hasElr, int minIsr) {
        clock.reset();
        staticMinIsr = minIsr;
        violation = null;
        error = Errors.NONE;
        quorum = new Quorum(hasElr);
        ledger = new Ledger(this);
        for (Broker broker : brokers) {
            broker.halt();
            broker.disk.reset();
            broker.link.late.clear();
            broker.channel.late.clear();
        }
        for (Broker broker : brokers) {
            broker.start();
        }
        settle();
    }

    static <T> void delay(List<T> late, T request) {
        late.add(0, request);
        if (late.size() > MOST_LATE_COPIES) {
            late.remove(MOST_LATE_COPIES);
        }
    }

    /** How many values the event can have now; 0 if it cannot happen. */
    int ways(Kind kind, int id) {
        Broker broker = brokers[id];
        Disk disk = broker.disk;
        boolean runs = broker.status != Status.DOWN;
        return switch (kind) {
            case METADATA -> runs ? quorum.log.size() - broker.read : 0;
            case FETCH_REQUEST -> broker.link.canArrive() ? 2 : 0;
            case FETCH_WAKEUP -> once(broker.link.canWake());
            case FETCH_RESPONSE -> once(broker.link.response != null);
            case FETCH_DISCONNECT -> once(broker.link.request != null);
            case LATE_FETCH -> broker.link.late.size();
            case ALTER_REQUEST -> once(broker.channel.proposal != null && broker.channel.response == null);
            case ALTER_RESPONSE -> once(broker.channel.response != null);
            case ALTER_DISCONNECT -> once(broker.channel.proposal != null);
            case LATE_ALTER -> broker.channel.late.size();
            case HEARTBEAT -> once(runs && ((broker.status == Status.UP) == quorum.isFenced(id) || disk.hasFailed && quorum.isOnline(id, disk.directory())));
            case ASSIGN_DIRECTORY, DELAY_DIRECTORY -> once(broker.owesDirectory());
            case LATE_DIRECTORY -> once(broker.lateDirectory != null);
            case WRITE -> once(broker.leads() && ledger.written < Ledger.MOST_WRITES);
            case ISR_TIMER -> once(broker.leads());
            case CLOCK -> 2;
            case FENCE -> once(!quorum.isFenced(id));
            case PREFERRED_ELECTION -> once(!ledger.partition.hasPreferredLeader());
            case BEGIN_SHUTDOWN -> once(broker.status == Status.UP);
            case STOP -> once(broker.status == Status.STOPPING);
            case CRASH -> once(runs);
            case POWER_LOSS -> disk.unflushed();
            case CHECKPOINT -> once(broker.partition != null && disk.checkpointedHighWatermark != disk.log.highWatermark());
            case RESTART -> runs || !quorum.isFenced(id) ? 0 : disk.hasFailed ? 2 : 1;
            case REASSIGN -> brokers.length - 1;
            case CANCEL_REASSIGNMENT -> once(ledger.partition.addingReplicas.length + ledger.partition.removingReplicas.length > 0);
            case SET_MIN_ISR, SET_CLUSTER_MIN_ISR -> 3;
            case START_WITHOUT_ELR -> run.isEmpty() ? 2 : 0;
            case DISABLE_ELR -> once(quorum.hasElr());
            case ENABLE_ELR -> once(!quorum.hasElr());
            case FAIL_DIRECTORY -> once(broker.partition != null && disk.directories.size() > 1 && !broker.owesDirectory());
            case DELETE_RECORDS -> broker.leads() ? (int) disk.log.highWatermark() - disk.start : 0;
        };
    }

    private static int once(boolean isPossible) {
        return isPossible ? 1 : 0;
    }

    /** Takes the event, with the nearest value that is possible, unless it cannot happen or the run has failed. */
    boolean take(Event wanted) {
        int ways = violation == null ? ways(wanted.kind(), wanted.broker()) : 0;
        if (ways == 0) {
            return false;
        }
        Event event = wanted.value() < ways ? wanted : wanted.with(ways - 1);
        run.add(event);
        error = Errors.NONE;
        try {
            apply(event.kind(), brokers[event.broker()], event.value());
            settle();
            violation = ledger.violation();
        } catch (RuntimeException thrown) {
            violation = Violation.of(thrown, ledger.causeOf(thrown));
        }
        return true;
    }

    boolean take(Kind kind, int broker) {
        return take(new Event(kind, broker, 0));
    }

    void replay(List<Event> events) {
        reset();
        events.forEach(this::take);
    }

    private void apply(Kind kind, Broker broker, int value) {
        switch (kind) {
            case METADATA -> broker.readMetadata(quorum.log.size() - value);
            case FETCH_REQUEST -> error = broker.link.arrive(value == 0 ? Link.MEGABYTE : 1);
            case FETCH_WAKEUP -> error = broker.link.wake();
            case FETCH_RESPONSE -> error = broker.link.respond();
            case FETCH_DISCONNECT -> broker.link.disconnect();
            case LATE_FETCH -> error = broker.link.arriveLate(value);
            case ALTER_REQUEST -> error = broker.channel.arrive();
            case ALTER_RESPONSE -> error = broker.channel.respond();
            case ALTER_DISCONNECT -> broker.channel.disconnect();
            case LATE_ALTER -> error = broker.channel.arriveLate(value);
            case HEARTBEAT -> quorum.heartbeat(
                broker.id, broker.read, broker.status == Status.STOPPING, broker.disk.hasFailed ? List.of(broker.disk.directory()) : List.of());
            case ASSIGN_DIRECTORY -> quorum.assignDirectory(broker.id, broker.disk.directory());
            case DELAY_DIRECTORY -> broker.lateDirectory = broker.disk.directory();
            case LATE_DIRECTORY -> {
                quorum.assignDirectory(broker.id, broker.lateDirectory);
                broker.lateDirectory = null;
            }
            case WRITE -> error = broker.write();
            case ISR_TIMER -> broker.partition.maybeShrinkIsr();
            case CLOCK -> clock.sleep(Broker.LAG / (value + 1) + 1);
            case FENCE -> quorum.fence(broker.id);
            case PREFERRED_ELECTION -> quorum.electPreferred();
            case BEGIN_SHUTDOWN -> broker.status = Status.STOPPING;
            case STOP, CRASH, POWER_LOSS -> stop(kind, broker, value);
            case CHECKPOINT -> broker.checkpoint();
            case RESTART -> restart(broker, value == 0);
            case REASSIGN -> quorum.reassign(assignment(broker.id, value));
            case CANCEL_REASSIGNMENT -> quorum.reassign(null);
            case SET_MIN_ISR -> quorum.setMinIsr(Quorum.TOPIC_CONFIG, value + 1);
            case SET_CLUSTER_MIN_ISR -> quorum.setMinIsr(Quorum.CLUSTER_CONFIG, value + 1);
            case START_WITHOUT_ELR -> begin(false, Quorum.MIN_ISR - value);
            case DISABLE_ELR, ENABLE_ELR -> quorum.setElr(kind == Kind.ENABLE_ELR);
            case FAIL_DIRECTORY -> broker.failDirectory();
            case DELETE_RECORDS -> broker.deleteRecords(broker.disk.log.highWatermark() - value);
        }
    }

    private void stop(Kind how, Broker broker, int kept) {
        if (how == Kind.STOP) {
            broker.stopCleanly();
        } else {
            broker.halt();
        }
        if (how == Kind.POWER_LOSS) {
            broker.disk.losePower(kept);
        }
        for (Broker other : brokers) {
            other.link.lose(broker);
        }
    }

    private void restart(Broker broker, boolean replacesFailed) {
        if (broker.disk.hasFailed) {
            broker.disk.giveUpFailedDirectory(replacesFailed);
        }
        quorum.register(broker.id, broker.disk.directories, broker.disk.isMarkedClean);
        broker.start();
    }

    private List<Integer> assignment(int preferred, int leftOut) {
        List<Integer> replicas = new ArrayList<>(List.of(0, 1, 2, 3));
        replicas.remove(preferred);
        replicas.remove(leftOut);
        replicas.add(0, preferred);
        return replicas;
    }

    /** Idle fetchers send their next request, and the logs are read back. */
    private void settle() {
        for (Broker broker : brokers) {
            broker.link.send();
            broker.disk.read();
        }
        ledger.observe();
    }

    /** The controller's leader, once it knows that it leads this epoch; else null. */
    Broker currentLeader() {
        PartitionRegistration state = ledger.partition;
        Broker leader = state.hasLeader() ? brokers[state.leader] : null;
        return leader != null && leader.leads() && leader.partition.getLeaderEpoch() == state.leaderEpoch ? leader : null;
    }
}
