package tidegauge.fuzz;

import kafka.server.DefaultAlterPartitionManager;
import org.apache.kafka.common.utils.LogContext;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.server.common.NodeToControllerChannelManager;
import org.apache.kafka.timeline.SnapshotRegistry;
import tidegauge.Common;

/** Constructors that differ between releases, as of Kafka 4.3. */
public final class Release {
    private Release() { }

    public static SnapshotRegistry snapshotRegistry() {
        return new SnapshotRegistry(new LogContext());
    }

    public static DefaultAlterPartitionManager alterPartitionManager(NodeToControllerChannelManager channel, int broker, long epoch) {
        return new DefaultAlterPartitionManager(channel, new Common.Never(), Time.SYSTEM, broker, () -> epoch);
    }
}
