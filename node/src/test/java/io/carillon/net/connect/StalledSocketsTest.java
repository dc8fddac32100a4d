package io.carillon.net.connect;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.carillon.net.listen.channel.TransferAllowance;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.util.concurrent.MockTicker;
import io.netty.util.concurrent.Ticker;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class StalledSocketsTest {
    private final MockTicker ticker = Ticker.newMockTicker();
    private final StalledSockets sockets = new StalledSockets();

    @Test
    void aHandshakeKeepsItsPlaceWhileItsBytesMayBeInTransit() {
        handshake(6_000);
        handshake(1_500);
        handshake(10);
        EmbeddedChannel completing = handshake(3_000);
        List<Integer> evictedAfter = new ArrayList<>();
        for (int second = 1; second <= 30; second++) {
            ticker.advanceMillis(1_000);
            if (second == 12) {
                sockets.remove(completing);
            }
            while (sockets.evictOne()) {
                evictedAfter.add(second);
            }
        }
        assertEquals(List.of(5, 10, 25), evictedAfter);
    }

    private EmbeddedChannel handshake(int bytes) {
        EmbeddedChannel channel =
                EmbeddedChannel.builder().ticker(ticker).handlers(new TransferAllowance()).build();
        sockets.handshakeStarted(channel, 10_000);
        channel.writeOutbound(Unpooled.wrappedBuffer(new byte[bytes]));
        channel.releaseOutbound();
        return channel;
    }
}
