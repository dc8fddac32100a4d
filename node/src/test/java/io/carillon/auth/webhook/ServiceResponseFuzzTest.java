package io.carillon.auth.webhook;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.carillon.auth.AuthException;
import io.carillon.auth.source.LoginAnswer.Result;
import io.carillon.config.auth.HttpSourceConfig.Dialect;
import io.carillon.testing.Cost;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Any response of an HTTP auth source is a decision or an error, and no error status admits a
 * client.
 */
final class ServiceResponseFuzzTest {

    static Stream<byte[]> inputs() {
        return Stream.of(
                        "ok",
                        "null",
                        "{\"Ok\":true}",
                        "{\"result\":\"allow\",\"expire_at\":1e300,\"client_attrs\":{\"a\":null}}",
                        "{\"result\":\"allow\",\"is_superuser\":1,\"acl\":{\"pub\":[\"a/${clientid}\",null]}}",
                        "{\"result\":\"allow\",\"acl\":[7,{\"permission\":\"deny\",\"action\":\"all\",\"topic\":\"eq a/#\",\"qos\":[0],\"retain\":true}]}")
                .map(each -> each.getBytes(UTF_8));
    }

    @MethodSource("inputs")
    @FuzzTest
    void anyBody(byte[] data) {
        String body = new String(data, UTF_8);
        for (Dialect dialect : Dialect.values()) {
            Cost.check(data.length, () -> check(new ServiceResponse(dialect, 200, body)));
            check(new ServiceResponse(dialect, 403, body));
        }
    }

    private static void check(ServiceResponse response) {
        try {
            Result result = response.login("source").result();
            assertEquals(response.result(), result);
            assertTrue(response.status() == 200 || result != Result.ALLOW);
        } catch (AuthException e) {
            assertFalse(e.getMessage().isBlank());
        }
    }
}
