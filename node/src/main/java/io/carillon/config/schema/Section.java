package io.carillon.config.schema;

import java.util.List;
import java.util.stream.Stream;

/**
 * A top-level section of the configuration, with its keys in display order.
 *
 * @param name the first path segment of all its keys
 * @param comment a one-line description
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
