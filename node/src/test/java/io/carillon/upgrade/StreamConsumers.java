package io.carillon.upgrade;

import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.SubscriptionOptions;
import io.carillon.testing.Release;
import java.io.IOException;

/** A reserved stream with two filters, a consumer group that is behind, and a paused backfill. */
final class StreamConsumers implements Part {
    private static final String ORDERS = "managed/orders";
    private static final String REFUNDS = "managed/refunds";
    private static final String SOURCE = "$stream/ledger@earliest/managed/#";
    private static final String SINK = "backfill";

    @Override
    public Release since() {
        return Release.FIFTH;
    }

    @Override
    public void store(Nodes nodes) throws IOException {
        StreamHistory.create(
                nodes,
                "ledger --set partitions=1 --set whenFull=reject --set filters="
                        + ORDERS
                        + ","
                        + REFUNDS);
        nodes.publish(ORDERS, "done");
        nodes.command("work-queue create billing --wait --set filter=" + SOURCE);
        PacketClient worker = worker(nodes);
        worker.expectPayloads("done");
        nodes.awaitEmptyQueues("$queue/billing");
        worker.disconnect();
        // Too small for the backlog, of which the rest stays in the stream.
        ManagedSink.create(nodes, SINK, SOURCE, 2);
        nodes.publish(REFUNDS, "first");
    }

    @Override
    public void storeConnected(Nodes nodes) throws IOException {
        nodes.publish(ORDERS, "second");
    }

    @Override
    public void find(Nodes nodes) throws IOException {
        nodes.publish(REFUNDS, "third");
        PacketClient worker = worker(nodes);
        worker.expectPayloads("first", "second", "third");
        worker.disconnect();
        ManagedSink.resume(nodes, SINK);
        ManagedSink.expect(nodes, SINK, "done", "first", "second", "third");
    }

    private static PacketClient worker(Nodes nodes) throws IOException {
        PacketClient worker = nodes.connect(Login.ofOneConnection("accountant"));
        worker.subscribe("$share/billing/" + SOURCE, SubscriptionOptions.of(QoS.AT_LEAST_ONCE), 0);
        return worker;
    }
}
