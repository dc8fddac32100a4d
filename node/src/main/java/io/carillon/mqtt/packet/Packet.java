package io.carillon.mqtt.packet;

/**
 * A decoded and validated MQTT control packet. Immutable.
 *
 * <p>The interface is sealed, so every dispatch is an exhaustive {@code switch}. Source: MQTT 5.0,
 * section 3.
 */
public sealed interface Packet
        permits Connect,
                Connack,
                Publish,
                Puback,
                Pubrec,
                Pubrel,
                Pubcomp,
                Subscribe,
                Suback,
                Unsubscribe,
                Unsuback,
                Pingreq,
                Pingresp,
                Disconnect,
                Auth {

    /** The packet's name in logs and reason strings, independent of the class name. */
    default String name() {
        return switch (this) {
            case Connect _ -> "Connect";
            case Connack _ -> "Connack";
            case Publish _ -> "Publish";
            case Puback _ -> "Puback";
            case Pubrec _ -> "Pubrec";
            case Pubrel _ -> "Pubrel";
            case Pubcomp _ -> "Pubcomp";
            case Subscribe _ -> "Subscribe";
            case Suback _ -> "Suback";
            case Unsubscribe _ -> "Unsubscribe";
            case Unsuback _ -> "Unsuback";
            case Pingreq _ -> "Pingreq";
            case Pingresp _ -> "Pingresp";
            case Disconnect _ -> "Disconnect";
            case Auth _ -> "Auth";
        };
    }
}
