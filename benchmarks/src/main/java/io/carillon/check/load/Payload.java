package io.carillon.check.load;

import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * The content of a message: a text with the run's name and a number.
 *
 * @param will whether the number is that of a connection whose will it is, and not a message's
 */
public record Payload(boolean will, int number) {

    byte[] bytes(String run) {
        String text = run + (will ? " will " : " message ") + number;
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /** What the bytes mean, or null if they are not of that run. */
    public static @Nullable Payload of(byte[] bytes, String run) {
        String[] words = new String(bytes, StandardCharsets.UTF_8).split(" ", -1);
        boolean ours = words.length == 3 && words[0].equals(run) && words[2].matches("\\d{1,9}");
        return ours ? new Payload(words[1].equals("will"), Integer.parseInt(words[2])) : null;
    }
}
