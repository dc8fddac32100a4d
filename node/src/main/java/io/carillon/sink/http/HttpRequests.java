package io.carillon.sink.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.carillon.config.sink.HttpConfig;
import io.carillon.config.sink.Template;
import io.carillon.sink.api.RecordRefused;
import io.carillon.sink.api.SinkMessage;
import io.carillon.sink.api.TargetSetup;
import io.carillon.sink.api.Templates;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Makes the requests of messages. */
final class HttpRequests {
    private static final String JSON = "application/json";
    private static final String CONTENT_TYPE = "Content-Type";
    private static final Pattern HEADER_TEXT = Pattern.compile("[ -~]+");
    private static final HexFormat HEX = HexFormat.of().withUpperCase();

    private static final String FIELDS =
            "{\"id\":${id},\"time\":${time},\"topic\":${topic},\"qos\":${qos},\"retain\":${retain},\"client\":${client},\"user\":${user},\"properties\":${properties},";
    private static final Template OF_TEXT = Template.of(FIELDS + "\"payload\":${payload}}");
    private static final Template OF_BYTES =
            Template.of(FIELDS + "\"payloadBase64\":${payloadBase64}}");

    /** Of a request with one message. */
    private static final Map<String, Template> STANDARD_HEADERS =
            Map.of(
                    "Idempotency-Key",
                    Template.of("${id}"),
                    "Mqtt-Topic",
                    Template.of("${topic}"),
                    "Mqtt-Client",
                    Template.of("${client}"),
                    "Mqtt-Time",
                    Template.of("${time}"));

    private final HttpConfig config;
    private final Map<String, Template> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final HttpRequest.Builder common;

    HttpRequests(HttpConfig config, TargetSetup setup) throws IOException {
        this.config = config;
        this.common = HttpRequest.newBuilder(config.url()).header("User-Agent", "Carillon");
        if (!config.array()) {
            headers.putAll(STANDARD_HEADERS);
        }
        headers.putAll(config.headers());
        logIn(setup);
    }

    private void logIn(TargetSetup setup) throws IOException {
        Optional<String> user = setup.login().user();
        Optional<String> password = setup.password();
        if (user.isPresent()) {
            common.header(
                    "Authorization",
                    "Basic "
                            + Base64.getEncoder()
                                    .encodeToString(
                                            (user.get() + ":" + password.orElse(""))
                                                    .getBytes(UTF_8)));
        } else if (password.isPresent()) {
            if (!HEADER_TEXT
                    .matcher(password.get())
                    .matches()) { // Java's own message would show it
                throw new IOException(
                        "the token of sink " + setup.sink() + " is not one line of ASCII");
            }
            boolean bearer = config.tokenHeader().equalsIgnoreCase("Authorization");
            common.header(
                    config.tokenHeader(), bearer ? "Bearer " + password.get() : password.get());
        }
    }

    HttpRequest of(List<SinkMessage> messages) throws RecordRefused {
        SinkMessage first = messages.getFirst();
        HttpRequest.Builder request = common.copy().header(CONTENT_TYPE, contentType(first));
        for (Map.Entry<String, Template> header : headers.entrySet()) {
            String value = Templates.text(header.getValue(), first, HttpRequests::percentEncoded);
            if (value != null) {
                request.setHeader(header.getKey(), value);
            }
        }
        if (config.array()) {
            request.header("Idempotency-Key", first.id() + "+" + messages.size());
        }
        return request.POST(
                        HttpRequest.BodyPublishers.ofByteArray(
                                config.array() ? array(messages) : body(first)))
                .build();
    }

    private String contentType(SinkMessage message) {
        if (config.array() || config.body().filter(Template::isJson).isPresent()) {
            return JSON;
        }
        String published = config.body().isPresent() ? null : message.properties().contentType();
        return published != null && HEADER_TEXT.matcher(published).matches()
                ? published
                : "application/octet-stream";
    }

    private byte[] body(SinkMessage message) throws RecordRefused {
        byte[] body =
                config.body().isPresent()
                        ? Templates.bytes(config.body().get(), message)
                        : message.payload();
        return body == null ? new byte[0] : body;
    }

    private byte[] array(List<SinkMessage> messages) throws RecordRefused {
        StringJoiner array = new StringJoiner(",", "[", "]");
        for (SinkMessage message : messages) {
            array.add(
                    Templates.json(
                            config.body()
                                    .orElseGet(() -> message.text() == null ? OF_BYTES : OF_TEXT),
                            message));
        }
        return array.toString().getBytes(UTF_8);
    }

    /** A value with %XX for each byte that a header can't carry, for a blank, and for % and +. */
    private static String percentEncoded(String value) {
        StringBuilder encoded = new StringBuilder(value.length());
        for (byte each : value.getBytes(UTF_8)) {
            if (each > ' ' && each < 0x7F && each != '%' && each != '+') {
                encoded.append((char) each);
            } else {
                encoded.append('%').append(HEX.toHexDigits(each));
            }
        }
        return encoded.toString();
    }
}
