package io.carillon.bridge;

/** Why a connection, or an attempt to connect, has ended. */
enum Loss {
    /** It broke or timed out. */
    NETWORK,
    /** A broker rejected the bridge or a message, or the bridge cannot continue. */
    ERROR
}
