package io.carillon.auth.acl;

import java.util.List;
import java.util.Map;

/** A node of a YAML file, with its first line. All scalars are text. */
sealed interface Yaml {
    int line();

    record Text(int line, String value) implements Yaml {}

    record Items(int line, List<Yaml> items) implements Yaml {}

    record Fields(int line, Map<String, Yaml> fields) implements Yaml {}
}
