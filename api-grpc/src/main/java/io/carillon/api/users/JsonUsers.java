package io.carillon.api.users;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.Strictness;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import io.carillon.api.Refused;
import io.carillon.api.v1.ImportedUser;
import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** Reads users from JSON Lines. */
final class JsonUsers {
    private JsonUsers() {}

    static void read(String text, UserImportReport report, Consumer<ImportedUser> users) {
        Iterator<String> lines = text.lines().iterator();
        for (long number = 1; lines.hasNext(); number++) {
            String line = lines.next();
            try {
                if (!line.isBlank()) {
                    users.accept(parse(line, report).setLine(number).build());
                }
            } catch (Refused e) {
                report.fail(number, e.getMessage());
            }
        }
    }

    private static ImportedUser.Builder parse(String line, UserImportReport report) throws Refused {
        ImportedUser.Builder user = ImportedUser.newBuilder();
        Set<UserField> seen = EnumSet.noneOf(UserField.class);
        try (JsonReader in = new JsonReader(new StringReader(line))) {
            in.setStrictness(Strictness.STRICT);
            in.beginObject();
            while (in.hasNext()) {
                String key = in.nextName();
                UserField field = UserField.of(key);
                if (field == null) {
                    report.ignore(key);
                    in.skipValue();
                } else if (seen.add(field)) {
                    value(in, field, user);
                } else {
                    throw UserList.invalid("two keys give the " + field + "; remove one");
                }
            }
            in.endObject();
            var _ = in.peek(); // rejects trailing text
            return user;
        } catch (IOException | IllegalStateException _) {
            throw UserList.invalid("invalid JSON; each line must be one complete object");
        }
    }

    private static void value(JsonReader in, UserField field, ImportedUser.Builder user)
            throws IOException, Refused {
        JsonToken type = in.peek();
        if (type == JsonToken.NULL) {
            in.nextNull();
        } else if (type == JsonToken.BOOLEAN
                && (field == UserField.DISABLED || field == UserField.ENABLED)) {
            field.set(user, String.valueOf(in.nextBoolean()));
        } else if (type == JsonToken.BEGIN_ARRAY && field == UserField.GROUPS) {
            user.setReplaceGroups(true).addAllGroups(texts(in, field));
        } else if (type == JsonToken.BEGIN_ARRAY && field == UserField.PASSWORD_HASH) {
            user.addAllPasswordHashes(texts(in, field));
        } else {
            field.set(user, text(in, field));
        }
    }

    private static List<String> texts(JsonReader in, UserField field) throws IOException, Refused {
        List<String> texts = new ArrayList<>();
        in.beginArray();
        while (in.hasNext()) {
            texts.add(text(in, field));
        }
        in.endArray();
        return texts;
    }

    private static String text(JsonReader in, UserField field) throws IOException, Refused {
        if (in.peek() != JsonToken.STRING && in.peek() != JsonToken.NUMBER) {
            throw UserList.invalid(field + " must be a string");
        }
        String text = in.nextString();
        if (!UTF_8.newEncoder().canEncode(text)) {
            throw UserList.invalid(field + " is not valid Unicode");
        }
        return text;
    }
}
