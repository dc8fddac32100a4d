package io.carillon.net;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.carillon.net.listen.channel.TransferAllowance;
import io.netty.buffer.Unpooled;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SlowHandshakeTest {
    /** The header of a CONNECT of 4,000 bytes. */
    private static final byte[] HEADER = {0x10, (byte) 0xA0, 0x1F, 0, 4, 'M', 'Q', 'T', 'T', 4};

    @ParameterizedTest
    @CsvSource({"300, 13, 23", "10, 20, 10", "0, 0, 10"})
    void theConnectTimeoutExcludesTheTransferTime(
            int bytesPerSecond, int sendingSeconds, int closedAfter) {
        TestBroker broker = new TestBroker();
        TestClient client = broker.open();
        client.channel().pipeline().addFirst(new TransferAllowance());
        client.sendBytes(Unpooled.wrappedBuffer(HEADER));
        int seconds = 0;
        for (; client.channel().isOpen() && seconds < 100; seconds++) {
            if (seconds < sendingSeconds) {
                client.sendBytes(Unpooled.wrappedBuffer(new byte[bytesPerSecond]));
            }
            broker.pass(1_000);
        }
        assertEquals(closedAfter, seconds);
    }
}
