package tidegauge;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;

/** Runs a Kafka node. Arguments: its properties file, then those of kafka-storage if it is to be formatted. */
public final class Node {
    private Node() { }

    public static void main(String[] arguments) {
        Thread watchdog = new Thread(Node::haltWithParent);
        watchdog.setDaemon(true);
        watchdog.start();
        if (arguments.length > 1) {
            kafka.tools.StorageTool.execute(Arrays.copyOfRange(arguments, 1, arguments.length), System.out);
        }
        kafka.Kafka.main(new String[] {arguments[0]});
    }

    /** Standard input closes when tidegauge ends, even by SIGKILL. */
    private static void haltWithParent() {
        try {
            System.in.transferTo(OutputStream.nullOutputStream());
        } catch (IOException closed) {
            // the same as the end of the input
        }
        Runtime.getRuntime().halt(0);
    }
}
