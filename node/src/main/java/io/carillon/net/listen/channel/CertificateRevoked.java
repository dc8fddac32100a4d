package io.carillon.net.listen.channel;

/** A channel event: a certificate in the client's chain was revoked, or its CA was removed. */
public record CertificateRevoked(String cause) {}
