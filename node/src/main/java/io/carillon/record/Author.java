package io.carillon.record;

/**
 * The publisher of a stored message, which is delivered only while the publisher is still
 * authorized.
 */
public record Author(String clientId, Principal principal) {}
