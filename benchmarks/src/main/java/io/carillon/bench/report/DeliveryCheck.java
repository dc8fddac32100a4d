package io.carillon.bench.report;

/**
 * Counts lost, duplicate and reordered messages of one subscriber by their sequence numbers.
 * Publishers are indexed from 0 among those that it receives from. One thread.
 */
public sealed interface DeliveryCheck permits SubscriberDeliveryCheck, SharedDeliveryCheck {
    /** Takes the next message as it arrives. */
    void receive(int publisher, long number);

    /** How many publishers it hears. */
    int publishers();

    /** Of the first {@code sent} messages of a publisher, those that never came. */
    long lost(int publisher, long sent);

    /** Messages that had come before. */
    long doubled();

    /** Messages that came after one of the same publisher with a higher number. */
    long reordered();
}
