package tidegauge.fuzz;

import java.util.List;

/** `brokers` are the leader that lacks `record`, or two that differ at `offset`. `exception` is empty for those. */
record Violation(String invariant, String cause, List<Integer> brokers, int record, int offset, String exception) {
    static Violation of(RuntimeException thrown, String cause) {
        StackTraceElement[] stack = thrown.getStackTrace();
        return new Violation("NoException", cause, List.of(), -1, -1, thrown + (stack.length > 0 ? " at " + stack[0] : ""));
    }

    boolean isLike(Violation other) {
        return other != null && invariant.equals(other.invariant) && cause.equals(other.cause);
    }
}
