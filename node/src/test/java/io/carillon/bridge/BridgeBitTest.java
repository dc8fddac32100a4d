package io.carillon.bridge;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

final class BridgeBitTest {
    private final BridgeBit bit = new BridgeBit(true);

    @Test
    void aLostConnectDoesNotClearIt() {
        bit.unanswered();
        assertFalse(bit.accepted());
        assertTrue(bit.accepted());
        bit.unanswered();
        assertTrue(bit.isSet());
    }

    @Test
    void aBrokerThatAlwaysClosesOnItGetsAPlainConnect() {
        for (int round = 1; round <= 3; round++) {
            assertTrue(bit.isSet());
            bit.unanswered();
            assertEquals(round == 3, bit.accepted());
        }
        bit.unanswered();
        assertFalse(bit.isSet());
    }
}
