package io.carillon.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.config.sink.PostgresConfig;
import io.carillon.config.sink.Template;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the keys of sinks: each mistake is named with its line, and no secret is shown. */
final class SinkConfigTest {
    private static final String HEAD = "sinks:\n  s:\n    topics: a/#\n";

    @Test
    void aRuleWhoseOutputTopicMayBeEmptyIsNoLoop() {
        assertEquals(
                List.of(),
                Configs.problems("sinks: {s: {topics: /t, publish: {topic: '${topic[0]}'}}}"));
    }

    @Test
    void anEmptyOutputTopicIsAProblem() {
        List<String> problems = Configs.problems(HEAD + "    publish: {topic: ''}");
        assertTrue(problems.toString().contains("publish"), problems::toString);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '~',
            quoteCharacter = '`',
            textBlock =
                    """
            user: u ~ sink s needs one target, not 0
            http: {url: 'http://h'}|kafka: {servers: 'k:1'} ~ needs one target, not 2
            kafka: {topic: t} ~ sink s needs sinks.s.kafka.servers
            http:|  url: http://h|  body: ${tpic} ~ line 6: sinks.s.http.body: '${tpic}' is not a message field
            http:|  url: http://h|  body: ${topic ~ line 6: sinks.s.http.body: '${topic' has a ${ without its }
            http:|  url: http://h|  body: '{"a": ${topic}' ~ begins like JSON but is not valid
            http:|  url: http://h|  array: true|  body: a ${topic} ~ line 7: sinks.s.http.body has to be JSON or one field
            http:|  url: http://h|  headers:|    A: a|    Authorization: x ~ line 8: sinks.s.http.headers.Authorization is a secret
            http:|  url: http://h|  headers: {Host: x} ~ is set by the sink itself
            http:|  url: http://h|  array: true|  headers: {A: '${topic}'} ~ a request contains many
            http: {url: 'ftp://h'} ~ is not a URL such as https://example.org/mqtt
            http: {url: 'http://h'}|tls: {enabled: true} ~ has to begin with https://
            postgres: {url: 'postgresql://u:hunter2@h/d'} ~ the URL contains a password
            postgres: {url: 'postgresql://h/d?password=hunter2'} ~ the URL contains a password
            postgres:|  url: postgresql://h/d|  columns:|    a: ${topic}|    b: ${payload..x} ~ line 8: sinks.s.postgres.columns.b:
            http: {url: 'http://${topic}/hunter2'} ~ needs one fixed host
            http: {url: 'http://h${topic}'} ~ needs one fixed host
            http: {url: 'http://hunter2@h'} ~ no user info
            http: {url: 'http://h/hunter2/${topic'} ~ the URL has a ${ without its }
            http: {url: 'http://h/a b?key=hunter2'} ~ is not a URL
            http: {url: 'http://h/${topic}', array: true} ~ a request contains many
            postgres: {url: 'postgresql://u:hunter2/x@h/d'} ~ is not a URL
            postgres: {url: 'postgresql://h/d', keyColumns: id} ~ may only name columns that the sink fills
            postgres: {url: 'postgresql://h/d', timeZone: Berlin} ~ is not an IANA time zone
            kafka: {servers: 'k:1', topic: a/b} ~ is not a valid Kafka topic name
            kafka: {servers: 'k:1', sasl: plain} ~ needs sinks.s.user
            kafka: {servers: 'k:1'}|password: hunter2 ~ sinks.s.kafka.sasl to choose the SASL mechanism
            kafka:|  servers: k:1|  properties:|    linger.ms: 5|    acks: 1 ~ line 8: sinks.s.kafka.properties.acks is set by the sink itself
            kafka:|  servers: k:1|  properties: {ssl.key.password: hunter2} ~ is a secret and would be displayed
            http: {url: 'http://h'}|deadLetters: a/# ~ is not a topic without wildcards
            """)
    void aMistakeIsNamed(String lines, String expected) {
        List<String> problems = Configs.problems(HEAD + "    " + lines.replace("|", "\n    "));

        assertTrue(problems.getFirst().contains(expected), problems.toString());
        assertFalse(problems.toString().contains("hunter2"), problems.toString());
    }

    @Test
    void whatIsShownGivesTheSameWithoutItsSecret() throws ConfigException {
        String yaml =
                HEAD
                        + """
                    postgres:
                      url: jdbc:postgresql://u@h/d
                      columns:
                        a: '{"x": ${payload.x}, "y": "${topic}"}'
                        b: ${time}
                """;
        EffectiveConfig config =
                Configs.effective(yaml, Map.of("CARILLON_SINKS_S_PASSWORD", "hunter2"));
        String shown = config.toYaml();

        assertFalse(
                shown.contains("hunter2")
                        || shown.contains("kafka")
                        || config.config().toString().contains("hunter2"),
                shown);
        assertEquals(
                columns(config.config()), columns(Configs.read(shown.replace("****", "secret"))));
        assertEquals(List.of("a", "b"), List.copyOf(columns(config.config()).keySet()));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "http: {url: 'http://my_app_1:80/hunter2/${topic}?key=hunter2'}",
                "postgres: {url: 'postgresql://u@my_app_1:80/d?token=hunter2'}",
                "kafka: {servers: 'my_app_1:80', tokenUrl: 'https://h/t?key=hunter2'}"
            })
    void composeHostNamesAreAcceptedAndMaskingMasked(String target) throws ConfigException {
        EffectiveConfig config = Configs.effective(HEAD + "    " + target, Map.of());
        String shown = config.toYaml() + config.config().sinks().get("s").target().address();
        assertTrue(shown.contains("my_app_1:80") && !shown.contains("hunter2"), shown);
    }

    private static Map<String, Template> columns(CarillonConfig config) {
        return ((PostgresConfig) config.sinks().get("s").target()).columns();
    }
}
