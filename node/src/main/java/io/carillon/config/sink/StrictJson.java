package io.carillon.config.sink;

import com.google.gson.JsonElement;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.Strictness;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import java.io.IOException;
import java.io.StringReader;
import org.jspecify.annotations.Nullable;

/** Parses JSON strictly, as RFC 8259 defines it. */
public final class StrictJson {
    private StrictJson() {}

    /** Returns null unless the text is exactly one JSON value. */
    public static @Nullable JsonElement parse(String text) {
        JsonReader reader = new JsonReader(new StringReader(text));
        reader.setStrictness(Strictness.STRICT);
        try {
            JsonElement value = JsonParser.parseReader(reader);
            return !text.isBlank() && reader.peek() == JsonToken.END_DOCUMENT ? value : null;
        } catch (JsonParseException | IOException e) {
            return null;
        }
    }
}
