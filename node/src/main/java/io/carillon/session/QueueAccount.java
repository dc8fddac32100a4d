package io.carillon.session;

import io.carillon.mqtt.packet.Message;

/** Tracks the memory of the messages in clean sessions' queues. */
public interface QueueAccount {
    QueueAccount NONE = new QueueAccount() {};

    /** A message has entered a queue; {@code first} if that was empty. */
    default void added(Message message, boolean first) {}

    /** A message has left a queue; {@code last} if that is now empty. */
    default void removed(Message message, boolean last) {}
}
