package io.carillon.shard.api;

/** What became of a session or a retained message of another broker. */
public sealed interface ImportOutcome {
    /** It is durable; in a dry run, nothing speaks against it. */
    record Stored() implements ImportOutcome {}

    /** There is one already, which stays. */
    record Kept() implements ImportOutcome {}

    /** It can be imported once the cause is mended. */
    record Refused(String cause) implements ImportOutcome {}
}
