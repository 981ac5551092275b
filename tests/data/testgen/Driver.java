package conformance;

import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** Implements design.py. With PLANT_BUG, init accepts a second node. */
public class Driver implements Actions {
    private Design.State state;
    private List<Design.Note> notes;
    private String holder;
    private Set<String> seenBy = Set.of();

    public void setUp(Design.State initial) {
        state = initial;
        notes = initial.net().note();
    }

    public Design.State readState() {
        return new Design.State(holder, seenBy, state.seenBy_(), state.log(), state.net(), false);
    }

    public Set<String> ignoredFields() {
        return Set.of("hidden");
    }

    public void init(String node) {
        if (holder == null || System.getenv("PLANT_BUG") != null) {
            holder = node;
            state.log().add(new Design.String_(null));
            state.net().option().add(new Design.Option(node));
        }
    }

    public void wait_(String from, int number) {
        if (holder != null) {
            state.seenBy_().put(from, number == 1);
            notes.add(new Design.Note(from, from, number));
            if (findNotes(from).length > 2) {
                loseNote(from, from, 0);
            }
        }
    }

    public void setUp_(Set<String> nodes) {
        seenBy = nodes;
        holder = null;
    }

    public void loseNote(String sender, String receiver, int position) {
        notes.remove(findNotes(sender)[position]);
    }

    private int[] findNotes(String sender) {
        return IntStream.range(0, notes.size()).filter(index -> notes.get(index).sender().equals(sender)).toArray();
    }
}
