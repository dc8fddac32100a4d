package io.carillon.simulation.matrix;

import java.util.List;

/** The retained store, as a later subscriber finds it. */
final class RetainedDestination implements Destination {
    private final Fixture fixture;
    private Received received = new Received("no reader");

    RetainedDestination(Fixture fixture) {
        this.fixture = fixture;
    }

    @Override
    public void subscribe() {}

    /** Frees the limits without a deletion, which the bystanders would receive. */
    @Override
    public void drain() {
        if (fixture.cell.isFull()) {
            fixture.everyStep(
                    () ->
                            fixture.running()
                                    .map(node -> node.shards().metrics())
                                    .forEach(
                                            metrics -> {
                                                metrics.retainedMessages.set(0);
                                                metrics.retainedBytes.set(
                                                        Integer.MIN_VALUE); // a share can be below
                                                // one message
                                            }));
        }
    }

    @Override
    public void publishingEnded() {
        read("reader");
    }

    @Override
    public void readWhileDenied() {
        fixture.awaitIdle(List.of(read(Fixture.RECEIVER)));
        fixture.run(300);
    }

    private ScriptedClient read(String user) {
        ScriptedClient reader =
                fixture.client(fixture.id(user, fixture.shard), fixture.subscriberNode);
        reader.persistent = false;
        reader.subscribe(fixture.cell.entry().filter());
        received = reader.received;
        return reader;
    }

    @Override
    public List<Received> received() {
        return List.of(received);
    }
}
