import java.util.Map;
import java.util.Properties;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.server.config.AbstractKafkaConfig;

/** Prints a line for each file: the values that Kafka takes for the comma-separated settings, or "rejected". */
public class LoadProperties {
    public static void main(String[] arguments) throws Exception {
        for (int index = 1; index < arguments.length; index++) {
            try {
                System.out.println(values(Utils.loadProps(arguments[index]), arguments[0].split(",")));
            } catch (RuntimeException rejected) {
                System.out.println("rejected");
            }
        }
    }

    private static String values(Properties file, String[] names) {
        StringBuilder line = new StringBuilder();
        for (String name : names) {
            ConfigDef all = name.equals("acks") ? ProducerConfig.configDef() : AbstractKafkaConfig.CONFIG_DEF;
            Map<String, Object> parsed = new ConfigDef().define(all.configKeys().get(name)).parse(file);
            line.append(parsed.get(name)).append(' ');
        }
        return line.toString().trim();
    }
}
