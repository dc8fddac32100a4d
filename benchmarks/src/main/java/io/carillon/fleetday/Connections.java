package io.carillon.fleetday;

/** How the devices reach the nodes. */
enum Connections {
    VIRTUAL,
    TCP,
    TLS
}
