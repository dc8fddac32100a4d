package io.carillon.logging;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.logging.Filter;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;

final class GrpcLogTest {
    @Test
    void onlyWritesToClosedStreamsAreOmitted() {
        GrpcLog.omitClosedStreams();
        Filter filter = Logger.getLogger("io.grpc.netty.NettyServerHandler").getFilter();
        LogRecord entry = new LogRecord(Level.WARNING, "Stream Error");
        assertTrue(filter.isLoggable(entry));
        entry.setThrown(new IOException("Flow control window exceeded"));
        assertTrue(filter.isLoggable(entry));
        entry.setThrown(new IOException("Stream closed before write could take place"));
        assertFalse(filter.isLoggable(entry));
    }
}
