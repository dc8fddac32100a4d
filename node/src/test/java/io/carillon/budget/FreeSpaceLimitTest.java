package io.carillon.budget;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One queue borrows space for a backlog of 40 GB, on a volume of 100 GB. Sizes are in MiB. */
class FreeSpaceLimitTest {
    private static final long VOLUME = 100_000;
    private static final long BACKLOG = 40_000;

    private long borrowed = BACKLOG;
    private long otherRows = 100;
    private long otherFiles;
    private long pinned;
    private boolean reported = true;
    private long lost;
    private long rejectingSeconds;
    private FreeSpaceLimit limit = new FreeSpaceLimit(sample());

    private long spare() {
        return VOLUME - otherFiles - otherRows - borrowed;
    }

    private void leave(long spare) {
        otherFiles += spare() - spare;
    }

    private FreeSpaceLimit.Sample sample() {
        return new FreeSpaceLimit.Sample(
                spare() << 20,
                (borrowed + otherRows) << 20,
                pinned << 20,
                reported ? borrowed << 20 : 0,
                0);
    }

    private void pass(int seconds, long growthPerSecond) {
        for (int second = 0; second < seconds; second++) {
            Allowance allowance = limit.update(sample(), 1_000);
            if (spare() < 0) {
                rejectingSeconds++;
            } else {
                borrowed += growthPerSecond;
            }
            long cut = Math.max(0, borrowed - (allowance.limit(borrowed << 20) >> 20));
            long keptByBackup = Math.min(cut, pinned);
            pinned -= keptByBackup;
            otherFiles += keptByBackup;
            borrowed -= cut;
            lost += cut;
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {300, 5_000, 30_000})
    void aBorrowerStopsBeforeOthersAreRejected(long spare) {
        leave(spare);
        pass(5_000, 10);
        assertEquals(0, rejectingSeconds);
        assertEquals(Math.min(spare / 2, 4_096), (double) spare(), 20);
    }

    @ParameterizedTest
    @ValueSource(longs = {-200, 600})
    void aBriefShortageDeletesNothingEvenAfterABackup(long spare) {
        pinned = borrowed;
        pass(100, 10);
        while (spare() > spare) {
            leave(Math.max(spare, spare() - 700));
            pass(1, 1);
        }
        pass(240, 1);
        otherFiles = 0;
        pass(600, 10);
        assertEquals(0, lost);
    }

    @Test
    void aCompactionAfterARestartOnATightVolumeDeletesNothing() {
        leave(40);
        reported = false;
        limit = new FreeSpaceLimit(sample());
        pass(1, 0);
        otherRows += 30;
        pass(10, 0);
        assertEquals(0, lost);
    }

    @Test
    void missingReportsDoNotLowerTheCap() {
        leave(1_000);
        pass(100, 10);
        long before = borrowed;
        reported = false;
        pass(1_000, 0);
        assertEquals(before, borrowed);
    }

    @Test
    void aLastingShortageTakesBackOnlyWhatIsMissing() {
        leave(-200);
        pass(3_000, 0);
        assertEquals(300, rejectingSeconds);
        assertEquals(328, lost);
    }

    @Test
    void slowlyGrowingFilesCauseNoRejection() {
        leave(500);
        for (int minute = 0; minute < 600; minute++) {
            otherFiles += 5;
            pass(60, 1);
        }
        assertEquals(0, rejectingSeconds);
        assertTrue(spare() < 200, "spare: " + spare());
    }

    @Test
    void aReserveThatNoCutCanRestoreDeletesNothing() {
        leave(-2 * BACKLOG);
        pass(3_000, 0);
        assertEquals(0, lost);
    }

    @Test
    void pinnedMessagesGoOnlyWhenNewOnesNeedTheSpace() {
        leave(20_000);
        pinned = borrowed;
        pass(1_400, 10);
        assertEquals(0, lost);
        pass(5_000, 10);
        assertEquals(0, rejectingSeconds);
        assertTrue(borrowed > 14_000, "borrowed: " + borrowed);
    }

    @Test
    void aShortLivedBackupCostsACappedBorrowerNothing() {
        leave(5_000);
        pass(1_000, 10);
        long before = lost;
        pinned = borrowed;
        pass(60, 10);
        pinned = 0;
        pass(600, 0);
        assertEquals(before, lost);
    }

    @Test
    void deletingOneOfTwoBackupsDeletesNoMessage() {
        leave(5_000);
        pinned = borrowed;
        pass(10, 10);
        pinned /= 2;
        pass(100, 10);
        assertEquals(0, lost);
    }

    @Test
    void otherRowsThatUseUpTheMarginDisplaceBorrowers() {
        while (spare() << 20 > limit.marginBytes()) {
            otherRows += 50;
            pass(1, 0);
        }
        assertEquals(512L << 20, limit.marginBytes());
        assertEquals(0, lost);
        pass(3_000, 0);
        assertEquals(2_000, (double) spare(), 100);
    }

    @Test
    void aSmallStreamDoesNotPayForOtherRows() {
        borrowed = 10;
        limit = new FreeSpaceLimit(sample());
        while (spare() > 3_000) {
            otherRows += 10;
            pass(1, 0);
        }
        pass(100, 1);
        assertEquals(0, lost);
    }
}
