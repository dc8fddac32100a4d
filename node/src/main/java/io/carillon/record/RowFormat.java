package io.carillon.record;

import io.carillon.bytes.FieldReader;
import io.carillon.bytes.FieldWriter;
import io.carillon.mqtt.packet.InvalidTopic;
import io.carillon.storage.StorageException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The header of each row: with the version of its format. */
public final class RowFormat {
    /** The one that this release writes; it reads all up to it. */
    private static final int VERSION = 1;

    private RowFormat() {}

    public static FieldWriter begin(int expectedBytes) {
        return new FieldWriter(expectedBytes + 1).putByte(VERSION);
    }

    /**
     * The fields of a row.
     *
     * @throws StorageException if it is of a newer release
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
     * What the fields of a row say.
     *
     * @throws StorageException if it is of a newer release, or can't be what this one writes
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
