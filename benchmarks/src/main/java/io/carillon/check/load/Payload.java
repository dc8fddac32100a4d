package io.carillon.check.load;

import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * The content of a message: a text with the run's name and a number.
 *
 * @param will whether the number identifies a will's connection instead of a message
 */
public record Payload(boolean will, int number) {

    byte[] bytes(String run) {
        String text = run + (will ? " will " : " message ") + number;
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /** Parses a payload; null if it is not from that run. */
    public static @Nullable Payload of(byte[] bytes, String run) {
        String[] words = new String(bytes, StandardCharsets.UTF_8).split(" ", -1);
        boolean ours = words.length == 3 && words[0].equals(run) && words[2].matches("\\d{1,9}");
        return ours ? new Payload(words[1].equals("will"), Integer.parseInt(words[2])) : null;
    }
}
