package io.carillon.api.cli.manifest;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.carillon.api.cli.connect.Problem;
import io.carillon.api.v1.PutUserRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Manifests are written and read in parts. */
@Tag("slow")
final class StreamingTest {
    @Test
    void partsFormOneDocumentOfWhichNoPrefixIsAccepted() {
        for (boolean json : List.of(true, false)) {
            StringBuilder text = new StringBuilder();
            DocumentWriter writer =
                    json
                            ? DocumentWriter.json(text::append, true)
                            : DocumentWriter.yaml(text::append, ManifestText.FIRST_LINE + "\n");
            JsonObject users = new JsonObject();
            writer.open("users", new JsonObject());
            for (String odd :
                    List.of(
                            "blank\n\n",
                            "a\n" + ManifestText.LAST_LINE + "\n",
                            "007",
                            "last\n\n")) {
                users.add(odd, Trees.entry("description", new JsonPrimitive(odd)));
                writer.append(Trees.entry(odd, users.get(odd)));
                writer.append(new JsonObject());
            }
            writer.finish();
            String whole = (text + (json ? "" : ManifestText.LAST_LINE)).strip();
            assertEquals(Trees.entry("users", users), TestManifests.parse("file", whole));
            assertEquals(
                    Trees.entry("users", users),
                    TestManifests.parse("file", whole.replace("\n", "\r\n")));
            for (int length = 0; length < whole.length(); length++) {
                String cut = whole.substring(0, length);
                assertThrows(Problem.class, () -> TestManifests.parse("file", cut), cut);
            }
        }
    }

    @Test
    void onlyAnExplicitNullRemovesAKey() {
        assertThrows(Problem.class, () -> TestManifests.parse("file", "tls:\n"));
        assertEquals(JsonNull.INSTANCE, TestManifests.parse("file", "tls: null").get("tls"));
    }

    @Test
    void surrogatePairsSurviveTheEndOfABuffer() {
        String bells = "🔔".repeat(20_000);
        for (String key : List.of("a", "ab")) {
            assertEquals(
                    bells, TestManifests.parse("file", key + ": " + bells).get(key).getAsString());
        }
    }

    @Test
    void usersKeepTheirOrderAcrossTheTemporaryFile() {
        List<String> names = IntStream.range(0, 20_000).mapToObj(Integer::toString).toList();
        List<String> read = new ArrayList<>();
        try (UserSpool spool = new UserSpool()) {
            names.forEach(
                    name ->
                            spool.add(
                                    PutUserRequest.newBuilder()
                                            .setName(name)
                                            .setDescription("x".repeat(1_000))
                                            .build()));
            spool.drain(batch -> batch.forEach(user -> read.add(user.getName())));
        }
        assertEquals(names, read);
    }
}
