package io.carillon.integration.rule;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.config.Mistake;
import io.carillon.config.sink.HttpConfig;
import io.carillon.config.sink.Template;
import io.carillon.integration.sink.api.RecordRefused;
import io.carillon.integration.sink.api.SinkMessage;
import io.carillon.integration.sink.api.Templates;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How the keys of a rule and the expressions of its templates work together. */
final class SinkRuleTest {
    private static final String NAMES =
            """
            {"a": 5, "temp-c": 1, "km/h": 2, "air temp": 3, "it's": 4, "a - 1": "own", "T (C)": 6,
             "time in ms": 7, "a{b": 8, "s": "x\\"y"}""";

    private static String failure(TestRules rule, String payload) {
        return assertThrows(RecordRefused.class, () -> rule.apply(payload)).getMessage();
    }

    private static String mistake(String... settings) {
        return String.valueOf(
                assertThrows(TestRules.Invalid.class, () -> TestRules.of(settings)).getMessage());
    }

    @Test
    void splitsThenFiltersThenComputes() throws Exception {
        TestRules rule =
                TestRules.of(
                        "forEach", "payload.list",
                        "where", "item != 2",
                        "values.double", "item * 2",
                        "publish.payload", "${index}:${values.double}:${payload.name}");
        assertEquals(
                List.of("0:2:n", "2:6:n"), rule.apply("{\"name\": \"n\", \"list\": [1, 2, 3]}"));
        List<SinkMessage> outputs =
                rule.rule().apply(TestRules.message("{\"list\": [1, 2, 3]}")).outputs();
        String input = outputs.getFirst().input().id();
        assertEquals(
                List.of(input + ".0", input + ".2"),
                outputs.stream().map(SinkMessage::id).toList());
    }

    @Test
    void theDefaultBodyIsTheValuesOrTheItemOrThePayload() throws Exception {
        assertEquals(
                List.of("{\"a\":1,\"b\":null}"),
                TestRules.of("values.a", "1", "values.b", "payload.b").apply("{}"));
        assertEquals(
                List.of("{\"a\":1}", "text"),
                TestRules.of("forEach", "payload").apply("[{\"a\": 1}, \"text\"]"));
        assertEquals(List.of(" 1.50"), TestRules.of("where", "payload > 1").apply(" 1.50"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '~',
            quoteCharacter = '`',
            textBlock =
                    """
            ${payload.a * 1.8 + 32} ${payload.a*2} ${payload.a - 2} ~ 41 10 3
            ${payload.s.upper()} ${property.unit + "!"} ${topic[2:]} ${topic[-1]} ~ X"Y C! p7/air air
            ${payload.a > 1 ? {"b": "}"} : 0} ~ {"b":"}"}
            {"q": "<${payload.s + "\\""}>", "v": ${payload.s + ""}} ~ {"q": "<x\\"y\\">", "v": "x\\"y"}
            ${payload.a * 1000|epochMillis} ~ 1970-01-01T00:00:05Z
            ${payload.temp-c}${payload.km/h}${payload.air temp}${payload.it's}${payload.T (C)}${payload.a{b} ~ 123468
            ${payload.a - 1} ~ own
            """)
    void templatesTakeExpressionsAndKeepTheirMembers(String template, String expected)
            throws Exception {
        assertEquals(List.of(expected), TestRules.of("publish.payload", template).apply(NAMES));
    }

    @Test
    void aReleasedTemplateThatOnlyLooksLikeAnExpressionStillNamesItsMember() throws Exception {
        String body = "${payload.time in ms}";
        TestRules sink = TestRules.of("http.url", "http://localhost/", "http.body", body);
        assertFalse(sink.sink().isRule());
        SinkMessage output = sink.rule().apply(TestRules.message(NAMES)).outputs().getFirst();
        assertEquals("7", Templates.body(Template.of(body), output));
        assertTrue(mistake("publish.payload", body).contains("unknown variable 'ms'"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"payload.a>1", "payload.a - 1", "payload.s - 1", "payload.a/100"})
    void onlyARuleComputesAFieldThatCouldNameAMember(String field) throws Exception {
        String body = "[${" + field + "}]";
        TestRules sink = TestRules.of("http.url", "http://localhost/", "http.body", body);
        SinkMessage input = TestRules.message("{\"a\": 5, \"s\": \"north\"}");
        assertEquals(
                "[null]",
                Templates.body(Template.of(body), sink.rule().apply(input).outputs().getFirst()));
        assertTrue(Mistake.in(sink.sink()).getFirst().message().contains("${(" + field + ")}"));
    }

    @Test
    void parenthesesMakeASinkCompute() throws Exception {
        String body = "[${(payload.a * 1.8 + 32)}]";
        TestRules sink = TestRules.of("http.url", "http://localhost/", "http.body", body);
        SinkMessage output = sink.rule().apply(TestRules.message(NAMES)).outputs().getFirst();
        assertEquals("[41]", Templates.body(Template.of(body), output));
        assertEquals(List.of(), Mistake.in(sink.sink()));
    }

    @Test
    void aSinkWithoutExpressionsHasNoRule() throws Exception {
        assertSame(
                SinkRule.NONE,
                TestRules.of("publish.payload", "${payload.temp-c} ${topic[1:]}").rule());
    }

    @Test
    void aQuestionMarkInAnExpressionDoesNotBeginTheQuery() throws Exception {
        HttpConfig http =
                (HttpConfig)
                        TestRules.of("http.url", "http://localhost/${retain ? 1 : 2}?q=${qos + 1}")
                                .sink()
                                .target();
        assertEquals("/${retain ? 1 : 2}", http.url().path().source());
        assertEquals("?q=${qos + 1}", http.url().query().source());
    }

    @Test
    void bytesFillABodyUnchanged() throws Exception {
        String body = "${slice(payloadBytes, 1)}";
        SinkMessage output =
                TestRules.of("publish.payload", body)
                        .rule()
                        .apply(TestRules.message(new byte[] {1, -1, 0}))
                        .outputs()
                        .getFirst();
        assertArrayEquals(new byte[] {-1, 0}, Templates.bytes(Template.of(body), output));
    }

    @Test
    void aMistakeNamesItsKey() {
        assertEquals(
                "publish.properties.f: in '${values.farenheit}', column 7: values has no member 'farenheit'; did you mean fahrenheit?",
                mistake("values.fahrenheit", "1", "publish.properties.f", "${values.farenheit}"));
        assertEquals(
                "values.v: line 2, column 3: unknown variable 'tiem'; did you mean time?",
                mistake("values.v", "[1,\n  tiem]"));
        assertTrue(mistake("publish.payload", "${clinet}").contains("did you mean client?"));
    }

    @Test
    void aMissingMemberIsNamedAndAPayloadThatIsNotJsonFails() throws Exception {
        TestRules rule = TestRules.of("where", "payload.valeu < 2");
        SinkRule.Outcome outcome = rule.rule().apply(TestRules.message("{\"value\": 1}"));
        assertEquals(
                "'valeu' is missing; did you mean 'value'?",
                Objects.requireNonNull(outcome.missing()).get());
        assertNull(rule.rule().apply(TestRules.message("{\"valeu\": 3}")).missing());
        assertEquals(List.of(), rule.apply(""));
        assertTrue(failure(rule, "{\"valeu\": 1").startsWith("where: the payload is not JSON"));
        assertEquals(
                List.of(),
                TestRules.of("where", "isObject(payload) && payload.v < 2").apply("online"));
        assertEquals(
                List.of("ON"),
                TestRules.of("where", "has(payload.a.b) || payload == 'ON'").apply("ON"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "\"$schema\": \"http://json-schema.org/draft-07/schema#\",",
                "\"$schema\": \"http://json-schema.org/draft-04/schema#\",",
                "\"$schema\": \"https://json-schema.org/draft/2019-09/schema\", \"x-owner\": 1,"
            })
    void aSchemaRejectsAPayloadWithThePlaceOfItsViolation(String dialect) throws Exception {
        TestRules rule =
                TestRules.of(
                        "schema",
                        """
                        {%s "required": ["id"], "definitions": {"id": {"type": "string", "pattern": "^d[0-9]+$"}},
                         "properties": {"id": {"$ref": "#/definitions/id"}, "t": {"type": "integer", "maximum": 100}}}"""
                                .formatted(dialect));
        assertEquals(1, rule.apply("{\"id\": \"d1\", \"t\": 71.0}").size());
        assertEquals("schema: $: required property 'id' not found", failure(rule, "{}"));
        assertEquals(
                "schema: $.t: must have a maximum value of 100",
                failure(rule, "{\"id\": \"d1\", \"t\": 101}"));
        assertTrue(failure(rule, "{\"id\": \"x\"}").startsWith("schema: $.id: does not match"));
    }

    @Test
    void aSchemaMayBeRecursive() throws Exception {
        TestRules rule =
                TestRules.of(
                        "schema",
                        "{\"required\": [\"id\"], \"properties\": {\"parts\": {\"items\": {\"$ref\": \"#\"}}}}");
        assertEquals(1, rule.apply("{\"id\": 1, \"parts\": [{\"id\": 2, \"parts\": []}]}").size());
        assertEquals(
                "schema: $.parts[0]: required property 'id' not found",
                failure(rule, "{\"id\": 1, \"parts\": [{}]}"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '~',
            textBlock =
                    """
            {"type": "object" ~ is not JSON at line 1, column 18
            {"type": "obejct"} ~ is invalid at $.type
            {"required": "id"} ~ is invalid at $.required
            {"pattern": "(?=a)"} ~ use RE2 syntax
            {"$ref": "#"} ~ nested too deeply
            {"$ref": "#/$defs/none"} ~ it can refer only to its own parts
            {"$ref": "classpath:logback.xml"} ~ is not allowed to be loaded
            """)
    void anInvalidSchemaIsRefused(String schema, String expected) {
        String mistake = mistake("schema", schema);
        assertTrue(mistake.contains(expected), mistake);
    }
}
