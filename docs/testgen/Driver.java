package conformance;

import java.util.Collections;
import java.util.Map;
import java.util.Set;

/** A driver for design.py. To stay short, it implements the journal itself. Yours would call your code. */
public class Driver implements Actions {
    private Map<String, Integer> epochs;
    private Map<String, Integer> logEnds;
    private int committed;

    @Override
    public void setUp(Design.State initial) {
        epochs = initial.epoch();
        logEnds = initial.logEnd();
    }

    @Override
    public Design.State readState() {
        return new Design.State(epochs, logEnds, committed);
    }

    @Override
    public Set<String> ignoredFields() {
        return Set.of();
    }

    @Override
    public void fence(String store, int epoch) {
        epochs.merge(store, epoch, Math::max);
    }

    @Override
    public void append(String store, int epoch) {
        if (epoch == epochs.get(store)) {
            logEnds.merge(store, 1, Integer::sum);
            committed = Collections.min(logEnds.values()); // the eager action commit
        }
    }
}
