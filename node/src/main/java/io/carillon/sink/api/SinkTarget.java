package io.carillon.sink.api;

import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** A connection to where one queue of a sink goes. Calls block; one thread. */
public interface SinkTarget extends AutoCloseable {
    /**
     * How far the target had the queue when this was opened; empty if it has nothing, or keeps no
     * positions. From then on whoever wrote before can add nothing unnoticed.
     */
    Optional<Position> position();

    /**
     * Writes all of the messages, with the position behind them, or none.
     *
     * @return what the target said, for people
     * @throws RecordRefused if one of them will never be taken; the connection stays usable
     * @throws IOException if they may be taken later, or were; the connection is of no more use
     */
    String write(List<SinkMessage> messages) throws RecordRefused, IOException;

    @Override
    void close();
}
