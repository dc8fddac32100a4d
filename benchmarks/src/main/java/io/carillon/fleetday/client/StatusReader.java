package io.carillon.fleetday.client;

import java.util.BitSet;
import java.util.List;

/** A new dashboard, which learns every device's status from the retained messages. */
final class StatusReader extends Session {
    static final String ID = "dashboard";

    private final BitSet seen = new BitSet();
    private int count;

    StatusReader(Network network, String password) {
        super(network, ID, password, false);
    }

    @Override
    List<String> filters() {
        return List.of("status/+");
    }

    @Override
    boolean isPersistent() {
        return false;
    }

    @Override
    void onMessage(String topic, String payload) {
        int index = Device.indexIn(topic);
        count += seen.get(index) ? 0 : 1;
        seen.set(index);
        if (!payload.equals("online")) {
            network.tally.violation("wrong retained status", topic + " is " + payload);
        }
    }

    int devicesSeen() {
        return count;
    }
}
