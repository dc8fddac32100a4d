package io.carillon.testing;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

final class LeakCheckTest {
    private static final List<EmbeddedChannel> LEFT_OPEN = new ArrayList<>();

    private final EmbeddedChannel channel = LeakCheck.watch(new EmbeddedChannel());

    @Test
    void aRetainedSliceIsALeak() {
        channel.writeOutbound(channel.alloc().directBuffer().writeByte(1).retainedSlice());

        assertThrows(AssertionError.class, LeakCheck::verify);
    }

    @Test
    void outputThatTheTestDidNotReadIsNoLeak() {
        channel.writeOutbound(channel.alloc().directBuffer().writeByte(1));
        LEFT_OPEN.add(channel);

        assertFalse(channel.outboundMessages().isEmpty());
    }

    @AfterAll
    static void theCheckRunsWithoutBeingDeclared() {
        assertFalse(LEFT_OPEN.stream().anyMatch(EmbeddedChannel::isOpen));
    }
}
