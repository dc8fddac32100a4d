package io.carillon.topic;

/** Which members of a shared subscription are considered, in the order of preference. */
enum Availability {
    READY,
    CONNECTED,
    NOT_FULL,
    ANY;

    boolean includes(Subscriber member) {
        return switch (this) {
            case READY -> member.online() && !member.stalled();
            case CONNECTED -> member.online();
            case NOT_FULL -> !member.full();
            case ANY -> true;
        };
    }
}
