package io.carillon.api.access;

/**
 * The caller of an admin call.
 *
 * @param name of the token or the certificate's subject
 * @param address HOST:PORT that the call comes from
 */
public record Caller(String name, Role role, String address) {}
