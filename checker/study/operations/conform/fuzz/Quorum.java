package org.apache.kafka.controller;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.FeatureUpdate.UpgradeType;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.StaleBrokerEpochException;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.AlterPartitionRequestData;
import org.apache.kafka.common.message.AlterPartitionResponseData;
import org.apache.kafka.common.message.AssignReplicasToDirsRequestData;
import org.apache.kafka.common.message.BrokerHeartbeatRequestData;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.apache.kafka.common.metadata.RegisterBrokerRecord;
import org.apache.kafka.common.metadata.TopicRecord;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.server.common.ApiMessageAndVersion;
import org.apache.kafka.server.common.EligibleLeaderReplicasVersion;
import tidegauge.fuzz.Clock;
import tidegauge.fuzz.Release;

/** The active controller, and the metadata log that it writes. It is in Kafka's package to reach the managers. */
public final class Quorum extends Managers {
    /** Three hold the partition at first. The fourth is for reassignments. */
    public static final int BROKERS = 4;
    public static final int MIN_ISR = 2;
    public static final ConfigResource TOPIC_CONFIG = new ConfigResource(ConfigResource.Type.TOPIC, "t");
    public static final ConfigResource CLUSTER_CONFIG = ConfigurationControlManager.DEFAULT_NODE;

    /** The records of one decision, and the offset of the last. */
    public record Entry(List<ApiMessage> records, long offset) { }

    public final List<Entry> log = new ArrayList<>();
    private final Clock clock;
    /** Each value that was set, by the index of its entry in the log. */
    private final TreeMap<Integer, Integer> minIsrs = new TreeMap<>();
    private int minIsr = MIN_ISR;

    public Quorum(boolean hasElr) {
        this(new Clock(), hasElr);
    }

    private Quorum(Clock clock, boolean hasElr) {
        super(Release.snapshotRegistry(), clock, MIN_ISR, false);
        this.clock = clock;
        List<ApiMessage> records = featureLevels(hasElr);
        for (int broker = 0; broker < BROKERS; broker++) {
            records.add(new RegisterBrokerRecord().setBrokerId(broker).setBrokerEpoch(broker + 1).setIncarnationId(new Uuid(1, broker))
                .setLogDirs(firstDirectories(broker)).setFenced(false));
        }
        List<Integer> replicas = List.of(0, 1, 2);
        records.add(new TopicRecord().setName("t").setTopicId(TOPIC));
        records.add(new PartitionRecord().setTopicId(TOPIC).setPartitionId(0).setReplicas(replicas).setIsr(replicas)
            .setDirectories(replicas.stream().map(broker -> firstDirectories(broker).get(0)).toList())
            .setLeader(0).setLeaderEpoch(0).setPartitionEpoch(0));
        append(records);
        cluster.activate();
    }

    /** A broker keeps the partition in the first of its directories. */
    public static List<Uuid> firstDirectories(int broker) {
        return List.of(new Uuid(1000, broker), new Uuid(1001, broker));
    }

    public int minIsr() {
        return minIsr;
    }

    /** Until then, the controller and the brokers each use their static min.insync.replicas. */
    public boolean isConfigured() {
        return !minIsrs.isEmpty();
    }

    public boolean hasElr() {
        return features.isElrFeatureEnabled();
    }

    /** The highest value set after the first `read` entries of the log, or 0. */
    public int highestMinIsrAfter(int read) {
        return minIsrs.tailMap(read).values().stream().reduce(0, Math::max);
    }

    public boolean isOnline(int broker, Uuid directory) {
        return cluster.registration(broker).directories().contains(directory);
    }

    /** What maybeFenceOneStaleBroker does once the session has expired. */
    public void fence(int broker) {
        List<ApiMessageAndVersion> records = new ArrayList<>();
        replication.handleBrokerFenced(broker, records);
        cluster.heartbeatManager().fence(broker);
        commit(ControllerResult.of(records, null));
    }

    /** `read` counts the entries of the log that the broker has applied. */
    public void heartbeat(int broker, int read, boolean wantsShutdown, List<Uuid> failed) {
        BrokerHeartbeatRequestData request = new BrokerHeartbeatRequestData()
            .setCurrentMetadataOffset(log.get(read - 1).offset).setWantShutDown(wantsShutdown).setOfflineLogDirs(failed);
        if (commit(heartbeat(broker, request)).inControlledShutdown()) {
            cluster.heartbeatManager().maybeUpdateControlledShutdownOffset(broker, offset);
        }
    }

    public void register(int broker, List<Uuid> directories, boolean wasClean) {
        clock.sleep(2 * SESSION / 1_000_000);
        commit(registration(broker, directories, wasClean ? epoch(broker) : -1));
    }

    public AlterPartitionResponseData alter(AlterPartitionRequestData request) {
        try {
            return commit(alteration(request.duplicate()));
        } catch (StaleBrokerEpochException refusal) {
            return new AlterPartitionResponseData().setErrorCode(Errors.STALE_BROKER_EPOCH.code());
        }
    }

    public void electPreferred() {
        commit(election(ElectionType.PREFERRED));
    }

    /** Null cancels. */
    public void reassign(List<Integer> replicas) {
        var partition = new AlterPartitionReassignmentsRequestData.ReassignablePartition().setReplicas(replicas);
        var topic = new AlterPartitionReassignmentsRequestData.ReassignableTopic().setName("t").setPartitions(List.of(partition));
        commit(replication.alterPartitionReassignments(new AlterPartitionReassignmentsRequestData().setTopics(List.of(topic))));
    }

    public void setMinIsr(ConfigResource of, int value) {
        var change = Map.of(TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG, Map.entry(AlterConfigOp.OpType.SET, Integer.toString(value)));
        configure(configuration.incrementalAlterConfigs(Map.of(of, change), false, false));
    }

    /** Enabling it also makes the controller's static min.insync.replicas the cluster's default, if there is none. */
    public void setElr(boolean isOn) {
        String name = EligibleLeaderReplicasVersion.FEATURE_NAME;
        UpgradeType type = isOn ? UpgradeType.UPGRADE : UpgradeType.SAFE_DOWNGRADE;
        configure(configuration.updateFeatures(Map.of(name, (short) (isOn ? 1 : 0)), Map.of(name, type), false, 0));
    }

    private void configure(ControllerResult<?> result) {
        commit(result);
        minIsr = replication.getTopicEffectiveMinIsr("t");
        minIsrs.put(log.size() - 1, minIsr);
    }

    public void assignDirectory(int broker, Uuid directory) {
        var topic = new AssignReplicasToDirsRequestData.TopicData().setTopicId(TOPIC)
            .setPartitions(List.of(new AssignReplicasToDirsRequestData.PartitionData()));
        commit(replication.handleAssignReplicasToDirs(new AssignReplicasToDirsRequestData().setBrokerId(broker).setBrokerEpoch(epoch(broker))
            .setDirectories(List.of(new AssignReplicasToDirsRequestData.DirectoryData().setId(directory).setTopics(List.of(topic))))));
    }

    <T> T commit(ControllerResult<T> result) {
        if (!result.records().isEmpty()) {
            append(result.records().stream().map(ApiMessageAndVersion::message).toList());
        }
        return result.response();
    }

    void append(List<ApiMessage> records) {
        records.forEach(this::replay);
        log.add(new Entry(records, offset));
    }
}
