package io.carillon.mqtt.codec;

/** Our end of a connection: a server reads what clients send, and the reverse. */
public enum Side {
    SERVER,
    CLIENT
}
