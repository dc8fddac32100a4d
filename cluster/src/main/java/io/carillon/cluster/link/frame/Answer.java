package io.carillon.cluster.link.frame;

import java.nio.charset.StandardCharsets;

/**
 * The result of a call.
 *
 * @param ok whether the body is the result; else it is the reason of the refusal
 */
public record Answer(long id, boolean ok, byte[] body) {
    public static Answer refusal(long id, String reason) {
        return new Answer(id, false, reason.getBytes(StandardCharsets.UTF_8));
    }
}
