package org.apache.kafka.controller;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.message.AlterPartitionRequestData;
import org.apache.kafka.common.message.AlterPartitionResponseData;
import org.apache.kafka.common.message.BrokerHeartbeatRequestData;
import org.apache.kafka.common.message.BrokerRegistrationRequestData;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.metadata.BrokerRegistrationChangeRecord;
import org.apache.kafka.common.metadata.ClearElrRecord;
import org.apache.kafka.common.metadata.ConfigRecord;
import org.apache.kafka.common.metadata.FeatureLevelRecord;
import org.apache.kafka.common.metadata.PartitionChangeRecord;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.apache.kafka.common.metadata.RegisterBrokerRecord;
import org.apache.kafka.common.metadata.RemoveTopicRecord;
import org.apache.kafka.common.metadata.TopicRecord;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.metadata.BrokerHeartbeatReply;
import org.apache.kafka.metadata.KafkaConfigSchema;
import org.apache.kafka.metadata.PartitionRegistration;
import org.apache.kafka.server.common.ApiMessageAndVersion;
import org.apache.kafka.server.common.EligibleLeaderReplicasVersion;
import org.apache.kafka.server.common.MetadataVersion;
import org.apache.kafka.server.config.ConfigSynonym;
import org.apache.kafka.timeline.SnapshotRegistry;

/** The managers of a controller with one partition, wired as QuorumController wires them, without Raft or threads. */
public class Managers {
    public static final Uuid TOPIC = new Uuid(7, 7);
    static final long SESSION = 9_000_000_000L;

    final ClusterControlManager cluster;
    final ConfigurationControlManager configuration;
    final FeatureControlManager features;
    final ReplicationControlManager replication;
    /** Of the last record in the metadata log. */
    long offset = 100;

    Managers(SnapshotRegistry registry, Time clock, int minInsync, boolean electsUncleanly) {
        features = new FeatureControlManager.Builder()
            .setSnapshotRegistry(registry)
            .setQuorumFeatures(new QuorumFeatures(0, QuorumFeatures.defaultSupportedFeatureMap(false), List.of(0)))
            .build();
        ConfigDef settings = new ConfigDef()
            .define(TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG, ConfigDef.Type.INT, minInsync, ConfigDef.Importance.HIGH, "")
            .define(TopicConfig.UNCLEAN_LEADER_ELECTION_ENABLE_CONFIG, ConfigDef.Type.BOOLEAN, electsUncleanly, ConfigDef.Importance.HIGH, "");
        configuration = new ConfigurationControlManager.Builder()
            .setSnapshotRegistry(registry)
            .setFeatureControl(features)
            .setKafkaConfigSchema(new KafkaConfigSchema(Map.of(ConfigResource.Type.TOPIC, settings, ConfigResource.Type.BROKER, settings),
                Map.of(TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG, List.of(new ConfigSynonym(TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG)))))
            .build();
        cluster = new ClusterControlManager.Builder()
            .setClusterId("cluster")
            .setTime(clock)
            .setSnapshotRegistry(registry)
            .setSessionTimeoutNs(SESSION)
            .setFeatureControlManager(features)
            .setBrokerShutdownHandler(this::afterShutdown)
            .build();
        replication = new ReplicationControlManager.Builder()
            .setSnapshotRegistry(registry)
            .setConfigurationControl(configuration)
            .setClusterControl(cluster)
            .setFeatureControl(features)
            .build();
    }

    private void afterShutdown(int broker, boolean isClean, List<ApiMessageAndVersion> records) {
        replication.handleBrokerShutdown(broker, isClean, records);
    }

    /** The first records of a metadata log. */
    static List<ApiMessage> featureLevels(boolean hasElr) {
        List<ApiMessage> records = new ArrayList<>();
        records.add(new FeatureLevelRecord().setName(MetadataVersion.FEATURE_NAME).setFeatureLevel(MetadataVersion.latestProduction().featureLevel()));
        if (hasElr) {
            records.add(new FeatureLevelRecord().setName(EligibleLeaderReplicasVersion.FEATURE_NAME).setFeatureLevel((short) 1));
        }
        return records;
    }

    public final PartitionRegistration partition() {
        return replication.getPartition(TOPIC, 0);
    }

    public final boolean isFenced(int broker) {
        return cluster.registration(broker).fenced();
    }

    public final long epoch(int broker) {
        return cluster.registration(broker).epoch();
    }

    final ControllerResult<BrokerHeartbeatReply> heartbeat(int broker, BrokerHeartbeatRequestData request) {
        request.setBrokerId(broker).setBrokerEpoch(epoch(broker));
        return replication.processBrokerHeartbeat(request, cluster.registerBrokerRecordOffset(broker).getAsLong());
    }

    /** `previousEpoch` is what the broker found in its clean shutdown files, or -1. */
    final ControllerResult<?> registration(int broker, List<Uuid> directories, long previousEpoch) {
        BrokerRegistrationRequestData request = new BrokerRegistrationRequestData()
            .setClusterId("cluster")
            .setBrokerId(broker)
            .setIncarnationId(new Uuid(offset, broker))
            .setLogDirs(directories)
            .setPreviousBrokerEpoch(previousEpoch);
        QuorumFeatures.defaultSupportedFeatureMap(false).forEach((name, range) -> request.features().add(
            new BrokerRegistrationRequestData.Feature().setName(name).setMinSupportedVersion(range.min()).setMaxSupportedVersion(range.max())));
        return cluster.registerBroker(request, offset + 1, features.finalizedFeatures(Long.MAX_VALUE), true);
    }

    final ControllerResult<AlterPartitionResponseData> alteration(AlterPartitionRequestData request) {
        RequestHeaderData header = new RequestHeaderData().setRequestApiKey(ApiKeys.ALTER_PARTITION.id).setRequestApiVersion((short) 3);
        return replication.alterPartition(new ControllerRequestContext(header, KafkaPrincipal.ANONYMOUS, OptionalLong.empty()), request);
    }

    final ControllerResult<?> election(ElectionType type) {
        ElectLeadersRequestData request = new ElectLeadersRequestData().setElectionType(type.value);
        request.topicPartitions().add(new ElectLeadersRequestData.TopicPartitions().setTopic("t").setPartitions(List.of(0)));
        return replication.electLeaders(request);
    }

    final void replay(ApiMessage record) {
        offset++;
        if (record instanceof FeatureLevelRecord feature) {
            features.replay(feature);
        } else if (record instanceof RegisterBrokerRecord registration) {
            cluster.replay(registration, offset);
        } else if (record instanceof BrokerRegistrationChangeRecord change) {
            cluster.replay(change);
        } else if (record instanceof ConfigRecord setting) {
            configuration.replay(setting);
        } else if (record instanceof ClearElrRecord clearing) {
            replication.replay(clearing);
        } else if (record instanceof TopicRecord topic) {
            replication.replay(topic);
        } else if (record instanceof RemoveTopicRecord removal) {
            replication.replay(removal);
        } else if (record instanceof PartitionRecord partition) {
            replication.replay(partition);
        } else {
            replication.replay((PartitionChangeRecord) record);
        }
    }
}
