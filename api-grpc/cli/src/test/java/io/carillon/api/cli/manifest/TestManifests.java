package io.carillon.api.cli.manifest;

import com.google.gson.JsonObject;
import io.carillon.text.InvisibleCharacters;
import java.io.StringReader;

final class TestManifests {
    private TestManifests() {}

    static JsonObject parse(String file, String text) {
        return ManifestParser.parse(file, new StringReader(text), new InvisibleCharacters(), null);
    }
}
