package io.carillon.cluster.link.frame;

import java.nio.charset.StandardCharsets;

/**
 * The response to a call.
 *
 * @param ok true if the body is the result, false if it is the reason for a rejection
 */
public record Answer(long id, boolean ok, byte[] body) {
    public static Answer refusal(long id, String reason) {
        return new Answer(id, false, reason.getBytes(StandardCharsets.UTF_8));
    }
}
