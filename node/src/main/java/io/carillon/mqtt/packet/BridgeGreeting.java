package io.carillon.mqtt.packet;

/** A bridge sends this in CONNECT, and a remote Carillon identifies itself with it in CONNACK. */
public final class BridgeGreeting {
    public static final UserProperties PROPERTIES = UserProperties.of("carillon-bridge", "1");

    private BridgeGreeting() {}

    public static boolean isIn(UserProperties properties) {
        return properties.pairs().containsAll(PROPERTIES.pairs());
    }
}
