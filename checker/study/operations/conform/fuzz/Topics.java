package org.apache.kafka.controller;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignablePartition;
import org.apache.kafka.common.message.AlterPartitionRequestData;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.apache.kafka.common.metadata.RemoveTopicRecord;
import org.apache.kafka.common.metadata.TopicRecord;
import org.apache.kafka.metadata.PartitionRegistration;
import org.apache.kafka.metadata.Replicas;
import org.apache.kafka.server.common.ApiMessageAndVersion;
import tidegauge.Common;

/**
 * A walk of the controller alone, with a topic of two partitions that are resized, deleted and created again.
 * It must not throw, and a fenced replica must stay eligible if its partition's leader can no longer commit.
 */
public final class Topics {
    private static final int LENGTH = 64;
    private static final String NAME = "u";
    private static final List<Integer> BROKERS = List.of(0, 1, 2);

    private final Quorum quorum = new Quorum(true);
    private final List<String> events = new ArrayList<>();
    private Uuid topic;
    private int minIsr;

    public JsonNode walk(SplittableRandom random) {
        String violation = null;
        try {
            while (events.size() < LENGTH) {
                step(random.nextInt(10), random.nextInt(2), random.nextInt(BROKERS.size()));
            }
        } catch (RuntimeException thrown) {
            violation = thrown.toString();
        }
        return Common.JSON.createObjectNode().put("violation", violation).putPOJO("events", events);
    }

    private void step(int choice, int partition, int broker) {
        int size = broker + 1;
        if (topic == null && choice < 4) {
            create();
        } else if (choice == 0) {
            events.add("delete");
            quorum.append(List.of(new RemoveTopicRecord().setTopicId(topic)));
            topic = null;
        } else if (choice == 1) {
            events.add("min ISR " + size);
            minIsr = size;
            quorum.setMinIsr(new ConfigResource(ConfigResource.Type.TOPIC, NAME), size);
        } else if (choice == 2) {
            events.add("resize partition " + partition + " to " + size);
            List<ApiMessageAndVersion> records = new ArrayList<>();
            var target = new ReassignablePartition().setPartitionIndex(partition).setReplicas(BROKERS.subList(0, size));
            quorum.replication.alterPartitionReassignment(NAME, target, records, true);
            quorum.commit(ControllerResult.of(records, null));
        } else if (choice == 3) {
            catchUp(partition);
        } else if (quorum.isFenced(broker) && choice < 6) {
            events.add("unclean restart " + broker);
            quorum.register(broker, Quorum.firstDirectories(broker), false);
        } else if (quorum.isFenced(broker)) {
            events.add("unfence " + broker);
            quorum.heartbeat(broker, quorum.log.size(), false, List.of());
        } else if (choice < 6) {
            fence(broker);
        }
    }

    private void create() {
        List<Integer> isr = unfenced(BROKERS);
        if (!isr.isEmpty()) {
            events.add("create");
            topic = new Uuid(8, events.size());
            minIsr = Quorum.MIN_ISR;
            PartitionRecord first = new PartitionRecord().setTopicId(topic).setPartitionId(0).setReplicas(BROKERS).setIsr(isr).setLeader(isr.get(0))
                .setLeaderEpoch(0).setPartitionEpoch(0).setDirectories(BROKERS.stream().map(each -> Quorum.firstDirectories(each).get(0)).toList());
            quorum.append(List.of(new TopicRecord().setName(NAME).setTopicId(topic), first, first.duplicate().setPartitionId(1)));
        }
    }

    private void catchUp(int partition) {
        PartitionRegistration state = state(partition);
        if (state.hasLeader()) {
            events.add("expand the ISR of partition " + partition);
            var isr = unfenced(Replicas.toList(state.replicas)).stream()
                .map(each -> new AlterPartitionRequestData.BrokerState().setBrokerId(each).setBrokerEpoch(quorum.epoch(each))).toList();
            var change = new AlterPartitionRequestData.PartitionData().setPartitionIndex(partition).setLeaderEpoch(state.leaderEpoch)
                .setPartitionEpoch(state.partitionEpoch).setNewIsrWithEpochs(isr);
            quorum.alter(new AlterPartitionRequestData().setBrokerId(state.leader).setBrokerEpoch(quorum.epoch(state.leader))
                .setTopics(List.of(new AlterPartitionRequestData.TopicData().setTopicId(topic).setPartitions(List.of(change)))));
        }
    }

    private void fence(int broker) {
        events.add("fence " + broker);
        List<PartitionRegistration> before = topic == null ? List.of() : List.of(state(0), state(1));
        quorum.fence(broker);
        for (int partition = 0; partition < before.size(); partition++) {
            PartitionRegistration after = state(partition);
            boolean hasLeft = Replicas.contains(before.get(partition).isr, broker) && Replicas.contains(after.replicas, broker);
            if (hasLeft && after.isr.length < Math.min(minIsr, after.replicas.length) && !Replicas.contains(after.elr, broker)) {
                throw new IllegalStateException("partition " + partition + " is below min ISR, but its ELR lacks broker " + broker);
            }
        }
    }

    private List<Integer> unfenced(List<Integer> brokers) {
        return brokers.stream().filter(each -> !quorum.isFenced(each)).toList();
    }

    private PartitionRegistration state(int partition) {
        return quorum.replication.getPartition(topic, partition);
    }
}
