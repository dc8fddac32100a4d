package io.carillon.admin.http;

import static org.junit.jupiter.api.Assertions.assertLinesMatch;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.LoggerFactory;

/** Collects the audit log of the nodes in this JVM. */
final class AuditLines extends AppenderBase<ILoggingEvent> implements AutoCloseable {
    private final Logger logger = (Logger) LoggerFactory.getLogger("io.carillon.api.server.Audit");
    private final List<String> lines = new CopyOnWriteArrayList<>();

    AuditLines() {
        start();
        logger.setLevel(Level.INFO);
        logger.addAppender(this);
    }

    /** Takes only marked lines, because the node's log rate-limits all others. */
    @Override
    protected void append(ILoggingEvent event) {
        if (event.getMarkerList() != null) {
            lines.add(event.getFormattedMessage() + " " + event.getKeyValuePairs());
        }
    }

    /** Expects one line per pattern since the last call. */
    void expect(String... patterns) {
        assertLinesMatch(List.of(patterns), lines);
        lines.clear();
    }

    @Override
    public void close() {
        logger.detachAppender(this);
        logger.setLevel(null);
    }
}
