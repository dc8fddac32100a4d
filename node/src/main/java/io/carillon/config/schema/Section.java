package io.carillon.config.schema;

import java.util.List;
import java.util.stream.Stream;

/**
 * A top-level part of the configuration and its keys, in the order in which they are shown.
 *
 * @param name the first segment of the path of all its keys
 * @param comment one line that says what it is about
 */
public record Section(String name, String comment, List<Key<?>> keys) {
    public Section {
        keys = List.copyOf(keys);
        for (Key<?> key : keys) {
            if (!key.section().equals(name)) {
                throw new IllegalArgumentException(key.path() + " is not in section " + name);
            }
        }
    }

    public static Section of(String name, String comment, KeyGroup... groups) {
        return new Section(
                name, comment, Stream.of(groups).flatMap(each -> each.all().stream()).toList());
    }
}
