package io.carillon.config;

import static org.junit.jupiter.api.Assertions.assertFalse;

import io.carillon.config.schema.InvalidValue;
import io.carillon.config.schema.Key;
import io.carillon.config.schema.Mapping;
import io.carillon.config.schema.Types;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class MaskingTest {
    @ParameterizedTest
    @ValueSource(strings = {"https://ann:PLANTED@example.org/", "https://example.org/?k=PLANTED"})
    void noKeyShowsTheCredentialsOfAUrl(String url) {
        for (Key<?> key : CarillonConfig.KEYS.all()) {
            if (!key.type().equals(Types.PATH)) {
                String text = key.type() instanceof Mapping<?> ? "name=" + url : url;
                assertClean(key.path() + ": " + shownOrRejected(key, text));
            }
        }
    }

    private static <T> String shownOrRejected(Key<T> key, String text) {
        try {
            return key.display(key.type().parse(text));
        } catch (InvalidValue e) {
            return e.toString();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "sinks.*.http.headers X-Team: PLANTED",
                "sinks.*.http.headers X-Team: PLANTED==",
                "sinks.*.http.headers X-Team=a,PLANTED",
                "sinks.*.http.headers X-Team=PLANTED${",
                "sinks.*.http.body {\"apiKey\": \"a\\\"PLANTED\",}",
                "sinks.*.kafka.headers team=PLANTED",
                "sinks.*.kafka.value {\"token\":\"PLANTED\"}",
                "sinks.*.kafka.properties basic.auth.user.info=ann:PLANTED",
                "bridges.*.remotes ann:PLANTED@example.org:1883",
                "auth.http.url http://example.org/PLANTED",
                "auth.jwt.keys https://PLANTED@example.org/"
            })
    void neitherAValueNorItsErrorShowsASecret(String setting) {
        String[] halves = setting.split(" ", 2);
        assertClean(
                shownOrRejected(
                        CarillonConfig.KEYS.find(halves[0].replace("*", "a")).orElseThrow(),
                        halves[1]));
    }

    private static void assertClean(String text) {
        assertFalse(text.contains("PLANTED"), text);
    }
}
