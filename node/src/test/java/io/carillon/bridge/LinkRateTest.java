package io.carillon.bridge;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

final class LinkRateTest {
    private final LinkRate rate = new LinkRate();

    @Test
    void theFirstGuessFollowsTheRoundTrip() {
        assertEquals(12_500, rate.millisFor(48_000, 500));
        assertEquals(200_000, rate.millisFor(48_000, 5_000));
    }

    @Test
    void aTimeoutLowersItUntilAComparableTransferSucceeds() {
        rate.timedOut(200_000, 5_000);
        rate.delivered(4_000, 1);
        assertEquals(40_000, rate.millisFor(200_000, 1));
        rate.delivered(200_000, 100);
        assertEquals(400, rate.millisFor(200_000, 1));
    }

    @Test
    void itFollowsALinkThatSlowsDown() {
        rate.delivered(200_000, 100);
        rate.delivered(10_000, 5_000);
        assertEquals(400_000, rate.millisFor(200_000, 1));
    }
}
