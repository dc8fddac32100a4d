package io.carillon.logging;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxy;
import io.carillon.config.node.LogConfig;
import java.io.PrintStream;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Prints the process's own lines, such as that it is ready: at once and whatever the level of the
 * log. In text it stands by itself, for whoever waits for it; in JSON it is a line like all others.
 * Any thread.
 */
public final class ProcessLines {
    private final LogConfig.Format format;
    private final PrintStream out;
    private final PrintStream err;

    ProcessLines(LogConfig.Format format, PrintStream out, PrintStream err) {
        this.format = format;
        this.out = out;
        this.err = err;
    }

    /** Writes to standard output. */
    public void say(String text) {
        write(out, Level.INFO, text, null);
    }

    /** Writes to standard error. */
    public void fail(String text) {
        write(err, Level.ERROR, text, null);
    }

    /** The same, with a stack trace. */
    public void fail(String text, Throwable cause) {
        write(err, Level.ERROR, text, cause);
    }

    private void write(PrintStream to, Level level, String text, @Nullable Throwable cause) {
        switch (format) {
            case TEXT -> {
                to.println(text);
                if (cause != null) {
                    cause.printStackTrace(to);
                }
            }
            case JSON -> to.writeBytes(new LineEncoder(format).encode(event(level, text, cause)));
        }
        to.flush();
    }

    private static LoggingEvent event(Level level, String text, @Nullable Throwable cause) {
        LoggingEvent event = new LoggingEvent();
        event.setInstant(Instant.now());
        event.setLevel(level);
        event.setThreadName(Thread.currentThread().getName());
        event.setLoggerName("io.carillon.node");
        event.setMessage(text);
        if (cause != null) {
            event.setThrowableProxy(new ThrowableProxy(cause));
        }
        return event;
    }
}
