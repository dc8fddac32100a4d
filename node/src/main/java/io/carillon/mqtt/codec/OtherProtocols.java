package io.carillon.mqtt.codec;

/** Recognizes a client on the wrong listener by its first two bytes, which begin no CONNECT. */
final class OtherProtocols {
    private static final int TLS_HANDSHAKE = 0x16;
    private static final int TLS_MAJOR_VERSION = 3;

    private OtherProtocols() {}

    static void reject(int first, int second) throws MalformedPacket {
        if (first == TLS_HANDSHAKE && second == TLS_MAJOR_VERSION) {
            throw found("TLS needs a listener of type mqtts");
        } else if (first == 'G' && second == 'E') {
            throw found("an HTTP request; WebSocket needs a listener of type ws or wss");
        } else if ((first == 'P' && second == 'R') || (first == '\r' && second == '\n')) {
            throw found("a PROXY header needs the listener's proxy.networks");
        }
    }

    private static MalformedPacket found(String advice) {
        return new MalformedPacket(Malformation.OTHER_PROTOCOL, null, advice);
    }
}
