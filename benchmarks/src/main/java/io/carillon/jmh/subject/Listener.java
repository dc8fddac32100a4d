package io.carillon.jmh.subject;

import io.carillon.topic.Subscriber;

/** A subscriber that exists only in the trie. */
record Listener(String clientId) implements Subscriber {
    @Override
    public int deliveryLoop() {
        return 0;
    }

    @Override
    public boolean online() {
        return true;
    }
}
