package io.carillon.apps.scenario;

import static io.carillon.apps.client.Library.HIVEMQ;
import static io.carillon.apps.client.Library.PAHO;

import io.carillon.apps.client.Client;
import io.carillon.apps.client.Library;
import io.carillon.apps.client.Message;
import io.carillon.apps.run.Run;
import io.carillon.apps.run.Scenario;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Sparkplug numbers an edge node's QoS 0 messages across topics. A host requests a rebirth after
 * any gap.
 */
final class Sparkplug {
    static final List<Scenario> ALL =
            List.of(
                    new Scenario(
                            "sparkplug-birth",
                            "an edge node reads the host's retained state, then sends births and data in sequence",
                            500,
                            1_000,
                            Sparkplug::birth),
                    new Scenario(
                            "sparkplug-rebirth",
                            "six edge nodes answer a rebirth command from their handlers",
                            500,
                            1_000,
                            Sparkplug::rebirth),
                    new Scenario(
                            "sparkplug-death",
                            "an edge node's will follows its last data",
                            500,
                            1_000,
                            Sparkplug::death));

    private static final String GROUP = "spBv1.0/plant/";
    private static final String STATE = "spBv1.0/STATE/scada";
    private static final int DEVICES = 5;
    private static final int MESSAGES = 50;

    private Sparkplug() {}

    private static List<String> sequence(Client edge, String session) {
        return IntStream.range(0, MESSAGES).mapToObj(i -> edge + "." + session + "." + i).toList();
    }

    private static void sendSequence(Client edge, String session) {
        List<String> texts = sequence(edge, session);
        edge.send(Message.of(GROUP + "NBIRTH/" + edge, texts.getFirst(), 0).paddedTo(20_000));
        for (int i = 1; i < texts.size(); i++) {
            String type = i <= DEVICES ? "DBIRTH/" : "DDATA/";
            edge.send(Message.of(GROUP + type + edge + "/" + i % DEVICES, texts.get(i), 0));
        }
    }

    private static void birth(Run run) {
        List<Client> hosts = run.observers(GROUP + "#", 1);
        run.expect.success(hosts.getFirst().publish(Message.retained(STATE, "online", 1)));
        run.repeatBestEffort(
                round -> {
                    Client edge =
                            run.connect(
                                    run.client(HIVEMQ, "edge")
                                            .subscribing(STATE, 1)
                                            .onMessage(
                                                    (self, _) ->
                                                            sendSequence(
                                                                    self, round.text("session"))));
                    hosts.forEach(
                            host ->
                                    run.expect.onceInOrder(
                                            host.inbox(), sequence(edge, round.text("session"))));
                });
    }

    private static void rebirth(Run run) {
        Client host = run.connect(run.client(PAHO, "host").subscribing(GROUP + "#", 1));
        List<Client> edges =
                run.connect(
                        6,
                        i ->
                                run.client(Library.of(i), "edge" + i)
                                        .subscribing(GROUP + "NCMD/edge" + i, 1)
                                        .onMessage(
                                                (self, command) ->
                                                        sendSequence(self, command.text())));
        run.repeatBestEffort(
                round -> {
                    edges.forEach(
                            edge ->
                                    host.send(
                                            Message.of(
                                                    GROUP + "NCMD/" + edge,
                                                    round.text("rebirth"),
                                                    0)));
                    edges.forEach(
                            edge ->
                                    run.expect.onceInOrder(
                                            host.inbox(), sequence(edge, round.text("rebirth"))));
                });
    }

    private static void death(Run run) {
        List<Client> hosts = run.mixedQosObservers(GROUP + "#", 1);
        run.repeatBestEffort(
                round -> {
                    Client edge =
                            run.connect(
                                    run.client(HIVEMQ, "edge")
                                            .will(
                                                    Message.of(
                                                            GROUP + "NDEATH/edge",
                                                            round.text("death"),
                                                            1)));
                    sendSequence(edge, round.text("session"));
                    run.expect.success(
                            edge.publish(Message.of(GROUP + "NDATA/edge", round.text("data"), 0)));
                    run.expect.success(edge.crash());
                    hosts.forEach(
                            host ->
                                    run.expect.onceInOrder(
                                            host.inbox(),
                                            List.of(round.text("data"), round.text("death"))));
                });
    }
}
