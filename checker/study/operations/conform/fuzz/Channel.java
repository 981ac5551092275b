package tidegauge.fuzz;

import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.clients.ClientResponse;
import org.apache.kafka.common.message.AlterPartitionRequestData;
import org.apache.kafka.common.message.AlterPartitionResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AlterPartitionRequest;
import org.apache.kafka.common.requests.AlterPartitionResponse;
import org.apache.kafka.server.common.ControllerRequestCompletionHandler;
import org.apache.kafka.server.common.NodeToControllerChannelManager;
import tidegauge.Common;

/** A broker's AlterPartition connection. It imitates NodeToControllerRequestThread, which resends after a disconnect. */
final class Channel {
    /** A request, shared by all its copies. */
    static final class Proposal {
        final AlterPartitionRequestData request;
        final int partitionEpoch;
        final List<Integer> isr;
        /** The bug by which the leader stopped waiting for it within its partition epoch; null if it did not. */
        String abandonedBy;

        Proposal(AlterPartitionRequestData request) {
            this.request = request;
            var asked = request.topics().get(0).partitions().get(0);
            partitionEpoch = asked.partitionEpoch();
            isr = asked.newIsrWithEpochs().stream().map(member -> member.brokerId()).toList();
        }
    }

    final NodeToControllerChannelManager toController;
    /** Copies on closed connections, newest first. */
    final List<Proposal> late = new ArrayList<>();
    Proposal proposal;
    AlterPartitionResponseData response;
    /** In the controller's last response to this process, delivered or not; null if there was none. */
    Errors lastError;
    private final Broker own;
    private final Cluster cluster;
    private ControllerRequestCompletionHandler handler;
    /** The last request. After some errors, the change stays pending although it has been answered. */
    private Proposal latest;

    Channel(Broker own, Cluster cluster) {
        this.own = own;
        this.cluster = cluster;
        toController = Common.proxy(NodeToControllerChannelManager.class, (self, method, given) -> {
            proposal = new Proposal(((AlterPartitionRequest.Builder) given[0]).build((short) 3).data());
            latest = proposal;
            handler = (ControllerRequestCompletionHandler) given[1];
            return null;
        });
    }

    Errors arrive() {
        response = decide(proposal);
        lastError = error(response);
        return lastError;
    }

    Errors arriveLate(int which) {
        return error(decide(late.remove(which)));
    }

    private AlterPartitionResponseData decide(Proposal asked) {
        AlterPartitionResponseData decision = cluster.quorum.alter(asked.request);
        if (error(decision) == Errors.NONE || error(decision) == Errors.NEW_LEADER_ELECTED) {
            cluster.ledger.noteAccepted(asked);
        }
        return decision;
    }

    Errors respond() {
        AlterPartitionResponseData body = response;
        Proposal answered = proposal;
        response = null;
        proposal = null;
        long now = cluster.clock.milliseconds();
        handler.onComplete(new ClientResponse(null, null, "controller", now, now, false, null, null, new AlterPartitionResponse(body)));
        if (error(body) == Errors.INELIGIBLE_REPLICA) {
            noteIfAbandoned(answered, Ledger.OVERTAKEN_REQUEST);
        }
        return error(body);
    }

    void noteIfAbandoned(String bug) {
        noteIfAbandoned(latest, bug);
    }

    private void noteIfAbandoned(Proposal asked, String bug) {
        if (asked != null && asked.abandonedBy == null && own.leads()
                && own.partition.getPartitionEpoch() == asked.partitionEpoch && !own.partition.partitionState().isInflight()) {
            asked.abandonedBy = bug;
        }
    }

    void disconnect() {
        if (proposal != null && response == null) {
            Cluster.delay(late, proposal);
        }
        response = null;
    }

    void close() {
        disconnect();
        proposal = null;
        latest = null;
        lastError = null;
    }

    private static Errors error(AlterPartitionResponseData data) {
        return Errors.forCode(data.errorCode() != 0 ? data.errorCode() : data.topics().get(0).partitions().get(0).errorCode());
    }
}
