package io.carillon.record;

import io.carillon.bytes.FieldReader;
import io.carillon.bytes.FieldWriter;
import io.carillon.mqtt.packet.InvalidTopic;
import io.carillon.storage.StorageException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The header of every row, which holds the format version. */
public final class RowFormat {
    /** The version that this release writes. It also reads all earlier ones. */
    private static final int VERSION = 1;

    private RowFormat() {}

    public static FieldWriter begin(int expectedBytes) {
        return new FieldWriter(expectedBytes + 1).putByte(VERSION);
    }

    /**
     * Opens a row for reading.
     *
     * @throws StorageException if a newer release wrote it
     */
    static FieldReader open(byte[] row) {
        FieldReader fields = new FieldReader(row, RowFormat::damaged);
        int version = fields.getByte();
        if (version < 1 || version > VERSION) {
            throw new StorageException(
                    "a stored row has format "
                            + version
                            + ", this release reads up to "
                            + VERSION
                            + ": start the release that wrote it, or a newer one",
                    null);
        }
        return fields;
    }

    /**
     * Decodes a row.
     *
     * @throws StorageException if a newer release wrote it, or it is corrupt
     */
    public static <T> T read(byte[] row, Function<FieldReader, T> reading) {
        try {
            return reading.apply(open(row));
        } catch (IllegalArgumentException | InvalidTopic e) {
            throw damaged(e);
        }
    }

    static StorageException damaged() {
        return damaged(null);
    }

    private static StorageException damaged(@Nullable Throwable cause) {
        return new StorageException(
                "a stored row is corrupt although its checksum is valid: keep the data directory and report this",
                cause);
    }
}
