package io.carillon.api;

import io.carillon.api.between.NodeAnswer;
import io.carillon.api.between.NodeQuestion;
import java.util.List;

/**
 * The port through which the admin API reaches a broker: the nodes, and an answer of each. Who
 * gives the answers of the whole cluster asks all nodes and puts the parts together. Calls block;
 * they are made on virtual threads.
 */
public interface BrokerControl {
    /** The name of this node. */
    String self();

    /** The nodes that the cluster counts now, by name, this one among them; in reach or not. */
    List<String> nodes();

    /**
     * Asks a node, perhaps this one.
     *
     * @param timeoutMillis how long to wait; the node may act on the question after that
     * @return never a {@link io.carillon.api.between.Refusal}
     * @throws Refused if the node refuses, is not in reach (UNAVAILABLE), or does not answer in
     *     time (DEADLINE_EXCEEDED)
     */
    NodeAnswer ask(String node, NodeQuestion question, long timeoutMillis) throws Refused;

    /**
     * Subscribes at this node, to what is published at any. Returns once all nodes know of it.
     *
     * @param filter a topic filter, of no shared subscription
     * @throws Refused if it is none
     */
    MessageFeed subscribe(String filter) throws Refused;
}
