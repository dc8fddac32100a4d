package io.carillon.shard.stream;

/** Why messages leave a partition, and so who learns of it. */
enum Removal {
    /** On request. Readers are not notified. */
    ERASED,

    /** By newer messages of their topic. Readers find a tombstone. */
    DISPLACED,
    /** By age or size. Readers that have not passed them see a gap. */
    RETENTION,
    /** Before their time. Operators see the gap too. */
    DISK_BUDGET
}
