package tidegauge.fuzz;

import static tidegauge.Common.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.apache.kafka.controller.Topics;
import tidegauge.Common;

/**
 * Walks over Kafka's own inputs. The requests are:
 *
 * <ul>
 * <li>`start` begins a search with a `seed` and the event `groups`.
 * <li>`walk` takes its next walk. The response has counts and any violation, and the events if `with_events` is set
 *     or the walk failed. It also has them, and the `controller`'s last state, unless every replica caught up.
 * <li>`shrink` shortens `events` that end in a violation.
 * <li>`recover` takes `events` and a recovery, and responds as `walk` does.
 * <li>`replay` takes `events`, and reports the state at the start and after each.
 * <li>`record-walk` and `record` do so for a comparison with the model: see Recorder.
 * <li>`topic-walk` takes a walk of the controller alone: see Topics.
 * </ul>
 */
public final class Fuzz {
    private final Cluster cluster = new Cluster();
    private final List<String> groups = new ArrayList<>();
    private SplittableRandom random;
    private Corpus corpus;

    private Fuzz() throws IOException { }

    public static void main(String[] arguments) throws IOException {
        Common.answerAll(new Fuzz()::respond);
        System.exit(0);
    }

    private JsonNode respond(JsonNode request) {
        return switch (request.get("do").asText()) {
            case "start" -> start(request);
            case "walk" -> ending(nextWalk(), request);
            case "shrink" -> shrink(events(request));
            case "recover" -> ending(recover(events(request)), request);
            case "replay" -> replay(events(request));
            case "record-walk" -> new Recorder(cluster, request).walk(numbered(request));
            case "topic-walk" -> new Topics().walk(numbered(request));
            case "record" -> new Recorder(cluster, request).replay(events(request));
            default -> throw new IllegalArgumentException(request.toString());
        };
    }

    /** For a walk that depends only on its `seed` and `number`. */
    private static SplittableRandom numbered(JsonNode request) {
        return new SplittableRandom(new SplittableRandom(request.get("seed").asLong()).nextLong() + request.get("number").asLong()).split();
    }

    private JsonNode start(JsonNode request) {
        groups.clear();
        request.get("groups").forEach(group -> groups.add(group.asText()));
        random = new SplittableRandom(request.get("seed").asLong());
        corpus = new Corpus(groups);
        return JSON.createObjectNode();
    }

    /** A new walk uses about a third of the groups, so that rare sequences of one are not drowned by the others. */
    private Recovery.Outcome nextWalk() {
        Corpus.Entry rarest = corpus.beginWalk(random.nextInt(4) > 0);
        if (rarest != null) {
            return new Walk(cluster, corpus, rarest.groups, random).after(rarest.prefix);
        }
        List<String> used = groups.stream().filter(group -> random.nextInt(Math.min(3, groups.size())) == 0).toList();
        return new Walk(cluster, corpus, used, random).fromStart();
    }

    private JsonNode ending(Recovery.Outcome outcome, JsonNode request) {
        ObjectNode response = outcome(outcome).put("length", cluster.run.size())
            .put("acknowledged", Long.bitCount(cluster.ledger.acknowledged))
            .put("elections", cluster.ledger.leaders.stream().skip(1).filter(leader -> leader != Common.NOBODY).count());
        if (outcome != Recovery.Outcome.CAUGHT_UP) {
            response.set("controller", States.controller(cluster.quorum));
        }
        return cluster.violation != null || outcome != Recovery.Outcome.CAUGHT_UP || request.path("with_events").asBoolean() ? withEvents(response) : response;
    }

    private JsonNode shrink(List<Event> events) {
        cluster.replay(events);
        if (cluster.violation != null) {
            Shrinker.shrink(cluster);
        }
        return withEvents(outcome(null));
    }

    private Recovery.Outcome recover(List<Event> events) {
        cluster.replay(events);
        return Recovery.of(cluster);
    }

    /** An event that cannot happen, as after a fix, is skipped. The steps of the recovery follow those of the run. */
    private JsonNode replay(List<Event> events) {
        ObjectNode response = outcome(recover(events));
        List<Event> whole = List.copyOf(cluster.run);
        cluster.reset();
        response.set("initial", States.of(cluster));
        ArrayNode steps = response.putArray("steps");
        events.forEach(event -> step(event, steps));
        response.put("skipped", events.size() - steps.size());
        if (cluster.violation == null && !response.get("violation").isNull()) {
            whole.subList(steps.size(), whole.size()).forEach(event -> step(event, steps));
        }
        return response;
    }

    private void step(Event event, ArrayNode steps) {
        if (cluster.take(event)) {
            steps.add(json(cluster.run.get(cluster.run.size() - 1)).put("error", cluster.error.name()).<ObjectNode>set("state", States.of(cluster)));
        }
    }

    private ObjectNode outcome(Recovery.Outcome recovery) {
        ObjectNode response = JSON.createObjectNode();
        response.set("violation", JSON.valueToTree(cluster.violation));
        return response.put("recovery", cluster.violation == null && recovery != null ? States.label(recovery) : null);
    }

    private ObjectNode withEvents(ObjectNode response) {
        ArrayNode events = response.putArray("events");
        cluster.run.forEach(event -> events.add(json(event)));
        return response;
    }

    private static ObjectNode json(Event event) {
        return JSON.createObjectNode().put("event", States.label(event.kind())).put("broker", event.broker()).put("value", event.value());
    }

    private static List<Event> events(JsonNode request) {
        List<Event> events = new ArrayList<>();
        request.get("events").forEach(each -> events.add(new Event(Kind.of(each.get("event").asText()), each.get("broker").asInt(), each.get("value").asInt())));
        return events;
    }
}
