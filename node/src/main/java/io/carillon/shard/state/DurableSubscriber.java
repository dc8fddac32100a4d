package io.carillon.shard.state;

import io.carillon.session.DurableSession;
import io.carillon.topic.Subscriber;

/** A durable session, as the topic trie and the delivery loops see it. */
public final class DurableSubscriber implements Subscriber {
    private final int deliveryLoop;
    private final Client client;
    private final DurableSession session;
    private volatile boolean online;
    private boolean left;

    public DurableSubscriber(int deliveryLoop, Client client, DurableSession session) {
        this.deliveryLoop = deliveryLoop;
        this.client = client;
        this.session = session;
    }

    /** The client; to be touched on its shard's loop only. */
    public Client client() {
        return client;
    }

    /** The session; to be touched on its shard's loop only. */
    public DurableSession session() {
        return session;
    }

    public void online(boolean value) {
        online = value;
    }

    /** The leadership under which this session was here is over; on its shard's loop. */
    public void leave() {
        left = true;
    }

    /** True after {@link #leave}: a later leadership knows the session by another subscriber. */
    public boolean hasLeft() {
        return left;
    }

    @Override
    public int deliveryLoop() {
        return deliveryLoop;
    }

    @Override
    public String clientId() {
        return client.id;
    }

    @Override
    public boolean online() {
        return online;
    }
}
