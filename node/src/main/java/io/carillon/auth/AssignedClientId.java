package io.carillon.auth;

import io.carillon.loop.AnyThread;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * Makes client ids for clients that have none, and recognizes them. They can't be guessed, so a
 * client that shows one was given it.
 */
@AnyThread
public final class AssignedClientId {
    private static final String START = "carillon-";
    private static final Pattern FORM = Pattern.compile(START + "[0-9a-f]{32}");

    private AssignedClientId() {}

    /** A new one. */
    public static String create() {
        return START + UUID.randomUUID().toString().replace("-", "");
    }

    public static boolean isAssigned(String clientId) {
        return FORM.matcher(clientId).matches();
    }
}
