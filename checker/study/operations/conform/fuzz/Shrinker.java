package tidegauge.fuzz;

import java.util.ArrayList;
import java.util.List;

/** Shortens a failing run and keeps its invariant and cause, so that a new bug cannot shrink into a known one. */
final class Shrinker {
    /** Trying all pairs takes a replay for each. */
    private static final int LONGEST_FOR_PAIRS = 50;

    private final Cluster cluster;
    private final Violation wanted;
    private List<Event> best;

    private Shrinker(Cluster cluster) {
        this.cluster = cluster;
        wanted = cluster.violation;
        best = List.copyOf(cluster.run);
    }

    /** Replaces the cluster's failed run by one from which no single event can be removed. */
    static void shrink(Cluster cluster) {
        Shrinker shrinker = new Shrinker(cluster);
        List<Event> before;
        do {
            before = shrinker.best;
            shrinker.removeSpans();
            shrinker.removeKinds();
            shrinker.simplifyValues();
            if (before.equals(shrinker.best)) {
                shrinker.removePair();
            }
        } while (!before.equals(shrinker.best));
        cluster.replay(shrinker.best);
    }

    private void removeSpans() {
        for (int span = best.size() / 2; span > 0; span /= 2) {
            for (int end = best.size(); end >= span; end = Math.min(end - span, best.size())) {
                List<Event> fewer = new ArrayList<>(best);
                fewer.subList(end - span, end).clear();
                adopt(fewer);
            }
        }
    }

    private void removeKinds() {
        for (Kind kind : Kind.values()) {
            List<Event> fewer = new ArrayList<>(best);
            if (fewer.removeIf(event -> event.kind() == kind)) {
                adopt(fewer);
            }
        }
    }

    private void simplifyValues() {
        for (int at = 0; at < best.size(); at++) {
            if (best.get(at).value() != 0) {
                List<Event> simpler = new ArrayList<>(best);
                simpler.set(at, best.get(at).with(0));
                adopt(simpler);
            }
        }
    }

    /** A request and its response, or a fencing and its end, can only go together. */
    private void removePair() {
        for (int second = 1; second < best.size() && best.size() <= LONGEST_FOR_PAIRS; second++) {
            for (int first = 0; first < second; first++) {
                List<Event> fewer = new ArrayList<>(best);
                fewer.remove(second);
                fewer.remove(first);
                if (adopt(fewer)) {
                    return;
                }
            }
        }
    }

    private boolean adopt(List<Event> events) {
        cluster.replay(events);
        boolean fails = wanted.isLike(cluster.violation);
        if (fails) {
            best = List.copyOf(cluster.run);
        }
        return fails;
    }
}
