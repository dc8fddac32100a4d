package io.carillon.api.access;

import io.carillon.api.Refused;

/**
 * The caller of an admin call.
 *
 * @param name of the token or the certificate's subject
 * @param address HOST:PORT of the client, or its address and that of the trusted proxy
 */
public record Caller(String name, Role role, String address, Credentials credentials) {
    /** What the caller authenticated with. Cheap enough to check for every message of a stream. */
    @FunctionalInterface
    public interface Credentials {
        /**
         * The role that they grant now.
         *
         * @throws Refused if they were revoked or have expired
         */
        Role currentRole() throws Refused;
    }
}
