package io.carillon.apps.scenario;

import static io.carillon.apps.client.Library.HIVEMQ;
import static io.carillon.apps.client.Library.PAHO;

import io.carillon.apps.client.Client;
import io.carillon.apps.client.Inbox;
import io.carillon.apps.client.Library;
import io.carillon.apps.client.Message;
import io.carillon.apps.run.Run;
import io.carillon.apps.run.Scenario;
import io.carillon.apps.run.Violation;
import io.carillon.testing.Commands;
import io.carillon.testing.HarnessException;
import io.carillon.testing.InstalledProgram;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** Request and response. A request's payload names the topic for its response. */
final class Requests {
    static final List<Scenario> ALL =
            List.of(
                    new Scenario(
                            "request-response",
                            "one request at a time between persistent sessions",
                            20,
                            500,
                            Requests::sequential),
                    new Scenario(
                            "request-no-suback",
                            "callers subscribe to a new response topic, and publish without waiting for SUBACK",
                            20,
                            1_000,
                            Requests::withoutSuback),
                    new Scenario(
                            "request-in-handler",
                            "a worker acknowledges each 10 KB job only after the response to its own request",
                            50,
                            1_000,
                            Requests::inHandler),
                    new Scenario(
                            "request-shell",
                            "a script uses mosquitto_pub, mosquitto_sub and mosquitto_rr",
                            1,
                            2_000,
                            Requests::shell));

    private Requests() {}

    private static Client service(Run run) {
        return run.connect(
                run.client(HIVEMQ, "service")
                        .persistent()
                        .subscribing("request", 1)
                        .onMessage(
                                (self, request) ->
                                        self.send(
                                                Message.of(
                                                        request.text(),
                                                        request.text(),
                                                        request.qos()))));
    }

    private static void sequential(Run run) {
        service(run);
        Client caller =
                run.connect(run.client(HIVEMQ, "caller").persistent().subscribing("response/#", 1));
        run.repeat(
                round -> {
                    caller.send(Message.of("request", round.text("response/call"), 1));
                    run.expect.received(caller, round.text("response/call"));
                });
    }

    private static void withoutSuback(Run run) {
        run.connect(
                run.client(HIVEMQ, "service")
                        .subscribing("request", 0)
                        .onMessage(
                                (self, request) ->
                                        self.send(Message.of(request.text(), request.text(), 0))));
        List<Client> callers =
                run.connect(6, i -> run.client(Library.of(i), "caller" + i).persistentIf(i >= 3));
        run.repeatBestEffort(
                round -> {
                    Function<Client, String> topic = caller -> round.text("response/" + caller);
                    for (Client caller : callers) {
                        caller.subscribeWithoutWaiting(topic.apply(caller), 0);
                        caller.send(Message.of("request", topic.apply(caller), 0));
                    }
                    callers.forEach(caller -> run.expect.received(caller, topic.apply(caller)));
                    callers.stream()
                            .map(caller -> caller.unsubscribe(topic.apply(caller)))
                            .toList()
                            .forEach(run.expect::success);
                });
    }

    private static void inHandler(Run run) {
        service(run);
        Inbox done = run.inbox("the worker");
        Map<String, Runnable> open = new ConcurrentHashMap<>();
        Client worker =
                run.client(PAHO, "worker")
                        .persistent()
                        .subscribing("jobs", 1)
                        .subscribing("response/#", 1);
        run.connect(
                worker.manualAcks(
                        (message, acknowledge) -> {
                            if (message.topic().equals("jobs")) {
                                open.put(message.text(), acknowledge);
                                worker.send(Message.of("request", message.text(), 1));
                            } else {
                                Optional.ofNullable(open.remove(message.text()))
                                        .ifPresent(Runnable::run);
                                acknowledge.run();
                                done.add(message);
                            }
                        }));
        Client producer = run.connect(run.client(HIVEMQ, "producer").persistent());
        run.repeat(
                round -> {
                    List<String> jobs = round.texts("response/job", 8);
                    jobs.forEach(job -> producer.send(Message.of("jobs", job, 1).paddedTo(10_000)));
                    run.expect.once(done, jobs);
                });
    }

    private static void shell(Run run) {
        run.expect.success(service(run).publish(Message.retained("setting", "initial", 1)));
        run.repeatBestEffort(
                round -> {
                    String value = round.text("response/value");
                    command(run, "mosquitto_pub", "setting", "-r", "-m", value);
                    String read = command(run, "mosquitto_sub", "setting", "-C", "1");
                    run.expect.state(
                            read.equals(value),
                            "mosquitto_sub printed '%s' instead of '%s'".formatted(read, value));
                    String response =
                            command(
                                    run,
                                    "mosquitto_rr",
                                    "request",
                                    "-e",
                                    run.namespace().qualify(value),
                                    "-m",
                                    value);
                    run.expect.state(
                            response.equals(value),
                            "mosquitto_rr printed '%s' instead of '%s'".formatted(response, value));
                });
    }

    private static String command(Run run, String program, String topic, String... arguments) {
        Path path =
                InstalledProgram.search(program)
                        .orElseThrow(
                                () ->
                                        new HarnessException(
                                                program
                                                        + " is not installed: apt-get install mosquitto-clients"));
        InetSocketAddress node = run.namespace().addresses().get();
        List<String> command =
                new ArrayList<>(
                        List.of(path.toString(), "-q", "1", "-t", run.namespace().qualify(topic)));
        command.addAll(List.of("-h", node.getHostString(), "-p", Integer.toString(node.getPort())));
        command.addAll(List.of(arguments));
        try {
            return Commands.runIn(Path.of("."), (int) run.expect.timeout().toSeconds(), command)
                    .strip();
        } catch (HarnessException e) {
            throw new Violation(Violation.Kind.MISSING, String.valueOf(e.getMessage()));
        }
    }
}
