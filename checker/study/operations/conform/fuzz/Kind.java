package tidegauge.fuzz;

import java.util.Locale;

/** What can happen next. Each kind is an input of Kafka's broker or controller; none comes from the model. */
enum Kind {
    /** The broker applies the metadata log as one batch, except for the last `value` writes. */
    METADATA("basic", false),
    /** The follower's fetch reaches its leader. With value 1, one record batch fits into the response. */
    FETCH_REQUEST("basic", false),
    /** The follower's fetch had found nothing and waited at the leader, which now reads its log again. */
    FETCH_WAKEUP("basic", false),
    FETCH_RESPONSE("basic", false),
    ALTER_REQUEST("basic", false),
    ALTER_RESPONSE("basic", false),
    /** Only heartbeats that may change something: to be unfenced, to shut down, or to report a failed directory. */
    HEARTBEAT("basic", false),
    /** AssignReplicasToDirs: the broker reports the directory in which it has created the replica. */
    ASSIGN_DIRECTORY("basic", false),
    /** With acks=all. */
    WRITE("basic", false),
    /** The periodic check for followers that lag. */
    ISR_TIMER("basic", false),
    /** Just over replica.lag.time.max.ms passes; with value 1, just over half of it. */
    CLOCK("basic", true),
    FENCE("basic", true),
    PREFERRED_ELECTION("basic", true),
    /** The connection breaks and the request is sent again. If it had not arrived, it may still do so. */
    FETCH_DISCONNECT("network", true),
    ALTER_DISCONNECT("network", true),
    /** A request from a closed connection arrives; `value` counts back from the newest. Its response is dropped. */
    LATE_FETCH("network", true),
    LATE_ALTER("network", true),
    BEGIN_SHUTDOWN("shutdown", true),
    /** The controlled shutdown ends, by permission or by timeout: logs are flushed and marked clean. */
    STOP("basic", false),
    CRASH("crash", true),
    /** A crash that loses the unflushed records, except for the first `value` of them. */
    POWER_LOSS("power-loss", true),
    /** The high watermark is written to its checkpoint file. */
    CHECKPOINT("crash", true),
    /** A fenced broker starts and registers. A failed directory is replaced, or with value 1 dropped from log.dirs. */
    RESTART("basic", false),
    /** The broker becomes the preferred leader. Of the three others in order, number `value` is left out. */
    REASSIGN("reassign", true),
    CANCEL_REASSIGNMENT("reassign", true),
    /** The topic's min.insync.replicas becomes `value` + 1. */
    SET_MIN_ISR("min-isr", true),
    FAIL_DIRECTORY("directory", true),
    /** Deletes the records below the high watermark, except for the last `value`. */
    DELETE_RECORDS("delete-records", true),
    /** Only as the first event. With value 1, the brokers' static min.insync.replicas is 1; the controller's is always 2. */
    START_WITHOUT_ELR("elr", true),
    /** The feature eligible.leader.replicas.version becomes 0, or 1. */
    DISABLE_ELR("elr", true),
    ENABLE_ELR("elr", true),
    /** The cluster's default min.insync.replicas becomes `value` + 1. */
    SET_CLUSTER_MIN_ISR("cluster-min-isr", true),
    /** The broker sends AssignReplicasToDirs, which is held up. Its directory may fail before the request arrives. */
    DELAY_DIRECTORY("late-directory", false),
    LATE_DIRECTORY("late-directory", true);

    /** The name in `--events` that allows it. */
    final String group;
    /** Whether it is a fault or an operator's action, which walks take more rarely. */
    final boolean disturbs;

    Kind(String group, boolean disturbs) {
        this.group = group;
        this.disturbs = disturbs;
    }

    boolean hasBroker() {
        return switch (this) {
            case CLOCK, PREFERRED_ELECTION, CANCEL_REASSIGNMENT, SET_MIN_ISR, START_WITHOUT_ELR, DISABLE_ELR, ENABLE_ELR, SET_CLUSTER_MIN_ISR -> false;
            default -> true;
        };
    }

    /** Released seeds must keep their walks, so later kinds may change only the searches that ask for them. */
    boolean isLater() {
        return compareTo(DELETE_RECORDS) > 0;
    }

    static Kind of(String label) {
        return valueOf(label.toUpperCase(Locale.ROOT).replace('-', '_'));
    }
}
