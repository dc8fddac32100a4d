package io.carillon.config.listener;

/** The protocol of a listener. */
public enum ListenerType {
    /** MQTT over TCP. */
    MQTT(false, false),
    /** MQTT over TLS. */
    MQTTS(true, false),
    /** MQTT over WebSocket. */
    WS(false, true),
    /** MQTT over WebSocket over TLS. */
    WSS(true, true),
    /** MQTT-SN over UDP. */
    MQTTSN(false, false),
    /** MQTT-SN over DTLS over UDP. */
    MQTTSNS(true, false);

    private final boolean tls;
    private final boolean webSocket;

    ListenerType(boolean tls, boolean webSocket) {
        this.tls = tls;
        this.webSocket = webSocket;
    }

    public boolean isTls() {
        return tls;
    }

    public boolean isWebSocket() {
        return webSocket;
    }

    /** True if clients use UDP. */
    public boolean isDatagram() {
        return this == MQTTSN || this == MQTTSNS;
    }
}
