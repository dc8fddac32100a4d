package io.carillon.net.connect;

import java.util.regex.Pattern;

/** The command line by which an operator gives a session to another user, ready for a shell. */
final class GiveCommand {
    private static final Pattern PLAIN = Pattern.compile("[\\w.:/@%+=][\\w.:/@%+=-]*");

    private GiveCommand() {}

    static String of(String clientId, String userName) {
        boolean isLikeOption = clientId.startsWith("-") || userName.startsWith("-");
        return "carillonctl session give "
                + (isLikeOption ? "-- " : "")
                + word(clientId)
                + " "
                + word(userName);
    }

    private static String word(String text) {
        return PLAIN.matcher(text).matches() ? text : "'" + text.replace("'", "'\\''") + "'";
    }
}
