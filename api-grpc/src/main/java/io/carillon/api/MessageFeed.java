package io.carillon.api;

import io.carillon.api.v1.SubscribeEvent;
import org.jspecify.annotations.Nullable;

/** Messages that come for a subscription of an operator. For one thread; any may close it. */
public interface MessageFeed extends AutoCloseable {
    /** The next message; blocks until there is one. Tells how many were dropped before it. */
    SubscribeEvent next() throws InterruptedException;

    /** Like {@link #next}, but null after the timeout. */
    @Nullable SubscribeEvent poll(long timeoutNanos) throws InterruptedException;

    /** Ends the subscription. */
    @Override
    void close();
}
