package io.carillon.check.campaign;

import io.carillon.compare.CompareException;
import io.carillon.compare.RunReport;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A JSON object with type-checked access to its members.
 *
 * @param file that it is from, for messages
 */
record JsonObject(String file, Map<?, ?> values) {

    /**
     * The document in a file.
     *
     * @throws CompareException if it cannot be read, or is no object
     */
    static JsonObject read(Path file) throws CompareException {
        return new JsonObject(file.toString(), RunReport.read(file).values());
    }

    long number(String key) throws CompareException {
        if (values.get(key) instanceof Number number) {
            return Math.round(number.doubleValue());
        }
        throw invalid(key, "a number");
    }

    boolean bool(String key) throws CompareException {
        if (values.get(key) instanceof Boolean truth) {
            return truth;
        }
        throw invalid(key, "true or false");
    }

    String text(String key) throws CompareException {
        if (values.get(key) instanceof String text) {
            return text;
        }
        throw invalid(key, "a text");
    }

    /** True if there is such a key with anything but null. */
    boolean has(String key) {
        return values.get(key) != null;
    }

    List<String> texts(String key) throws CompareException {
        return list(key).stream().map(String::valueOf).toList();
    }

    List<Long> numbers(String key) throws CompareException {
        return list(key).stream()
                .filter(Number.class::isInstance)
                .map(each -> Math.round(((Number) each).doubleValue()))
                .toList();
    }

    JsonObject object(String key) throws CompareException {
        if (values.get(key) instanceof Map<?, ?> map) {
            return new JsonObject(file, map);
        }
        throw invalid(key, "an object");
    }

    List<JsonObject> objects(String key) throws CompareException {
        return list(key).stream().map(this::object).toList();
    }

    /** The parts of an object that has as many as there happen to be. */
    Map<String, JsonObject> objectsByKey(String key) throws CompareException {
        return byKey(key, this::object);
    }

    Map<String, Long> numbersByKey(String key) throws CompareException {
        return byKey(key, value -> value instanceof Number number ? number.longValue() : 0L);
    }

    private <V> Map<String, V> byKey(String key, Function<@Nullable Object, V> value)
            throws CompareException {
        if (values.get(key) instanceof Map<?, ?> map) {
            Map<String, V> parts = new LinkedHashMap<>();
            map.forEach((name, part) -> parts.put(String.valueOf(name), value.apply(part)));
            return parts;
        }
        throw invalid(key, "an object");
    }

    private List<?> list(String key) throws CompareException {
        if (values.get(key) instanceof List<?> list) {
            return list;
        }
        throw invalid(key, "a list");
    }

    private JsonObject object(@Nullable Object value) {
        return new JsonObject(file, value instanceof Map<?, ?> map ? map : Map.of());
    }

    private CompareException invalid(String key, String what) {
        return new CompareException("%s: %s is not %s".formatted(file, key, what));
    }
}
