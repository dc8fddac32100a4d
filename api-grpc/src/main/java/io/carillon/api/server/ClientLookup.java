package io.carillon.api.server;

import com.google.rpc.Code;
import io.carillon.api.Refused;
import io.carillon.api.between.DescribeClients;
import io.carillon.api.between.NodeAnswer;
import io.carillon.api.between.NodeQuestion;
import io.carillon.api.v1.Client;
import java.util.List;

/** What all nodes have said of some clients. */
record ClientLookup(NodeFanOut.Said said) {
    /**
     * Asks; waits while the shard of one of them goes from one leader to the next.
     *
     * @param subscriptions which of theirs; see {@link DescribeClients}
     */
    static ClientLookup of(NodeFanOut nodes, List<String> clientIds, String subscriptions) {
        return new ClientLookup(
                nodes.askWhile(
                        question(clientIds, subscriptions),
                        said -> new ClientLookup(said).lacksOnlyALeader()));
    }

    /**
     * Asks for the clients of a page, none of which may be left out without a word.
     *
     * @param shardsMissing whether the page says so already; then no leader is waited for
     * @throws Refused UNAVAILABLE if a shard has lost its leader since they were found
     */
    static ClientLookup forPage(
            NodeFanOut nodes, List<String> clientIds, String subscriptions, boolean shardsMissing)
            throws Refused {
        if (shardsMissing) {
            return new ClientLookup(nodes.ask(question(clientIds, subscriptions)));
        }
        ClientLookup lookup = of(nodes, clientIds, subscriptions);
        if (lookup.lacksOnlyALeader()) {
            throw new Refused(
                    Code.UNAVAILABLE, "a shard lost its leader during the request; try again");
        }
        return lookup;
    }

    /** Those of which anything is known. */
    List<Client> clients() {
        ClientJoin parts = new ClientJoin();
        for (NodeAnswer answer : said.answers().values()) {
            answer.getClientParts().getClientsList().forEach(parts::add);
        }
        return parts.all();
    }

    /** Whether the leader of each one's shard has answered. */
    boolean hasAllLeaders() {
        return NodeFanOut.coverAllShards(
                said.answers().values(), each -> each.getClientParts().getCoverage());
    }

    private boolean lacksOnlyALeader() {
        return said.refusals().isEmpty() && !hasAllLeaders();
    }

    private static NodeQuestion question(List<String> clientIds, String subscriptions) {
        return NodeQuestion.newBuilder()
                .setDescribeClients(
                        DescribeClients.newBuilder()
                                .addAllClientIds(clientIds)
                                .setSubscriptions(subscriptions))
                .build();
    }
}
