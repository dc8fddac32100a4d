package io.carillon.auth.webhook;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.auth.AuthException;
import io.carillon.auth.AuthResult;
import io.carillon.auth.Grant;
import io.carillon.auth.Identity;
import io.carillon.auth.Login;
import io.carillon.auth.Logins;
import io.carillon.auth.remote.AnswerCache;
import io.carillon.mqtt.packet.TopicFilter;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what a service may answer, and how long that is remembered. */
final class AnswerTest {
    private final Login login = Logins.withPassword("c", "ann", "secret");

    @Test
    void itMaySayMoreThanYes() throws AuthException {
        Answer answer =
                Answer.parse(
                        "{\"result\":\"allow\",\"userName\":\"anna\",\"groups\":[\"a\"],"
                                + "\"publish\":[\"a/#\"],\"expiresAt\":1800000000}");
        Grant grant =
                new Grant(
                        Set.of("a"),
                        List.of(TopicFilter.of("a/#")),
                        null,
                        Instant.ofEpochSecond(1_800_000_000));
        assertEquals(
                Optional.of(new AuthResult.Accepted(Identity.of("anna", login, grant))),
                answer.verdict(login));
    }

    @Test
    void itMayNotKnowTheClient() throws AuthException {
        assertEquals(Optional.empty(), Answer.parse("{\"result\":\"ignore\"}").verdict(login));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "<html>                                 | not a JSON object",
                "{}                                     | not allow, deny or ignore but null",
                "{\"result\":\"yes\"}                   | not allow, deny or ignore but yes",
                "{\"result\":true}                      | result is not text",
                "{\"result\":\"allow\",\"publish\":[1]} | publish contains a value that is not text"
            })
    void whatMakesNoSenseIsNoAnswer(String json, String cause) {
        String message = assertThrows(AuthException.class, () -> Answer.parse(json)).getMessage();
        assertTrue(message.contains(cause), message);
    }

    @Test
    void itIsRememberedForAWhileAndTheOldestGoesFirst() throws AuthException {
        long[] now = {0};
        AnswerCache<Answer> cache = new AnswerCache<>(100, 2, () -> now[0]);
        Answer yes = Answer.parse("{\"result\":\"allow\"}");
        cache.keep("a", yes);
        cache.keep("b", yes);
        cache.keep("a", yes);
        cache.keep("c", yes);
        assertNull(cache.find("b"));
        assertNotNull(cache.find("a"));
        now[0] = 100;
        assertNull(cache.find("a"));
    }
}
