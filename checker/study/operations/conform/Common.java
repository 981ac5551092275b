package tidegauge;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ScheduledFuture;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.apache.kafka.metadata.PartitionRegistration;
import org.apache.kafka.server.util.Scheduler;

/** What the programs beside this file have in common; it is compiled with each of them. */
public final class Common {
    public static final ObjectMapper JSON = new ObjectMapper();
    public static final int NOBODY = -1;

    private Common() { }

    /** A line on standard input is a JSON array of questions, the line that it is answered with an array of answers. */
    public static void answerAll(UnaryOperator<JsonNode> answer) throws IOException {
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line; (line = in.readLine()) != null; ) {
            ArrayNode answers = JSON.createArrayNode();
            for (JsonNode question : JSON.readTree(line)) {
                answers.add(answer.apply(question));
            }
            System.out.println(answers);
        }
    }

    /** An exception from Kafka is an answer too. */
    public static JsonNode thrown(Exception error) {
        return JSON.createObjectNode().put("error", error.toString());
    }

    public static List<Integer> ints(JsonNode array) {
        List<Integer> numbers = new ArrayList<>();
        array.forEach(number -> numbers.add(number.asInt()));
        return numbers;
    }

    public static ArrayNode sorted(IntStream brokers) {
        ArrayNode node = JSON.createArrayNode();
        brokers.sorted().forEach(node::add);
        return node;
    }

    /** A partition that was in leader epoch 0 when something happened to it, under the question's rule of election. */
    public static ObjectNode state(JsonNode question, PartitionRegistration partition) {
        // Without the last known leader, Kafka keeps members of former ELRs in its place, which nothing reads.
        boolean hasLast = question.get("rule").asText().equals("last-known") && partition.lastKnownElr.length > 0;
        ObjectNode state = JSON.createObjectNode().put("leader", partition.leader);
        state.set("isr", sorted(IntStream.of(partition.isr)));
        state.set("elr", sorted(IntStream.of(partition.elr)));
        return state.put("last_leader", hasLast ? partition.lastKnownElr[0] : NOBODY).put("new_epoch", partition.leaderEpoch > 0);
    }

    @SuppressWarnings("unchecked")
    public static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return (T) Proxy.newProxyInstance(Common.class.getClassLoader(), new Class<?>[] {type}, handler);
    }

    /** A scheduler that never runs its tasks. */
    public static final class Never implements Scheduler {
        @Override public void startup() { }

        @Override public void shutdown() { }

        @Override public ScheduledFuture<?> schedule(String name, Runnable task, long delay, long period) {
            return null;
        }

        @Override public void resizeThreadPool(int size) { }
    }
}
