package io.carillon.storage;

import org.jspecify.annotations.Nullable;

/** A storage operation failed. The message gives the cause and the operator's next step. */
public final class StorageException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final boolean corruption;

    public StorageException(String message, @Nullable Throwable cause) {
        this(message, cause, false);
    }

    private StorageException(String message, @Nullable Throwable cause, boolean corruption) {
        super(message, cause);
        this.corruption = corruption;
    }

    /** The store's files are corrupt. A row that a newer release wrote is not. */
    public static StorageException corruption(String message, @Nullable Throwable cause) {
        return new StorageException(message, cause, true);
    }

    /** Corrupt files or an I/O error, as opposed to a row that no replica could decode. */
    public boolean isDiskFault() {
        return corruption || getCause() != null;
    }

    public boolean isCorruption() {
        return corruption;
    }
}
