package io.carillon.auth.stored;

import io.carillon.bytes.FieldReader;
import io.carillon.bytes.FieldWriter;
import org.jspecify.annotations.Nullable;

/**
 * Run-time settings. They can only restrict what the configuration allows.
 *
 * @param allowByDefault grants nothing: it records that the operator wants allow rules although
 *     they confine no client. Releases up to 0.5.0 ignore it.
 */
public record StoredSettings(boolean denyAnonymous, boolean denyByDefault, boolean allowByDefault) {
    public StoredSettings {
        allowByDefault &= !denyByDefault;
    }

    public StoredSettings(boolean denyAnonymous, boolean denyByDefault) {
        this(denyAnonymous, denyByDefault, false);
    }

    public static StoredSettings decode(byte @Nullable [] value) {
        if (value == null) {
            return new StoredSettings(false, false);
        }
        FieldReader in = AccessTables.reader(value);
        return new StoredSettings(in.getFlag(), in.getFlag(), !in.atEnd() && in.getFlag());
    }

    public byte[] encode() {
        FieldWriter out = AccessTables.writer().putFlag(denyAnonymous).putFlag(denyByDefault);
        return (allowByDefault ? out.putFlag(true) : out).toBytes();
    }
}
