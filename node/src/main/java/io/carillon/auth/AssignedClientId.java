package io.carillon.auth;

import io.carillon.loop.AnyThread;
import java.util.HexFormat;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;

/**
 * Generates and recognizes IDs for clients that send none. They are unguessable, so a client that
 * presents one was assigned it.
 */
@AnyThread
public final class AssignedClientId {
    private static final String START = "carillon-";
    private static final Pattern FORM = Pattern.compile(START + "[0-9a-f]{32}");

    private AssignedClientId() {}

    public static String create(RandomGenerator random) {
        byte[] bytes = new byte[16];
        random.nextBytes(bytes);
        return START + HexFormat.of().formatHex(bytes);
    }

    public static boolean isAssigned(String clientId) {
        return FORM.matcher(clientId).matches();
    }
}
