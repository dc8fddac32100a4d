package io.carillon.config.node;

/** The response to a CONNECT that may succeed later. */
public enum TemporaryRefusal {
    CLOSE,
    CONNACK
}
