package io.carillon.net.connect;

import io.carillon.text.ShellWord;

/** Builds the shell command with which an operator transfers a session to another user. */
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
