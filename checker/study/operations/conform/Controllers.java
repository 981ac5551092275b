package org.apache.kafka.controller;

import static tidegauge.Common.NOBODY;
import static tidegauge.Common.answerAll;
import static tidegauge.Common.ints;
import static tidegauge.Common.proxy;
import static tidegauge.Common.sorted;
import static tidegauge.Common.thrown;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.message.AlterPartitionRequestData;
import org.apache.kafka.common.message.BrokerHeartbeatRequestData;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.apache.kafka.common.metadata.RegisterBrokerRecord;
import org.apache.kafka.common.metadata.TopicRecord;
import org.apache.kafka.common.utils.LogContext;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.timeline.SnapshotRegistry;
import tidegauge.Common;

/**
 * Ring 3: the controller's ReplicationControlManager and ClusterControlManager, with three brokers that register, send
 * heartbeats or fall silent, and a clock that moves only on command.
 *
 * <p>A question has the controller's state, as one that takes over reads it from the metadata log, and what happens next.
 */
public final class Controllers extends Managers {
    private static final int BROKERS = 3;
    private static final int CURRENT = 5;
    private static final long FIRST_LIFE = 7;

    public static void main(String[] arguments) throws IOException {
        answerAll(Controllers::answer);
    }

    /** The partition after the event. What the controller refuses changes nothing. */
    private static JsonNode answer(JsonNode question) {
        Controllers controller = new Controllers(question, new AtomicLong(1));
        try {
            controller.happens(question.get("event").asText(), ints(question.get("brokers")));
        } catch (ApiException refusal) {
            return controller.state(question);
        } catch (RuntimeException error) {
            return thrown(error);
        }
        return controller.state(question);
    }

    private final AtomicLong now;

    private Controllers(JsonNode question, AtomicLong now) {
        super(new SnapshotRegistry(new LogContext()), clock(now), question.get("min_insync").asInt(), question.get("rule").asText().equals("unclean"));
        this.now = now;
        String rule = question.get("rule").asText();
        featureLevels(!rule.equals("clean") && !rule.equals("unclean")).forEach(this::replay);
        replayState(question);
        cluster.activate();
    }

    private void replayState(JsonNode question) {
        List<Integer> fenced = ints(question.get("fenced"));
        for (int broker = 0; broker < BROKERS; broker++) {
            replay(new RegisterBrokerRecord()
                .setBrokerId(broker)
                .setBrokerEpoch(FIRST_LIFE)
                .setIncarnationId(new Uuid(1, broker))
                .setLogDirs(List.of(directory(broker)))
                .setFenced(fenced.contains(broker)));
        }
        int last = question.get("last_leader").asInt();
        replay(new TopicRecord().setName("t").setTopicId(TOPIC));
        replay(new PartitionRecord()
            .setPartitionId(0)
            .setTopicId(TOPIC)
            .setReplicas(IntStream.range(0, BROKERS).boxed().toList())
            .setDirectories(IntStream.range(0, BROKERS).mapToObj(Controllers::directory).toList())
            .setIsr(ints(question.get("isr")))
            .setEligibleLeaderReplicas(ints(question.get("elr")))
            .setLastKnownElr(last == NOBODY ? List.of() : List.of(last))
            .setLeader(question.get("leader").asInt())
            .setLeaderEpoch(0)
            .setPartitionEpoch(CURRENT));
    }

    private static Uuid directory(int broker) {
        return new Uuid(1000, broker);
    }

    // Events

    private void happens(String event, List<Integer> brokers) {
        switch (event) {
            case "fence" -> {
                fallSilent(brokers);
                while (replayed(replication.maybeFenceOneStaleBroker())) { }
            }
            case "unfence" -> heartbeat(brokers.get(0));
            case "register" -> register(brokers.get(0), NOBODY);
            case "register-cleanly" -> register(brokers.get(0), FIRST_LIFE);
            case "alter" -> alter(brokers, CURRENT, FIRST_LIFE);
            case "alter-outdated" -> alter(brokers, CURRENT - 1, FIRST_LIFE);
            case "alter-with-earlier-life" -> alter(brokers, CURRENT, FIRST_LIFE - 1);
            case "alter-without-lives" -> alter(brokers, CURRENT, NOBODY);
            case "prefer" -> replayed(election(ElectionType.PREFERRED));
            case "elect-by-hand" -> replayed(election(ElectionType.UNCLEAN));
            default -> throw new IllegalArgumentException(event);
        }
    }

    /** The sessions of these brokers run out; all others have sent heartbeats. */
    private void fallSilent(List<Integer> brokers) {
        now.addAndGet(2 * SESSION);
        for (int broker = 0; broker < BROKERS; broker++) {
            if (!brokers.contains(broker) && !cluster.registration(broker).fenced()) {
                cluster.trackBrokerHeartbeat(broker, cluster.registration(broker).epoch());
            }
        }
    }

    /** The broker has read the metadata log as far as it has to. */
    private void heartbeat(int broker) {
        replayed(heartbeat(broker, new BrokerHeartbeatRequestData().setCurrentMetadataOffset(offset)));
    }

    /** A broker registers again; after a clean shutdown it knows its previous broker epoch. */
    private void register(int broker, long epochBefore) {
        replayed(registration(broker, List.of(directory(broker)), epochBefore));
    }

    /** The leader asks for an ISR, and says with which broker epoch it has seen the others fetch. */
    private void alter(List<Integer> isr, int partitionEpoch, long life) {
        int leader = partition().leader;
        List<AlterPartitionRequestData.BrokerState> members = isr.stream()
            .map(broker -> new AlterPartitionRequestData.BrokerState().setBrokerId(broker)
                .setBrokerEpoch(broker == leader ? FIRST_LIFE : life))
            .toList();
        AlterPartitionRequestData.PartitionData asked = new AlterPartitionRequestData.PartitionData()
            .setPartitionIndex(0)
            .setLeaderEpoch(0)
            .setPartitionEpoch(partitionEpoch)
            .setNewIsrWithEpochs(members);
        AlterPartitionRequestData request = new AlterPartitionRequestData()
            .setBrokerId(leader)
            .setBrokerEpoch(cluster.registration(leader).epoch())
            .setTopics(List.of(new AlterPartitionRequestData.TopicData().setTopicId(TOPIC).setPartitions(List.of(asked))));
        replayed(alteration(request));
    }

    // The metadata log

    /** Whether there was anything to be written. */
    private boolean replayed(ControllerResult<?> result) {
        result.records().forEach(record -> replay(record.message()));
        return !result.records().isEmpty();
    }

    private JsonNode state(JsonNode question) {
        ObjectNode state = Common.state(question, partition());
        state.set("fenced", sorted(IntStream.range(0, BROKERS).filter(broker -> cluster.registration(broker).fenced())));
        return state;
    }

    private static Time clock(AtomicLong now) {
        return proxy(Time.class, (self, method, given) -> switch (method.getName()) {
            case "nanoseconds" -> now.get();
            case "milliseconds", "hiResClockMs" -> now.get() / 1_000_000;
            default -> InvocationHandler.invokeDefault(self, method, given);
        });
    }
}
