package io.carillon.mqtt.codec;

import io.carillon.mqtt.packet.MqttVersion;

/**
 * Reads the protocol name and level of CONNECT. Before 5.0, bridges such as Mosquitto's set bit
 * 0x80 of the level to request what 5.0 offers as subscription options. Source: MQTT 5.0, 3.1.2.
 */
final class ProtocolReader {
    private static final int BRIDGE = 0x80;

    private ProtocolReader() {}

    /** Reads the version and sets it on the body reader, even if the level is unsupported. */
    static MqttVersion read(BodyReader body) throws MalformedPacket {
        // [MQTT-3.1.2-1] [MQTT3-3.1.2-1]
        String name = body.string();
        if (!name.equals(MqttVersion.V5.protocolName())
                && !name.equals(MqttVersion.V3_1.protocolName())) {
            throw body.malformed(Malformation.UNKNOWN_PROTOCOL_NAME);
        }
        int level = body.u8();
        for (MqttVersion version : MqttVersion.values()) {
            boolean isBridge = !version.hasProperties() && level == (version.level() | BRIDGE);
            if ((isBridge || level == version.level()) && version.protocolName().equals(name)) {
                body.version(version);
                body.bridge(isBridge);
                return version;
            }
        }
        // [MQTT-3.1.2-2] [MQTT3-3.1.2-2]: respond in the version that the client most likely reads.
        boolean newer = (level & ~BRIDGE) > MqttVersion.V5.level();
        body.version(newer ? MqttVersion.V5 : MqttVersion.V3_1_1);
        throw body.malformed(Malformation.UNKNOWN_PROTOCOL_LEVEL, name + " " + level);
    }
}
