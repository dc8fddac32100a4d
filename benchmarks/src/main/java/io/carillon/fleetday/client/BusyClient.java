package io.carillon.fleetday.client;

import java.util.List;

/** Publishes to itself through its stored queue, and measures how long it waits for each PUBACK. */
final class BusyClient extends Session {
    private int sent;
    private int acknowledged;
    private int received;

    BusyClient(Network network, String id, String password, boolean enrolled) {
        super(network, id, password, enrolled);
    }

    @Override
    List<String> filters() {
        return List.of("busy/" + id());
    }

    void publishNext() {
        if (isOnline() && acknowledged == sent) {
            String payload = network.payload(++sent, 0);
            publish(new Outbox.Message("busy/" + id(), payload, false, this::onAcknowledged));
        }
    }

    private void onAcknowledged(long waitMicros) {
        acknowledged++;
        if (waitMicros >= 0) {
            network.tally.busyWait(waitMicros);
        }
    }

    @Override
    void onMessage(String topic, String payload) {
        int number = network.numberOf(payload);
        if (number > received + 1) {
            network.tally.violation("message skipped", id() + ": " + number + " after " + received);
        }
        received = Math.max(received, number);
    }
}
