package io.carillon.auth.password;

import io.carillon.text.TextFile;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A line {@code USER:HASH} of the password file. A user has several if its hashes are of several
 * kinds.
 */
record PasswordLine(String user, String hash) {
    private static final int USER_LENGTH_MAX = 1_024;

    static List<String> split(String text) {
        return Arrays.asList(text.split("\n", -1));
    }

    /**
     * Reads a line; null if it is empty or a comment. Blanks around the colon, and what is behind a
     * further one, mean nothing, as in Mosquitto's files.
     *
     * @throws PasswordFileException if it is neither
     */
    static @Nullable PasswordLine parse(String line) throws PasswordFileException {
        String text = TextFile.strip(line);
        if (text.isEmpty() || text.startsWith("#")) {
            return null;
        }
        int colon = text.indexOf(':');
        if (colon < 0) {
            throw new PasswordFileException(
                    "expected USER:HASH, and there is no colon; remove the line, or put # before it");
        }
        String user = TextFile.strip(text.substring(0, colon));
        checkUser(user);
        return new PasswordLine(user, hash(TextFile.strip(text.substring(colon + 1))));
    }

    /** SCRAM keys are the only ones with colons of their own. */
    private static String hash(String text) {
        int end = text.startsWith(ScramKeys.PREFIX) ? -1 : text.indexOf(':');
        return end < 0 ? text : text.substring(0, end).strip();
    }

    private static boolean isOf(String line, String user) {
        int colon = line.indexOf(':');
        return colon >= 0 && TextFile.strip(line.substring(0, colon)).equals(user);
    }

    /**
     * Refuses names that a line can't hold.
     *
     * @throws PasswordFileException with the cause
     */
    static void checkUser(String user) throws PasswordFileException {
        if (user.isEmpty()
                || user.length() > USER_LENGTH_MAX
                || !user.equals(user.strip())
                || user.startsWith("#")
                || user.indexOf(':') >= 0
                || user.chars().anyMatch(Character::isISOControl)) {
            throw new PasswordFileException(
                    "a user name has 1 to 1,024 characters, no colon, no control characters and"
                            + " no space at its ends, and does not begin with #");
        }
    }

    /**
     * The text with these hashes as the only ones of a user, where the first of them stood or else
     * at the end. All other lines stay as they are, those with errors, too.
     *
     * @param hashes none to remove the user
     */
    static String replace(String text, String user, List<String> hashes) {
        List<String> lines = new ArrayList<>();
        int at = -1;
        for (String line : split(text)) {
            if (isOf(line, user)) {
                at = at < 0 ? lines.size() : at;
            } else {
                lines.add(line);
            }
        }
        if (at < 0) {
            // Before the end of the last line, or behind a last line without one.
            at = lines.getLast().isEmpty() ? lines.size() - 1 : lines.size();
        }
        lines.addAll(at, hashes.stream().map(hash -> user + ":" + hash).toList());
        String changed = String.join("\n", lines);
        return changed.isEmpty() || changed.endsWith("\n") ? changed : changed + "\n";
    }
}
