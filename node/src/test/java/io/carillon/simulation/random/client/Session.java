package io.carillon.simulation.random.client;

import io.carillon.simulation.random.history.Delivery;
import io.carillon.simulation.random.history.Inbox;
import io.carillon.simulation.random.history.RunContext;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The client's side of one session. */
public final class Session {
    public final Inbox inbox = new Inbox();
    public final Subscriptions subscriptions;
    public final List<Connection> connections = new ArrayList<>();

    final Outbox outbox;

    /** The identifiers of QoS 2 messages before their PUBREL. */
    final Set<Integer> unreleased = new HashSet<>();

    /** The latest message under each packet identifier. */
    final Map<Integer, Delivery> byPacketId = new HashMap<>();

    Session(RunContext run, Options options, List<Filter> filters) {
        subscriptions = new Subscriptions(run, filters);
        outbox = new Outbox(run, options);
    }

    public boolean isConnected() {
        return !connections.isEmpty() && connections.getLast().end == null;
    }
}
