package io.carillon.net.publish;

import io.carillon.mqtt.packet.MessageProperties;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** The user property that marks messages forwarded by a Carillon bridge. */
public final class BridgeProperty {
    public static final String NAME = "carillon-bridge";

    private static final byte[] BYTES = NAME.getBytes(StandardCharsets.US_ASCII);

    private BridgeProperty() {}

    static boolean isIn(MessageProperties properties) {
        byte[] all = properties.encoded();
        for (int from = 0; from + BYTES.length <= all.length; from++) {
            if (Arrays.equals(all, from, from + BYTES.length, BYTES, 0, BYTES.length)) {
                return true;
            }
        }
        return false;
    }
}
