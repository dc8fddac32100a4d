package io.carillon.auth.acl;

import io.carillon.auth.acl.Yaml.Fields;
import io.carillon.auth.acl.Yaml.Items;
import io.carillon.auth.acl.Yaml.Text;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** The fields of a map, read as what they have to be; what they are not is a fault. */
record YamlFields(Fields all, AclProblems faults) {

    /** Adds a fault for each field that is none of these. */
    void allow(String... known) {
        List<String> names = List.of(known);
        all.fields()
                .forEach(
                        (name, value) -> {
                            if (!names.contains(name)) {
                                faults.add(
                                        value.line(),
                                        "unknown key '"
                                                + name
                                                + "'; use one of "
                                                + String.join(", ", names));
                            }
                        });
    }

    boolean has(String name) {
        return all.fields().containsKey(name);
    }

    /** A field's text, or those in its list; nothing if there is no such field. */
    List<Text> texts(String name) {
        List<Text> texts = new ArrayList<>();
        Yaml value = all.fields().get(name);
        if (value instanceof Items(int line, List<Yaml> items)) {
            items.forEach(item -> text(name, item, texts));
            if (items.isEmpty()) {
                faults.add(line, "'" + name + "' has an empty list; add an item or remove the key");
            }
        } else if (value != null) {
            text(name, value, texts);
        }
        return texts;
    }

    private void text(String name, Yaml value, List<Text> texts) {
        if (value instanceof Text text && !text.value().isEmpty()) {
            texts.add(text);
        } else {
            faults.add(
                    value.line(),
                    "'" + name + "' takes a text or a list of them; one with a # needs quotes");
        }
    }

    Set<String> names(String name) {
        Set<String> names = new LinkedHashSet<>();
        texts(name).forEach(text -> names.add(text.value()));
        return names;
    }

    /** Which of several words a field has; the first if there is no such field. */
    String choice(String name, String... words) {
        Yaml value = all.fields().get(name);
        if (value == null) {
            return words[0];
        }
        if (value instanceof Text(int _, String given)) {
            // Booleans as YAML has them, and programs in Python write them.
            String word =
                    List.of("True", "TRUE", "False", "FALSE").contains(given)
                            ? given.toLowerCase(Locale.ROOT)
                            : given;
            if (List.of(words).contains(word)) {
                return word;
            }
        }
        faults.add(value.line(), "'" + name + "' is one of " + String.join(", ", words));
        return words[0];
    }

    /** The clients that a rule names. */
    ClientSelector selector() {
        return new ClientSelector(
                names("user"),
                names("client"),
                names("group"),
                choice("anonymous", "false", "true").equals("true"));
    }
}
