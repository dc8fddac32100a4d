package io.carillon.config.auth;

import io.carillon.config.schema.Key;
import io.carillon.config.schema.KeyGroup;
import io.carillon.config.schema.Types;
import java.util.List;
import java.util.stream.Stream;

/** What separates groups or roles that arrive as one string. */
public enum NameSeparator {
    NONE,
    SPACE,
    COMMA;

    public List<String> split(String text) {
        Stream<String> names =
                switch (this) {
                    case NONE -> Stream.of(text);
                    case SPACE -> Stream.of(text.split("\\s+"));
                    case COMMA -> Stream.of(text.split(",")).map(String::strip);
                };
        return names.filter(name -> !name.isBlank()).toList();
    }

    static Key<NameSeparator> key(KeyGroup keys, String path) {
        return keys.optional(
                path,
                Types.choice(NameSeparator.class),
                "space",
                "Separator of several names in one string: space, comma or none; by default, only scopes are split");
    }
}
