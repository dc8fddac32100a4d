package io.carillon.config.sink;

/** Where a sink's messages go. */
public sealed interface TargetConfig permits KafkaConfig, PostgresConfig, HttpConfig {
    /** The word of the configuration. */
    String kind();

    /** Its address for people, without secrets. */
    String address();

    /** False if it takes one message at a time. */
    default boolean takesBatches() {
        return true;
    }
}
