package io.carillon.apps.scenario;

import static io.carillon.apps.client.Library.HIVEMQ;
import static io.carillon.apps.client.Library.PAHO;

import io.carillon.apps.client.Client;
import io.carillon.apps.client.Message;
import io.carillon.apps.run.Run;
import io.carillon.apps.run.Scenario;
import java.util.List;

/** Battery-powered sensors, and firmware updates. */
final class Devices {
    static final List<Scenario> ALL =
            List.of(
                    new Scenario(
                            "device-sleep",
                            "sensors connect, publish at QoS 0 and disconnect at once",
                            100,
                            1_000,
                            Devices::sleep),
                    new Scenario(
                            "device-mailbox",
                            "a device wakes up, and gets the commands that were sent while it slept",
                            20,
                            1_000,
                            Devices::mailbox),
                    new Scenario(
                            "device-firmware",
                            "2 MiB of firmware arrives in 32 KiB chunks, beside a command",
                            50,
                            1_000,
                            Devices::firmware));

    private static final int CHUNK_BYTES = 32 << 10;

    private Devices() {}

    private static void sleep(Run run) {
        List<Client> backends = run.observers("sensors/#", 1);
        run.repeatBestEffort(
                round -> {
                    List<Client> sensors =
                            run.connect(
                                    5, i -> run.client(HIVEMQ, "sensor" + i).persistentIf(i == 0));
                    for (Client sensor : sensors) {
                        List<String> readings = round.texts(sensor.toString(), 2);
                        sensor.send(
                                Message.of(
                                        "sensors/" + sensor + "/temperature",
                                        readings.getFirst(),
                                        0));
                        run.expect.success(
                                sensor.publish(
                                                Message.retained(
                                                        "sensors/" + sensor + "/battery",
                                                        readings.getLast(),
                                                        0))
                                        .thenCompose(_ -> sensor.disconnect()));
                    }
                    Client app =
                            run.connect(
                                    run.client(HIVEMQ, "app").subscribing("sensors/+/battery", 0));
                    for (Client sensor : sensors) {
                        List<String> readings = round.texts(sensor.toString(), 2);
                        backends.forEach(
                                backend -> run.expect.onceInOrder(backend.inbox(), readings));
                        run.expect.latest(
                                app, "sensors/" + sensor + "/battery", readings.getLast());
                    }
                });
    }

    private static void mailbox(Run run) {
        String topic = "devices/" + run.namespace().clientId("valve") + "/commands";
        run.expect.success(
                run.connect(run.client(HIVEMQ, "valve").persistent().subscribing(topic, 1))
                        .disconnect());
        Client backend = run.connect(run.client(HIVEMQ, "backend").persistent());
        run.repeat(
                round -> {
                    List<String> commands = round.texts("command", 5);
                    commands.stream()
                            .map(text -> backend.publish(Message.of(topic, text, 1)))
                            .toList()
                            .forEach(run.expect::success);
                    run.timed(
                            () ->
                                    run.expect.onceInOrder(
                                            run.connect(run.client(HIVEMQ, "valve").persistent())
                                                    .inbox(),
                                            commands));
                });
    }

    private static void firmware(Run run) {
        Client device =
                run.connect(
                        run.client(PAHO, "device")
                                .persistent()
                                .subscribing("firmware/+", 1)
                                .subscribing("command", 1));
        Client server = run.connect(run.client(HIVEMQ, "server").persistent());
        Client operator = run.connect(run.client(HIVEMQ, "operator").persistent());
        run.repeat(
                round -> {
                    List<String> chunks = round.texts("chunk", 64);
                    for (int i = 0; i < chunks.size(); i++) {
                        server.send(
                                Message.of("firmware/" + i, chunks.get(i), 1)
                                        .paddedTo(CHUNK_BYTES));
                    }
                    run.expect.received(device, chunks.getFirst());
                    run.timed(
                            () -> {
                                operator.send(Message.of("command", round.text("command"), 1));
                                run.expect.received(device, round.text("command"));
                            });
                    run.expect.onceInOrder(device.inbox(), chunks);
                    run.expect.state(
                            chunks.stream()
                                    .allMatch(
                                            chunk ->
                                                    device.inbox().arrival(chunk).message().size()
                                                            == CHUNK_BYTES),
                            "a chunk is truncated");
                });
    }
}
