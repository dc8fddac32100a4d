package io.carillon.check.nemesis;

/** A way in which a disk misbehaves. */
public enum DiskFault {
    HANGS("hangs"),
    /** It hangs most of the time, in short pieces. */
    SLOW("is slow"),
    /** The node is ended and started again once there is room, as its operator would. */
    FULL("is full"),

    DELAYED("delays each sync by a second"),
    /** Writes and syncs fail; the node is ended and started again on the disk as it was. */
    FAILS("fails");

    private final String meaning;

    DiskFault(String meaning) {
        this.meaning = meaning;
    }

    String description() {
        return meaning;
    }
}
