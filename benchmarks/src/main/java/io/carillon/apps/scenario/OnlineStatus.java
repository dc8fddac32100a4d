package io.carillon.apps.scenario;

import static io.carillon.apps.client.Library.HIVEMQ;
import static io.carillon.apps.client.Library.PAHO;

import io.carillon.apps.client.Client;
import io.carillon.apps.client.Library;
import io.carillon.apps.client.Message;
import io.carillon.apps.run.Run;
import io.carillon.apps.run.Scenario;
import java.util.List;

/**
 * A retained "online" after each CONNACK, and a retained "offline" as the will, as in Tasmota and
 * Zigbee2MQTT.
 */
final class OnlineStatus {
    static final List<Scenario> ALL =
            List.of(
                    new Scenario(
                            "status-fleet",
                            "connected devices are online, also after they reconnect",
                            50,
                            1_000,
                            OnlineStatus::fleet),
                    new Scenario(
                            "status-crash",
                            "a device that crashes right after its birth message ends up offline",
                            5,
                            2_000,
                            OnlineStatus::crash),
                    new Scenario(
                            "status-takeover",
                            "a device that reboots and replaces its old connection ends up online",
                            20,
                            1_000,
                            OnlineStatus::takeover),
                    new Scenario(
                            "status-restart",
                            "a service publishes offline, disconnects, and is online again after its restart",
                            20,
                            1_000,
                            OnlineStatus::restart),
                    new Scenario(
                            "status-will-delay",
                            "a reconnect within the will delay publishes no will",
                            5,
                            1_000,
                            OnlineStatus::willDelay));

    private static final String TOPIC = "tele/plug/LWT";

    private OnlineStatus() {}

    private static void fleet(Run run) {
        Client dashboard =
                run.connect(
                        run.client(PAHO, "dashboard").persistent().subscribing("tele/+/LWT", 1));
        List<Client> devices =
                run.connect(
                        24,
                        i ->
                                run.client(Library.of(i), "plug" + i)
                                        .persistentIf(i >= 12)
                                        .will(
                                                Message.retained(
                                                        "tele/plug" + i + "/LWT", "offline", 1))
                                        .onConnect(
                                                self ->
                                                        self.send(
                                                                Message.retained(
                                                                        "tele/" + self + "/LWT",
                                                                        "online",
                                                                        1))));
        run.repeatBestEffort(
                round -> {
                    Client app =
                            run.connect(
                                    run.client(HIVEMQ, round.text("app"))
                                            .subscribing("tele/+/LWT", 0));
                    for (Client device : devices) {
                        run.expect.latest(app, "tele/" + device + "/LWT", "online");
                        run.expect.latest(dashboard, "tele/" + device + "/LWT", "online");
                    }
                });
    }

    private static void crash(Run run) {
        List<Client> dashboards = run.mixedQosObservers("tele/+/LWT", 1);
        run.repeatBestEffort(
                round -> {
                    Client device =
                            run.connect(
                                    run.client(Library.of(round.number()), "plug")
                                            .will(
                                                    Message.retained(
                                                            TOPIC, round.text("offline"), 1)));
                    run.expect.success(
                            device.publish(Message.retained(TOPIC, round.text("online"), 0)));
                    run.expect.success(device.crash());
                    expectChange(run, dashboards, round.text("online"), round.text("offline"));
                });
    }

    private static void takeover(Run run) {
        List<Client> dashboards = run.mixedQosObservers("tele/+/LWT", 1);
        run.repeatBestEffort(
                round -> {
                    run.connect(
                                    run.client(HIVEMQ, "plug")
                                            .will(
                                                    Message.retained(
                                                            TOPIC, round.text("offline"), 1)))
                            .abandon();
                    run.connect(
                            run.client(HIVEMQ, "plug")
                                    .onConnect(
                                            self ->
                                                    self.send(
                                                            Message.retained(
                                                                    TOPIC,
                                                                    round.text("online"),
                                                                    0))));
                    expectChange(run, dashboards, round.text("offline"), round.text("online"));
                });
    }

    private static void restart(Run run) {
        List<Client> dashboards = run.observers("tele/+/LWT", 1);
        run.repeatBestEffort(
                round -> {
                    Client stopping =
                            run.connect(
                                    run.client(HIVEMQ, "plug")
                                            .will(
                                                    Message.retained(
                                                            TOPIC, round.text("crashed"), 1)));
                    run.expect.success(
                            stopping.publish(Message.retained(TOPIC, round.text("offline"), 0)));
                    run.expect.success(stopping.disconnect());
                    run.connect(
                            run.client(HIVEMQ, "plug")
                                    .onConnect(
                                            self ->
                                                    self.send(
                                                            Message.retained(
                                                                    TOPIC,
                                                                    round.text("online"),
                                                                    0))));
                    expectStatus(run, dashboards, round.text("online"));
                });
    }

    private static void willDelay(Run run) {
        Client dashboard =
                run.connect(run.client(PAHO, "dashboard").persistent().subscribing(TOPIC, 1));
        run.repeat(
                round -> {
                    Client device =
                            run.connect(
                                    run.client(HIVEMQ, "plug")
                                            .persistent()
                                            .will(Message.retained(TOPIC, "offline", 1))
                                            .willDelay(300));
                    run.expect.success(
                            device.publish(Message.retained(TOPIC, round.text("online"), 1)));
                    run.expect.success(device.crash());
                    run.expect.latest(dashboard, TOPIC, round.text("online"));
                    run.expect.state(
                            !dashboard.inbox().contains("offline"),
                            "the will was published before its delay");
                });
    }

    /** Subscribers see both values in order, and a new subscriber sees the second. */
    private static void expectChange(Run run, List<Client> dashboards, String from, String to) {
        dashboards.forEach(dashboard -> run.expect.inOrder(dashboard.inbox(), List.of(from, to)));
        expectStatus(run, dashboards, to);
    }

    private static void expectStatus(Run run, List<Client> dashboards, String status) {
        run.expect.latest(
                run.connect(run.client(HIVEMQ, "app").subscribing(TOPIC, 0)), TOPIC, status);
        dashboards.forEach(dashboard -> run.expect.latest(dashboard, TOPIC, status));
    }
}
