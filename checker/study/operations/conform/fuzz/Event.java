package tidegauge.fuzz;

/** `value` chooses among the ways in which it can happen, as `Kind` describes; 0 is the simplest. */
record Event(Kind kind, int broker, int value) {
    Event with(int other) {
        return new Event(kind, broker, other);
    }
}
