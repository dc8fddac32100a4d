package io.carillon.config.auth;

import io.carillon.config.schema.Mapping;
import io.carillon.config.schema.Masking;
import io.carillon.config.schema.ValueType;
import java.util.regex.Pattern;

/** The type of a key that names the origin of each client attribute. */
public final class AttributeMapping {
    public static final Pattern NAME = Pattern.compile("[A-Za-z0-9_-]{1,64}");

    private AttributeMapping() {}

    static Mapping<String> to(ValueType<String> origin) {
        return new Mapping<>(
                NAME,
                "an attribute name of letters, digits, _ and -",
                origin,
                (_, text) -> Masking.urlsIn(text));
    }
}
