package io.carillon.bench.report;

import java.util.Arrays;

/** Checks the deliveries to a subscriber that must get every message of its publishers. */
public final class SubscriberDeliveryCheck implements DeliveryCheck {
    private final SequenceTracker[] numberings;

    public SubscriberDeliveryCheck(int publishers) {
        numberings = new SequenceTracker[publishers];
        Arrays.setAll(numberings, _ -> new SequenceTracker());
    }

    @Override
    public void receive(int publisher, long number) {
        numberings[publisher].receive(number);
    }

    @Override
    public int publishers() {
        return numberings.length;
    }

    @Override
    public long lost(int publisher, long sent) {
        return numberings[publisher].lost(sent);
    }

    @Override
    public long doubled() {
        return Arrays.stream(numberings).mapToLong(SequenceTracker::doubled).sum();
    }

    @Override
    public long reordered() {
        return Arrays.stream(numberings).mapToLong(SequenceTracker::reordered).sum();
    }
}
