package io.carillon.simulation.random.client;

import io.carillon.mqtt.packet.QoS;

/** A subscription that a client may make. */
public final class Filter {
    public final String text;

    /** Without the prefix of a shared group or a stream. */
    public final String topics;

    public final QoS qos;
    boolean wanted = true;

    Filter(String text, QoS qos) {
        this.text = text;
        this.topics = text.replaceFirst("^(\\$(share|stream)/[^/]+/)+", "");
        this.qos = qos;
    }
}
