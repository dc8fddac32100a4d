package io.carillon.record;

/** The publisher of a stored message: whether it still may decides whether others get it. */
public record Author(String clientId, Principal principal) {}
