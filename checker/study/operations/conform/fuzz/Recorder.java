package tidegauge.fuzz;

import static tidegauge.Common.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.apache.kafka.controller.Quorum;

/**
 * Runs to compare with a model, with what each event changed. They are shorter than the walks of a search, because the
 * model's size grows with their records and epochs. The request's `left_out` names kinds of event, and these cases:
 *
 * <ul>
 * <li>`delayed-fetch-request`: a fetch arrives after its sender has entered another leader epoch.
 * <li>`delayed-fetch-response`: another event comes between a fetch and its response.
 * <li>`multi-record-response`: a fetch response has several records.
 * <li>`stale-checkpoint`: a broker crashes with a high watermark that it has not checkpointed.
 * <li>`dropped-directory`: a broker restarts without its failed directory.
 * </ul>
 *
 * A `careful` walk skips the events that would break careful operation, and ends with a recovery and a new write.
 */
final class Recorder {
    private static final int LENGTH = 128;
    private static final int EPISODE = 16;
    private static final int MOST_RECORDS = 16;
    /** From this leader epoch on there are no new faults, which leaves room for the elections that the old ones cause. */
    private static final int LAST_DISTURBED_EPOCH = 11;

    private final Cluster cluster;
    private final Set<String> leftOut = new HashSet<>();
    private final ObjectNode response = JSON.createObjectNode();
    private final ArrayNode steps = response.putArray("steps");
    /** Null unless the walk is careful. */
    private final Clauses clauses;
    private ObjectNode state;

    Recorder(Cluster cluster, JsonNode request) {
        this.cluster = cluster;
        request.get("left_out").forEach(name -> leftOut.add(name.asText()));
        clauses = request.path("careful").asBoolean() ? new Clauses(cluster) : null;
        cluster.reset();
        state = States.of(cluster);
        response.set("initial", state);
    }

    /** Skips the events that cannot happen. */
    JsonNode replay(List<Event> events) {
        events.forEach(this::take);
        return finish();
    }

    /** It uses about half of the groups. */
    JsonNode walk(SplittableRandom random) {
        List<String> used = Arrays.stream(Kind.values()).filter(kind -> !leftOut.contains(States.label(kind))).map(kind -> kind.group)
            .distinct().filter(group -> group.equals("basic") || clauses != null && group.equals("power-loss") || random.nextBoolean()).toList();
        List<Event> sources = new ArrayList<>();
        for (Kind kind : Kind.values()) {
            boolean isUsed = used.contains(kind.group) && !leftOut.contains(States.label(kind));
            int brokers = !kind.hasBroker() ? 1 : used.contains("reassign") ? Quorum.BROKERS : Quorum.BROKERS - 1;
            for (int broker = 0; isUsed && broker < brokers; broker++) {
                sources.add(new Event(kind, broker, 0));
            }
        }
        if (used.contains("elr") && random.nextBoolean()) {
            take(new Event(Kind.START_WITHOUT_ELR, 0, random.nextInt(2)));
        }
        if (clauses != null && random.nextInt(4) > 0) {
            isWritable();  // so that the faults have a record to lose
        }
        while (steps.size() < LENGTH && cluster.violation == null) {
            double[] rates = sources.stream().mapToDouble(source -> rate(source.kind(), random)).toArray();
            for (int left = 1 + random.nextInt(EPISODE); left > 0; left--) {
                take(draw(sources, rates, random));
            }
        }
        if (clauses != null) {
            String ending = heal();
            response.put("recovery", cluster.violation == null ? ending : null);
        }
        return finish();
    }

    /** A directory report starts no election, so a partition may have to wait for the periodic preferred one. */
    private String heal() {
        Recovery.Outcome outcome = recover();
        if (outcome == Recovery.Outcome.LEADERLESS) {
            take(new Event(Kind.PREFERRED_ELECTION, 0, 0));
            outcome = recover();
        }
        return outcome == Recovery.Outcome.CAUGHT_UP && !isWritable() ? "unwritable" : States.label(outcome);
    }

    private Recovery.Outcome recover() {
        return Recovery.of(cluster, (kind, broker) -> take(new Event(kind, broker, 0)));
    }

    /** Whether the leader acknowledges a new record. */
    private boolean isWritable() {
        int record = cluster.ledger.written;
        take(new Event(Kind.WRITE, cluster.ledger.partition.leader, 0));
        recover();
        return (cluster.ledger.acknowledged >> record & 1) == 1;
    }

    /** Three channels in ten are stalled in an episode. */
    private double rate(Kind kind, SplittableRandom random) {
        double usual = kind == Kind.CLOCK || kind == Kind.WRITE ? 0.4 : kind.group.equals("network") ? 0.1 : !kind.disturbs ? 1
            : kind.group.equals("basic") || clauses != null && kind == Kind.POWER_LOSS ? 0.05 : 0.02;
        return usual * StrictMath.pow(10, random.nextInt(10) < 3 ? -2 : -0.5 * random.nextDouble());
    }

    private Event draw(List<Event> sources, double[] rates, SplittableRandom random) {
        double sum = 0;
        Event drawn = null;
        int reserve = clauses == null ? 0 : 2;  // of records and epochs, for the recovery
        for (int at = 0; at < rates.length; at++) {
            Event source = sources.get(at);
            boolean isUsedUp = source.kind() == Kind.WRITE ? cluster.ledger.written >= MOST_RECORDS - reserve
                : source.kind().disturbs && source.kind() != Kind.CLOCK && cluster.ledger.partition.leaderEpoch >= LAST_DISTURBED_EPOCH - reserve;
            if (!isUsedUp && cluster.ways(source.kind(), source.broker()) > 0) {
                sum += rates[at];
                drawn = random.nextDouble(sum) < rates[at] ? source : drawn;
            }
        }
        return drawn.with(random.nextBoolean() ? 0 : random.nextInt(cluster.ways(drawn.kind(), drawn.broker())));
    }

    /** Avoids the cases that are left out by further events, so that a plain replay repeats the run. */
    private void take(Event event) {
        Kind kind = event.kind();
        Link link = cluster.brokers[event.broker()].link;
        deliverResponses(kind == Kind.FETCH_DISCONNECT ? link : null);
        if (cluster.ways(kind, event.broker()) == 0) {
            return;
        }
        boolean isSingle = leftOut.contains("multi-record-response");
        if (kind == Kind.FETCH_REQUEST && leftOut.contains("delayed-fetch-request")
                && link.request.data().currentLeaderEpoch.get() != cluster.brokers[event.broker()].partition.getLeaderEpoch()) {
            record(new Event(Kind.FETCH_DISCONNECT, event.broker(), 0));
        } else if ((kind == Kind.CRASH || kind == Kind.POWER_LOSS) && leftOut.contains("stale-checkpoint")) {
            record(new Event(Kind.CHECKPOINT, event.broker(), 0));
        } else if (kind == Kind.FETCH_WAKEUP && isSingle && link.request.leader().disk.end > link.request.data().fetchOffset + 1) {
            return;
        }
        boolean replacesDirectory = kind == Kind.RESTART && leftOut.contains("dropped-directory");
        record(kind == Kind.FETCH_REQUEST && isSingle ? event.with(1) : replacesDirectory ? event.with(0) : event);
    }

    private void deliverResponses(Link lost) {
        for (Broker broker : cluster.brokers) {
            if (leftOut.contains("delayed-fetch-response") && broker.link != lost) {
                record(new Event(Kind.FETCH_RESPONSE, broker.id, 0));
            }
        }
    }

    private void record(Event wanted) {
        if (clauses == null ? cluster.take(wanted) : clauses.take(wanted)) {
            Event event = cluster.run.get(cluster.run.size() - 1);
            steps.addObject().put("event", States.label(event.kind())).put("broker", event.broker()).put("value", event.value())
                .put("error", cluster.error.name()).set("state", changes());
        }
    }

    /** The fields of the state that differ from the last one, with null for each broker that does not. */
    private ObjectNode changes() {
        ObjectNode before = state;
        state = States.of(cluster);
        ObjectNode changes = JSON.createObjectNode();
        for (var field : state.properties()) {
            if (!field.getValue().equals(before.get(field.getKey()))) {
                changes.set(field.getKey(), field.getValue());
            }
        }
        if (changes.has("brokers")) {
            ArrayNode brokers = changes.putArray("brokers");
            for (int id = 0; id < Quorum.BROKERS; id++) {
                JsonNode broker = state.get("brokers").get(id);
                brokers.add(broker.equals(before.get("brokers").get(id)) ? null : broker);
            }
        }
        return changes;
    }

    private JsonNode finish() {
        deliverResponses(null);
        return response.set("violation", JSON.valueToTree(cluster.violation));
    }
}
