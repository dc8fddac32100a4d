package io.carillon.api.http;

import com.google.gson.JsonObject;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import io.carillon.api.http.Route.Form;
import io.carillon.api.v1.ListRetainedRequest;
import io.carillon.api.v1.PublishRequest;
import io.netty.handler.codec.http.HttpHeaders;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Makes the request of a call from that of HTTP. */
final class Requests {
    private static final JsonFormat.Parser PARSER = JsonFormat.parser();

    private Requests() {}

    /**
     * Fills the request as the route says.
     *
     * @throws Problem with what is wrong, and how it would be right
     */
    static Message read(
            Route route, Url url, HttpHeaders headers, byte[] body, Message.Builder request)
            throws Problem {
        String rest = Url.decode(url.path().substring(route.fixed().length()));
        if (route.form() != Form.QUERY && route.form() != Form.PUBLISH && !url.query().isEmpty()) {
            throw Problem.invalid(
                    "this route takes no query"
                            + (route.form() == Form.BODY
                                    ? "; send the fields as JSON in the body"
                                    : ""));
        }
        if (route.form() != Form.BODY && route.form() != Form.PUBLISH) {
            requireNoBody(route, body);
        }
        return switch (route.form()) {
            case BODY -> json(body, request);
            case QUERY -> {
                for (Map.Entry<String, String> each : url.query()) {
                    set(request, each.getKey(), each.getValue());
                }
                if (route.field().isPresent()) {
                    set(request, route.field().get(), rest);
                }
                LosslessJson.checkEnums(request);
                yield request.build();
            }
            case PUBLISH ->
                    PublishParameters.read(url, headers)
                            .setTopic(rest)
                            .setPayload(ByteString.copyFrom(body))
                            .build();
            case GET_RETAINED ->
                    ListRetainedRequest.newBuilder()
                            .setFilter(withoutWildcards(rest))
                            .setPayloads(true)
                            .build();
            case DELETE_RETAINED ->
                    PublishRequest.newBuilder()
                            .setTopic(withoutWildcards(rest))
                            .setQos(1)
                            .setRetain(true)
                            .build();
        };
    }

    /** Some HTTP clients send an empty object with every request. */
    private static void requireNoBody(Route route, byte[] body) throws Problem {
        if (!Url.utf8(body, "the body").strip().matches("(\\{\\s*})?")) {
            throw Problem.invalid(
                    "this route takes no body; use the path and query, or send JSON to POST "
                            + Route.PREFIX
                            + route.call());
        }
    }

    private static String withoutWildcards(String topic) throws Problem {
        if (topic.contains("+") || topic.contains("#")) {
            throw Problem.invalid(
                    "a topic has no + or #; filters are taken by GET /api/v1/retained?filter= and MessageService/PurgeRetained");
        }
        return topic;
    }

    private static Message json(byte[] body, Message.Builder request) throws Problem {
        String text = Url.utf8(body, "the body");
        if (!text.isBlank()) {
            merge(text, request, "the body");
            LosslessJson.checkText(text);
            LosslessJson.checkEnums(request);
        }
        return request.build();
    }

    /** Sets a field from a parameter; one of a duration may be a number of seconds. */
    static void set(Message.Builder request, String name, String value) throws Problem {
        FieldDescriptor field =
                request.getDescriptorForType().getFields().stream()
                        .filter(
                                each ->
                                        each.getJsonName().equals(name)
                                                || each.getName().equals(name))
                        .findAny()
                        .orElseThrow(
                                () ->
                                        Problem.invalid(
                                                "there is no parameter '"
                                                        + name
                                                        + "'; "
                                                        + known(request)));
        JsonObject json = new JsonObject();
        json.addProperty(
                name,
                switch (field.getJavaType()) {
                    case BOOLEAN ->
                            value.isEmpty() || value.equals("1")
                                    ? "true"
                                    : value.equals("0") ? "false" : value.toLowerCase(Locale.ROOT);
                    case ENUM -> value.toUpperCase(Locale.ROOT);
                    case MESSAGE -> value.matches("\\d+") ? value + "s" : value;
                    default -> value;
                });
        merge(json.toString(), request.clearField(field), "the parameter " + name);
    }

    private static void merge(String json, Message.Builder request, String what) throws Problem {
        try {
            PARSER.merge(json, request);
        } catch (InvalidProtocolBufferException e) {
            String cause = String.valueOf(e.getMessage()).lines().findFirst().orElse("");
            throw Problem.invalid(
                    what
                            + " can't be read ("
                            + known(request)
                            + "; /api/v1/openapi.json has their types): "
                            + cause);
        }
    }

    private static String known(Message.Builder request) {
        List<String> names =
                request.getDescriptorForType().getFields().stream()
                        .map(FieldDescriptor::getJsonName)
                        .toList();
        return names.isEmpty()
                ? "the call has no fields"
                : "the fields are " + String.join(", ", names);
    }
}
