// A position's epoch is visible only in this package.
package org.apache.kafka.clients.consumer.internals;

import static tidegauge.Common.JSON;
import static tidegauge.Common.answerAll;
import static tidegauge.Common.thrown;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.ApiVersions;
import org.apache.kafka.clients.Metadata.LeaderAndEpoch;
import org.apache.kafka.clients.consumer.internals.SubscriptionState.FetchPosition;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData.EpochEndOffset;
import org.apache.kafka.common.utils.LogContext;

/** The Java consumer's SubscriptionState, without a network: when it validates a position, and with what result. */
public final class Consumers {
    private static final TopicPartition PARTITION = new TopicPartition("t", 0);

    public static void main(String[] arguments) throws IOException {
        answerAll(question -> {
            try {
                return answer(question);
            } catch (RuntimeException error) {
                return thrown(error);
            }
        });
    }

    private static JsonNode answer(JsonNode question) {
        SubscriptionState state = new SubscriptionState(new LogContext(), AutoOffsetResetStrategy.fromString(question.get("reset").asText()));
        state.assignFromUser(Set.of(PARTITION));
        FetchPosition position = new FetchPosition(question.get("offset").asLong(), epoch(question, "epoch"), leader(question, 0));
        String event = question.get("event").asText();
        if (event.startsWith("new_leader")) {
            state.seekValidated(PARTITION, position);
        } else {
            state.seekUnvalidated(PARTITION, position);
        }
        if (event.equals("new_leader_during_reset")) {
            state.requestOffsetReset(PARTITION, AutoOffsetResetStrategy.EARLIEST);
        }
        if (event.startsWith("new_leader") || event.equals("stale_response")) {
            state.maybeValidatePositionForCurrentLeader(new ApiVersions(), PARTITION, leader(question, 1));
        }
        boolean failed = false;
        if (event.endsWith("response")) {
            EpochEndOffset end = new EpochEndOffset().setLeaderEpoch(question.get("end_epoch").asInt()).setEndOffset(question.get("end_offset").asLong());
            failed = state.maybeCompleteValidation(PARTITION, position, end).isPresent();
        }
        if (state.isOffsetResetNeeded(PARTITION)) {
            return JSON.createObjectNode().put("phase", "resetting");
        }
        FetchPosition after = state.position(PARTITION);
        String phase = failed ? "failed" : state.awaitingValidation(PARTITION) ? "validating" : "fetching";
        return JSON.createObjectNode().put("phase", phase).put("offset", after.offset).put("epoch", after.offsetEpoch.orElse(-1));
    }

    private static LeaderAndEpoch leader(JsonNode question, int broker) {
        return new LeaderAndEpoch(Optional.of(new Node(broker, "", 0)), epoch(question, "leader_epoch"));
    }

    private static Optional<Integer> epoch(JsonNode question, String field) {
        return Optional.of(question.get(field).asInt()).filter(epoch -> epoch >= 0);
    }
}
