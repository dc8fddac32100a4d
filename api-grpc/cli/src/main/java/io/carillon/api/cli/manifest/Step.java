package io.carillon.api.cli.manifest;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import io.carillon.api.cli.output.Cell;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * A planned or committed change, as it is reported. Values have no secrets.
 *
 * @param action create, update or delete
 */
public record Step(
        String action,
        String section,
        String name,
        Collection<String> keys,
        JsonElement before,
        JsonElement after,
        String remark) {
    public JsonObject json() {
        JsonObject change = new JsonObject();
        change.addProperty("action", action);
        change.addProperty("section", section);
        change.addProperty("name", name);
        JsonArray changed = new JsonArray();
        keys.forEach(changed::add);
        change.add("keys", changed);
        change.addProperty("remark", remark);
        change.add("before", before);
        change.add("after", after);
        return change;
    }

    /** One line, and optionally one for each value that is removed or added. */
    public String text(boolean withValues) {
        String changed =
                action.equals("update") && !keys.isEmpty()
                        ? " (" + String.join(", ", keys) + ")"
                        : "";
        List<String> lines =
                new ArrayList<>(
                        List.of(
                                (action + " " + section + "." + name + changed + " " + remark)
                                        .strip()));
        if (withValues) {
            compare("", before, after, lines);
        }
        return lines.stream()
                .map(line -> Cell.printable(line) + System.lineSeparator())
                .collect(Collectors.joining());
    }

    private void compare(String path, JsonElement old, JsonElement next, List<String> lines) {
        if (old.isJsonObject() || next.isJsonObject()) {
            Set<String> fields = new TreeSet<>(fields(old).keySet());
            fields.addAll(fields(next).keySet());
            for (String key : fields) {
                compare(
                        path.isEmpty() ? key : path + "." + key,
                        fields(old).getOrDefault(key, JsonNull.INSTANCE),
                        fields(next).getOrDefault(key, JsonNull.INSTANCE),
                        lines);
            }
        } else if (!old.equals(next)) {
            Set<JsonElement> kept = new HashSet<>(items(old));
            kept.retainAll(new HashSet<>(items(next)));
            boolean reordered = kept.containsAll(items(old)) && kept.containsAll(items(next));
            String label = (path.isEmpty() ? name : path) + ": ";
            items(old).stream()
                    .filter(item -> reordered || !kept.contains(item))
                    .forEach(item -> lines.add("  - " + label + item));
            items(next).stream()
                    .filter(item -> reordered || !kept.contains(item))
                    .forEach(item -> lines.add("  + " + label + item));
        }
    }

    private static Map<String, JsonElement> fields(JsonElement value) {
        return value instanceof JsonObject mapping ? mapping.asMap() : Map.of();
    }

    private static List<JsonElement> items(JsonElement value) {
        if (value instanceof JsonArray list) {
            return list.asList();
        }
        return value.isJsonNull() ? List.of() : List.of(value);
    }
}
