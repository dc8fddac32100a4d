package io.carillon.api.cli.manifest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.google.gson.JsonObject;
import io.carillon.api.cli.connect.Problem;
import io.carillon.testing.Cost;
import io.carillon.text.InvisibleCharacters;
import java.io.StringReader;

/** Any manifest either parses to a tree that survives a round trip, or yields a clear error. */
final class ManifestFuzzTest {
    @FuzzTest
    void anyFile(byte[] data) {
        Cost.check(data.length, () -> read(new String(data, UTF_8)));
    }

    private static void read(String text) {
        JsonObject tree;
        try {
            tree = TestManifests.parse("file", text);
        } catch (Problem _) {
            return;
        }
        assertEquals(tree, TestManifests.parse("file", Trees.yaml(tree)));
        assertEquals(tree, streamed(text));
    }

    /** Parses the text as {@code apply} does, one user at a time. */
    private static JsonObject streamed(String text) {
        JsonObject users = new JsonObject();
        JsonObject tree =
                ManifestParser.parse(
                        "file",
                        new StringReader(text),
                        new InvisibleCharacters(),
                        (name, user) -> users.asMap().put(name, user) == null);
        if (!users.isEmpty()) {
            tree.add(UserCalls.SECTION, users);
        }
        return tree;
    }
}
