package io.carillon.admin.client;

import com.google.rpc.Code;
import io.carillon.admin.reply.LedShards;
import io.carillon.api.Refused;
import io.carillon.api.between.ClientIds;
import io.carillon.api.between.ClientParts;
import io.carillon.api.between.DescribeClients;
import io.carillon.api.between.FindClients;
import io.carillon.api.between.FindLargestQueues;
import io.carillon.api.v1.ClientLimits;
import io.carillon.api.v1.DeleteSessionRequest;
import io.carillon.api.v1.DeleteSessionResponse;
import io.carillon.api.v1.DisconnectClientRequest;
import io.carillon.api.v1.DisconnectClientResponse;
import io.carillon.api.v1.GiveSessionRequest;
import io.carillon.api.v1.ListQueueRequest;
import io.carillon.api.v1.ListQueueResponse;
import io.carillon.api.v1.PurgeQueueRequest;
import io.carillon.api.v1.PurgeQueueResponse;
import io.carillon.net.ConnectionAdmin;
import io.carillon.shard.SessionAdmin;
import io.carillon.topic.SubscriptionIndex;

/**
 * Answers for the clients of this node: those that are connected to it, and those whose durable
 * sessions it leads. Calls block; on virtual threads.
 */
public final class ClientAnswers {
    private final String node;
    private final ConnectionAdmin connections;
    private final ClientSearch search;
    private final ClientDescriber portraits;
    private final Queues queues;
    private final LargestQueues largest;
    private final ClientLimits limits;

    /**
     * Answers for a node.
     *
     * @param node its name
     */
    public ClientAnswers(
            String node,
            ConnectionAdmin connections,
            SessionAdmin sessions,
            SubscriptionIndex directory,
            ClientLimits limits) {
        this.limits = limits;
        this.node = node;
        this.connections = connections;
        LedShards led = new LedShards(sessions);
        this.search = new ClientSearch(node, connections, sessions, led, directory);
        this.portraits = new ClientDescriber(node, connections, sessions);
        this.queues = new Queues(sessions);
        this.largest = new LargestQueues(sessions);
    }

    public ClientLimits limits() {
        return limits;
    }

    public ClientIds find(FindClients question) throws Refused {
        return search.find(question.getConditions());
    }

    public ClientParts describe(DescribeClients question) throws Refused {
        return portraits.describe(question.getClientIdsList(), question.getSubscriptions());
    }

    public io.carillon.api.between.LargestQueues find(FindLargestQueues question) throws Refused {
        return largest.find(question);
    }

    public DisconnectClientResponse disconnect(DisconnectClientRequest request) throws Refused {
        if (!connections.disconnect(request.getClientId(), request.getReason())) {
            throw new Refused(
                    Code.FAILED_PRECONDITION,
                    "client " + request.getClientId() + " is not connected");
        }
        return DisconnectClientResponse.newBuilder().setNode(node).build();
    }

    public DeleteSessionResponse delete(DeleteSessionRequest request) throws Refused {
        return queues.delete(request.getClientId());
    }

    public void give(GiveSessionRequest request) throws Refused {
        queues.give(request.getClientId(), request.getUserName());
    }

    public ListQueueResponse list(ListQueueRequest request) throws Refused {
        return queues.list(request);
    }

    public PurgeQueueResponse purge(PurgeQueueRequest request) throws Refused {
        return queues.purge(request.getClientId());
    }
}
