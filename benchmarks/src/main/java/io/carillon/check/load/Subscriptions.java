package io.carillon.check.load;

import io.carillon.check.history.Event;
import io.carillon.check.load.Plan.Wish;
import io.carillon.mqtt.packet.Suback;
import io.carillon.mqtt.packet.Subscribe;
import io.carillon.mqtt.packet.SubscriptionOptions;
import io.carillon.mqtt.packet.SubscriptionOptions.RetainHandling;
import io.carillon.mqtt.packet.Unsuback;
import io.carillon.mqtt.packet.Unsubscribe;
import io.carillon.mqtt.packet.UserProperties;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;

/** The subscriptions of one client: which the broker has granted, which are asked for. */
final class Subscriptions {
    /** Two identifiers above those of messages, in turn. */
    private static final int FIRST_ID = Book.MESSAGE_ID_MAX + 10;

    private final Plan plan;
    private final Stage stage;
    private final Set<Wish> granted = new HashSet<>();

    /** What the client does not want at the moment. */
    private final Set<Wish> unwanted = new HashSet<>();

    private final Map<Integer, Wish> asked = new HashMap<>();
    private int lastId = FIRST_ID;

    Subscriptions(Plan plan, Stage stage) {
        this.plan = plan;
        this.stage = stage;
    }

    /** True if all that the client wants has been granted, and nothing is on its way. */
    boolean granted() {
        return asked.isEmpty() && granted.size() + unwanted.size() == plan.wishes().size();
    }

    /** The client is let in: what the session does not have is asked for. */
    void begin(BrokerConnection connection, boolean resumed) {
        asked.clear();
        if (!resumed) {
            granted.clear();
        }
        for (Wish wish : plan.wishes()) {
            if (unwanted.contains(wish)) {
                // Its UNSUBACK may not have come.
                if (granted.contains(wish)) {
                    unsubscribe(connection, wish);
                }
            } else if (!granted.contains(wish)) {
                subscribe(connection, wish);
            }
        }
    }

    /** Takes one back, or makes one anew. */
    void change(BrokerConnection connection, RandomGenerator random) {
        if (!asked.isEmpty() || plan.wishes().isEmpty()) {
            return;
        }
        Wish wish = plan.wishes().get(random.nextInt(plan.wishes().size()));
        if (unwanted.remove(wish)) {
            subscribe(connection, wish);
        } else {
            unwanted.add(wish);
            unsubscribe(connection, wish);
        }
    }

    /** Makes all that it has taken back. */
    void want(BrokerConnection connection) {
        for (Wish wish : Set.copyOf(unwanted)) {
            unwanted.remove(wish);
            subscribe(connection, wish);
        }
    }

    private int ask(Wish wish) {
        int id = ++lastId > 65_535 ? FIRST_ID : lastId;
        lastId = id;
        asked.put(id, wish);
        return id;
    }

    private void subscribe(BrokerConnection connection, Wish wish) {
        int qos = wish.qos().level();
        stage.record(
                new Event.SubscribeSent(
                        stage.nanos(), plan.id(), connection.number(), wish.filter(), qos));
        // Retained messages are looked at by others; 3.1.1 gets them, and marks them.
        SubscriptionOptions options =
                new SubscriptionOptions(wish.qos(), false, false, RetainHandling.NEVER);
        connection.send(
                new Subscribe(
                        ask(wish),
                        List.of(new Subscribe.Request(wish.filter(), options)),
                        0,
                        UserProperties.NONE));
    }

    private void unsubscribe(BrokerConnection connection, Wish wish) {
        stage.record(
                new Event.UnsubscribeSent(
                        stage.nanos(), plan.id(), connection.number(), wish.filter()));
        connection.send(new Unsubscribe(ask(wish), List.of(wish.filter()), UserProperties.NONE));
    }

    void suback(BrokerConnection connection, Suback suback) {
        Wish wish = asked.remove(suback.packetId());
        if (wish == null) {
            return;
        }
        if (suback.reasons().getFirst().isError()) {
            connection.close(); // and it asks again
            return;
        }
        granted.add(wish);
        stage.record(
                new Event.Subscribed(
                        stage.nanos(),
                        plan.id(),
                        connection.number(),
                        wish.filter(),
                        suback.reasons().getFirst().value()));
    }

    void unsuback(BrokerConnection connection, Unsuback unsuback) {
        Wish wish = asked.remove(unsuback.packetId());
        if (wish != null) {
            granted.remove(wish);
            stage.record(
                    new Event.Unsubscribed(
                            stage.nanos(), plan.id(), connection.number(), wish.filter()));
        }
    }
}
