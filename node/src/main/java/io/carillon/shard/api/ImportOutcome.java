package io.carillon.shard.api;

/** The result of importing another broker's session or retained message. */
public sealed interface ImportOutcome {
    /** It is durable or, in a dry run, could be imported. */
    record Stored() implements ImportOutcome {}

    /** One already exists, and is kept. */
    record Kept() implements ImportOutcome {}

    /** It can be imported once the cause is fixed. */
    record Refused(String cause) implements ImportOutcome {}
}
