package io.carillon.topic;

/** Which members of a shared subscription are considered, in the order of preference. */
enum Availability {
    READY,
    CONNECTED,
    ANY;

    boolean includes(Subscriber member) {
        return this == ANY || (member.online() && (this == CONNECTED || !member.stalled()));
    }
}
