package tidegauge.fuzz;

import java.util.function.Supplier;
import org.apache.kafka.common.utils.Time;

/** Time that passes only in `sleep`. */
public final class Clock implements Time {
    private static final long START = 1_000_000;

    private long now = START;

    void reset() {
        now = START;
    }

    @Override public long milliseconds() {
        return now;
    }

    @Override public long nanoseconds() {
        return now * 1_000_000;
    }

    @Override public void sleep(long milliseconds) {
        now += milliseconds;
    }

    @Override public void waitObject(Object monitor, Supplier<Boolean> condition, long deadline) {
        throw new UnsupportedOperationException("there is no other thread to wait for");
    }
}
