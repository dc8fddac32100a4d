package io.carillon.net.connect;

import io.carillon.text.ShellWord;

/** The command line by which an operator gives a session to another user, ready for a shell. */
final class GiveCommand {

    private GiveCommand() {}

    static String of(String clientId, String userName) {
        boolean isLikeOption = clientId.startsWith("-") || userName.startsWith("-");
        return "carillonctl session transfer "
                + (isLikeOption ? "-- " : "")
                + ShellWord.of(clientId)
                + " "
                + ShellWord.of(userName);
    }
}
