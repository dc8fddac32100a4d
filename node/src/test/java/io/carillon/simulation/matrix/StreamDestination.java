package io.carillon.simulation.matrix;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.mqtt.packet.TopicFilter;
import io.carillon.simulation.Testbed;
import io.carillon.stream.StreamEntry;
import io.carillon.stream.StreamId;
import io.carillon.stream.StreamLayout;
import io.carillon.stream.StreamPage;
import io.carillon.stream.StreamRead;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** A stream, with a persistent reader throughout and a clean one at the end. */
final class StreamDestination implements Destination {
    static final StreamId STREAM = new StreamId(CellSettings.NAME, 0, Testbed.SHARDS, true, 0);

    private final Fixture fixture;
    private final TopicFilter filter;
    private final List<ScriptedClient> readers = new ArrayList<>();

    StreamDestination(Fixture fixture) {
        this.fixture = fixture;
        this.filter = TopicFilter.of(fixture.cell.entry().filter());
    }

    @Override
    public void discardBacklog() {
        fixture.await(
                "the outboxes are empty",
                () -> fixture.gauge(metrics -> metrics.outboxMessages.get()) == 0);
        fixture.call(
                fixture.shard,
                node -> node.features().streams().store().erase(STREAM, filter, false));
    }

    @Override
    public void subscribe() {
        addReader().stalled = true;
        fixture.awaitIdle(readers);
    }

    private ScriptedClient addReader() {
        ScriptedClient reader =
                fixture.client(fixture.id(Fixture.RECEIVER, fixture.shard), fixture.subscriberNode);
        reader.receiveMaximum = 2;
        reader.subscribe("$stream/" + STREAM.name() + "@earliest/" + filter.text());
        readers.add(reader);
        return reader;
    }

    @Override
    public void goOffline() {
        readers.forEach(ScriptedClient::goOffline);
        fixture.run(300);
    }

    @Override
    public void readWhileDenied() {
        drain();
        fixture.awaitIdle(readers);
        fixture.run(300);
        goOffline();
    }

    @Override
    public void drain() {
        readers.getFirst().stalled = false;
        readers.getFirst().goOnline();
    }

    @Override
    public void publishingEnded() {
        addReader().persistent = false;
    }

    @Override
    public void checkStored() {
        StreamPage page =
                fixture.call(
                        fixture.shard,
                        node ->
                                node.features()
                                        .streams()
                                        .store()
                                        .read(StreamRead.of(StreamLayout.initial(STREAM), filter)));
        assertFalse(
                page.entries().isEmpty() && received().getLast().size() > 0,
                "a query finds nothing");
        String expected = fixture.cell.entry().author();
        for (StreamEntry entry : page.entries()) {
            String author =
                    Objects.toString(entry.user(), "")
                            + " "
                            + Objects.toString(entry.clientId(), "");
            assertTrue(author.matches(expected), "wrong publisher: " + entry);
        }
    }

    @Override
    public List<Received> received() {
        return readers.stream().map(reader -> reader.received).toList();
    }
}
