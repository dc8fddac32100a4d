package io.carillon.peers;

import io.carillon.mqtt.packet.Message;

/** Translates {@link Message#arrival} for the node that receives the message. */
@FunctionalInterface
public interface ReceiverClock {
    /** Sends no arrival times, as feature levels below 3 require. */
    ReceiverClock UNKNOWN = _ -> 0;

    /** Returns 0 if the receiver's clock is unknown. */
    int translate(int arrival);

    /** Returns 0 if no arrival time is to be sent. */
    default int arrivalOf(Message message) {
        return message.arrival() == 0 ? 0 : translate(message.arrival());
    }
}
