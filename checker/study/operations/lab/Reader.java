package tidegauge;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.StringDeserializer;

/**
 * Kafka's own consumer. Arguments: the topic, then settings as NAME=VALUE. It polls once for each line of input, and
 * prints "record OFFSET VALUE", "position OFFSET", "waiting" or "error CLASS".
 */
public final class Reader {
    private Reader() { }

    public static void main(String[] arguments) throws IOException {
        PrintStream out = System.out;
        System.setOut(System.err); // the log
        Properties settings = new Properties();
        for (String each : List.of(arguments).subList(1, arguments.length)) {
            settings.put(each.split("=")[0], each.split("=")[1]);
        }
        settings.put("max.poll.records", "1");
        TopicPartition partition = new TopicPartition(arguments[0], 0);
        var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        consumer.assign(List.of(partition));
        consumer.seek(partition, 0);
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in));
        while (in.readLine() != null) {
            out.println(poll(consumer, partition));
            out.flush();
        }
        Runtime.getRuntime().halt(0);
    }

    private static String poll(KafkaConsumer<String, String> consumer, TopicPartition partition) {
        try {
            for (ConsumerRecord<String, String> each : consumer.poll(Duration.ofMillis(200))) {
                return "record " + each.offset() + " " + each.value();
            }
            return "position " + consumer.position(partition, Duration.ZERO);
        } catch (TimeoutException validating) {
            return "waiting";
        } catch (KafkaException error) {
            return "error " + error.getClass().getSimpleName();
        }
    }
}
