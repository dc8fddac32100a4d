package io.carillon.shard.replay;

import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.Subscription;
import io.carillon.mqtt.packet.Topic;
import io.carillon.record.StreamCursor;
import io.carillon.shard.api.Provenance;
import io.carillon.shard.api.ReplayRights;
import io.carillon.stream.StreamEntry;
import java.util.concurrent.CompletableFuture;

/** A connected session, as its stream readers use it. On the session's loop. */
public interface ReaderSession {
    String clientId();

    long nowMillis();

    /** Runs a task on the session's loop, never inline. Any thread. */
    void post(Runnable task);

    void schedule(long millis, Runnable task);

    CompletableFuture<ReplayRights> rights();

    /** Whether a message of this size would be accepted without dropping or overtaking another. */
    boolean hasRoom(int bytes);

    /** Whether even an empty queue is too small. */
    boolean exceedsQueue(Message message, QoS qos);

    int packetBytesMax();

    /** The QoS to which a QoS 0 message is raised, unless the subscription's is lower. */
    QoS raisedQos();

    Assignment assignment();

    Provenance provenance();

    void tooLarge(Message message, QoS qos);

    void deliver(
            StreamEntry entry, Message message, QoS qos, boolean retain, Subscription subscription);

    /** Follows each {@link #deliver} at once, so that both can be committed together. */
    void moved(Subscription subscription, StreamCursor cursor);

    void denied(Topic topic, QoS qos);

    void overtaken(Subscription subscription);
}
