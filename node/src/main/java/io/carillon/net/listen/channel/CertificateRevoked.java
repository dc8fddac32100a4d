package io.carillon.net.listen.channel;

/**
 * An event of a channel: the authority of its client's certificate has revoked that, or one of
 * those above it.
 *
 * @param subject whose certificate it was
 */
public record CertificateRevoked(String subject) {}
