package io.carillon.shard.api;

/** The state of a client whose CONNECT is not answered yet. */
public sealed interface Liveness {
    /** It waits for CONNACK. */
    record Waiting() implements Liveness {}

    /**
     * It sent all its packets, including DISCONNECT, and closed without waiting for CONNACK.
     *
     * @param ageMillis at most how long ago it connected
     * @param publishes whether there is a PUBLISH among the packets
     * @param qos2 whether one has QoS 2
     */
    record Finished(long ageMillis, boolean publishes, boolean qos2) implements Liveness {}

    /** It has given up. */
    record Gone() implements Liveness {}
}
