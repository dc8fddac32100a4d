package io.carillon.cluster.link.grpc;

import static org.junit.jupiter.api.Assertions.assertEquals;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.grpc.Status;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class GrpcWarmUpTest {
    @Test
    void theCallReachesTheServerWithoutWarnings() {
        Logger netty = (Logger) LoggerFactory.getLogger("io.netty.bootstrap");
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.start();
        netty.addAppender(log);
        try {
            assertEquals(Status.Code.UNIMPLEMENTED, GrpcWarmUp.run().getCode());
        } finally {
            netty.detachAppender(log);
        }
        assertEquals(
                List.of(),
                log.list.stream()
                        .map(ILoggingEvent::getFormattedMessage)
                        .filter(line -> line.contains("LocalChannel"))
                        .toList());
    }
}
