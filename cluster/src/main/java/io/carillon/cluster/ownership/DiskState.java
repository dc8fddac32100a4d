package io.carillon.cluster.ownership;

/** The condition of a node's store. */
public enum DiskState {
    HEALTHY,
    SHORT_OF_SPACE,
    /** It rejects writes, or has corrupt data. */
    FAULTY;

    byte code() {
        return switch (this) {
            case HEALTHY -> 0;
            case SHORT_OF_SPACE -> 1;
            case FAULTY -> 2;
        };
    }

    static DiskState of(byte code) {
        return switch (code) {
            case 0 -> HEALTHY;
            case 1 -> SHORT_OF_SPACE;
            default -> FAULTY;
        };
    }
}
