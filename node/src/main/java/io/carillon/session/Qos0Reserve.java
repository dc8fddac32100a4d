package io.carillon.session;

import io.carillon.mqtt.packet.Message;

/**
 * What QoS 0 may add to a congested connection until it drains. A backlog at QoS 1 or 2 keeps even
 * a fast client's buffer full, and the commands beside it would all be dropped.
 */
public final class Qos0Reserve {
    private static final int PACKET_BYTES = 16;

    private int bytes = 256 << 10;

    public boolean take(Message message, int inFlight) {
        int needed = PACKET_BYTES + message.bytes();
        if (inFlight == 0 || needed > bytes) {
            return false;
        }
        bytes -= needed;
        return true;
    }
}
