package io.carillon.testing;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

final class LeakReportsTest {
    @Test
    void aReportFailsOneClassAndNamesTheAllocation() {
        LeakReports.report("Created at: io.carillon.net.connection.Outbound.buffer");

        String message = assertThrows(AssertionError.class, LeakReports::verify).getMessage();
        assertTrue(message.contains("Outbound.buffer"), message);
        assertDoesNotThrow(LeakReports::verify);
    }

    @Test
    void anUnfinishedGrpcFrameIsIgnored() {
        LeakReports.report("Created at: io.netty.handler.codec.http2.DefaultHttp2FrameReader");

        assertDoesNotThrow(LeakReports::verify);
    }
}
