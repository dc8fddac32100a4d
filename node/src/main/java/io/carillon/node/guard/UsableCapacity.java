package io.carillon.node.guard;

import io.carillon.node.environment.DataVolume;
import java.io.IOException;
import java.util.Locale;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The size of the volume for the automatic disk budget, which is smaller if other files take much
 * of it permanently. It grows at once, but shrinks only after a day, and never so far that stored
 * data exceeds the budget. A file keeps it across restarts. On one thread.
 */
final class UsableCapacity {
    private static final int PERIOD_SAMPLES = 86_400;

    private static final Logger LOG = LoggerFactory.getLogger("io.carillon.node");
    private static final String FILE_NAME = "capacity";

    private final DataVolume disk;
    private long bytes = Long.MAX_VALUE;
    private long savedBytes;
    private long peakBytes;
    private int samplesLeft = PERIOD_SAMPLES;

    UsableCapacity(DataVolume disk) {
        this.disk = disk;
        try {
            bytes = Long.parseLong(disk.read(FILE_NAME).strip());
            savedBytes = bytes;
        } catch (IOException | NumberFormatException _) {
            samplesLeft = 1;
        }
    }

    /** Called once a second. Blocks on the disk. */
    long sample(long storeBytes, long reserveBytes) throws IOException {
        long spare = disk.freeBytes() - reserveBytes;
        // Queues take at most three fifths of the result, which is three quarters of this space.
        long now = (storeBytes + spare) / 4 * 5 + reserveBytes;
        peakBytes = Math.max(peakBytes, now);
        if (--samplesLeft <= 0 && spare > 0) {
            bytes = Math.min(bytes, Math.max(peakBytes, 2 * storeBytes + reserveBytes));
            peakBytes = 0;
            samplesLeft = PERIOD_SAMPLES;
        }
        bytes = Math.min(disk.totalBytes(), Math.max(bytes, now));
        if (spare > 0 && Math.abs(bytes - savedBytes) > bytes / 100) {
            save();
        }
        return bytes;
    }

    private void save() {
        try {
            disk.overwrite(FILE_NAME, String.format(Locale.ROOT, "%019d\n", bytes));
            savedBytes = bytes;
        } catch (IOException e) {
            LOG.debug("cannot write {}: {}", disk.path().resolve(FILE_NAME), e.toString());
        }
    }
}
