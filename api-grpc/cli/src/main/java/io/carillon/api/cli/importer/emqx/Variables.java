package io.carillon.api.cli.importer.emqx;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Environment variables: their files, and how EMQX 5 maps them to its configuration. */
final class Variables {
    private static final String PREFIX = "EMQX_";
    private static final Pattern ASSIGNMENT =
            Pattern.compile(
                    "(?m)^\\h*+(?:export\\h++)?([\\w.-]++)\\h*+=\\h*+(?:'([^']*+)'|\"((?:[^\"\\\\]++|\\\\.)*+)\"|(.*))");
    private static final Pattern INDEX = Pattern.compile("[1-9]\\d?");
    private static final int DEPTH_MAX = 16;

    private Variables() {}

    /** Reads lines of NAME=VALUE. {@code expand} gets each value that is not in single quotes. */
    static Map<String, String> read(String text, UnaryOperator<String> expand) {
        Map<String, String> variables = new LinkedHashMap<>();
        for (MatchResult each : ASSIGNMENT.matcher(text).results().toList()) {
            variables.put(
                    each.group(1),
                    each.group(2) != null
                            ? each.group(2)
                            : expand.apply(
                                    each.group(3) != null
                                            ? each.group(3).replaceAll("\\\\([\"\\\\$])", "$1")
                                            : each.group(4).replaceFirst("\\h#.*", "").strip()));
        }
        return variables;
    }

    /**
     * {@code EMQX_A__1__B} sets {@code b} in the first element of {@code a}. A whole value precedes
     * its parts.
     */
    static void apply(Map<String, String> variables, JsonObject config) throws IOException {
        for (Map.Entry<String, String> each : new TreeMap<>(variables).entrySet()) {
            String name = each.getKey();
            if (name.startsWith(PREFIX)) {
                List<String> path =
                        List.of(
                                name.substring(PREFIX.length())
                                        .toLowerCase(Locale.ROOT)
                                        .split("__", DEPTH_MAX));
                var _ = with(config, path, value(name, each.getValue().strip()));
            }
        }
    }

    private static JsonElement value(String name, String text) throws IOException {
        try {
            return text.matches("(?s)[\\[{\"].*")
                    ? Archive.hocon("value = " + text, name).get("value")
                    : new JsonPrimitive(text);
        } catch (IOException e) {
            if (name.startsWith("EMQX_AUTH")) {
                throw e;
            }
            return new JsonPrimitive(text); // such as a list of node names, which is not imported
        }
    }

    private static JsonElement with(
            @Nullable JsonElement old, List<String> path, JsonElement value) {
        if (path.isEmpty()) {
            return merge(old, value);
        }
        String key = path.getFirst();
        List<String> rest = path.subList(1, path.size());
        if (!INDEX.matcher(key).matches()) {
            JsonObject object = old instanceof JsonObject existing ? existing : new JsonObject();
            object.add(key, with(object.get(key), rest, value));
            return object;
        }
        JsonArray array = old instanceof JsonArray existing ? existing : new JsonArray();
        if (old instanceof JsonObject single) {
            array.add(single);
        }
        int index = Integer.parseInt(key) - 1;
        while (array.size() <= index) {
            array.add(new JsonObject());
        }
        array.set(index, with(array.get(index), rest, value));
        return array;
    }

    /** As in HOCON, objects merge, in place, and other values replace. */
    static JsonElement merge(@Nullable JsonElement old, JsonElement value) {
        if (old instanceof JsonObject target && value instanceof JsonObject fields) {
            fields.asMap().forEach((key, each) -> target.add(key, merge(target.get(key), each)));
            return target;
        }
        return value;
    }
}
