package io.carillon.api.cli.manifest;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.carillon.api.cli.connect.Problem;
import io.carillon.api.cli.output.Cell;
import io.carillon.text.TextFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/**
 * Reads YAML or JSON into a tree whose scalars are all text, so that a name or password such as 007
 * keeps its form. Errors never quote a value.
 */
public final class ManifestParser {
    private static final int BYTES_MAX = 64 << 20;
    private static final int DEPTH_MAX = 16;

    private final String file;
    private final Iterator<Event> events;

    private ManifestParser(String file, String text) {
        this.file = file;
        // YAML forbids the tabs that indent some JSON.
        String spaced =
                text.stripLeading().startsWith("{") ? text.replaceAll("(?m)^\t+", " ") : text;
        // With a smaller buffer the library fails on a surrogate pair at its end.
        LoadSettings settings =
                LoadSettings.builder()
                        .setCodePointLimit(BYTES_MAX)
                        .setBufferSize(spaced.length() + 1)
                        .build();
        this.events = new Parse(settings).parseString(spaced).iterator();
    }

    /** Reads a file, or standard input for {@code -}, and resolves its secret references. */
    public static JsonObject read(String file, Map<String, String> environment) {
        try (InputStream in = file.equals("-") ? System.in : Files.newInputStream(Path.of(file))) {
            byte[] bytes = in.readNBytes(BYTES_MAX + 1);
            if (bytes.length > BYTES_MAX) {
                throw Trees.invalid(file + " is larger than 64 MiB; split it");
            }
            JsonObject tree = parse(file, TextFile.decode(bytes));
            new SecretReferences(Path.of(file), environment).resolveIn(tree);
            return tree;
        } catch (NoSuchFileException _) {
            throw new Problem(file + " does not exist");
        } catch (IOException e) {
            throw new Problem("cannot read " + file + ": " + e.getMessage());
        }
    }

    static JsonObject parse(String file, String text) {
        try {
            return new ManifestParser(file, text).document();
        } catch (MarkedYamlEngineException e) {
            throw Trees.invalid(
                    "%s, line %d: invalid YAML: %s"
                            .formatted(file, line(e.getProblemMark()), e.getProblem()));
        } catch (YamlEngineException | IllegalArgumentException _) {
            throw Trees.invalid(
                    file + " is not YAML; remove control characters and invalid escapes");
        }
    }

    private JsonObject document() {
        JsonObject root = null;
        while (events.hasNext()) {
            Event start = events.next();
            JsonElement tree =
                    start.getEventId() == Event.ID.DocumentStart
                            ? value(events.next(), 0)
                            : JsonNull.INSTANCE;
            if (!tree.isJsonNull()) {
                if (root != null || !tree.isJsonObject()) {
                    throw invalid(start, "expected one document with keys and values");
                }
                root = tree.getAsJsonObject();
            }
        }
        if (root == null) {
            throw Trees.invalid(file + " is empty");
        }
        return root;
    }

    private JsonElement value(Event event, int depth) {
        if (depth > DEPTH_MAX) {
            throw invalid(event, "nested more than " + DEPTH_MAX + " levels deep");
        }
        return switch (event.getEventId()) {
            case Scalar -> scalar((ScalarEvent) event);
            case MappingStart -> mapping(depth + 1);
            case SequenceStart -> sequence(depth + 1);
            default ->
                    throw invalid(
                            event, "aliases are not supported; quote a value that starts with *");
        };
    }

    private JsonElement scalar(ScalarEvent event) {
        if (event.getTag().isPresent() || event.getAnchor().isPresent()) {
            throw invalid(
                    event,
                    "tags and anchors are not supported; quote a value that starts with ! or &");
        }
        return event.isPlain() && event.getValue().matches("|~|null")
                ? JsonNull.INSTANCE
                : new JsonPrimitive(event.getValue());
    }

    private JsonObject mapping(int depth) {
        JsonObject mapping = new JsonObject();
        for (Event next = events.next();
                next.getEventId() != Event.ID.MappingEnd;
                next = events.next()) {
            if (!(next instanceof ScalarEvent key)) {
                throw invalid(next, "a key must be text");
            }
            if (mapping.has(key.getValue())) {
                throw invalid(key, "duplicate key " + Cell.printable(key.getValue()));
            }
            mapping.add(key.getValue(), value(events.next(), depth));
        }
        return mapping;
    }

    private JsonArray sequence(int depth) {
        JsonArray sequence = new JsonArray();
        for (Event next = events.next();
                next.getEventId() != Event.ID.SequenceEnd;
                next = events.next()) {
            sequence.add(value(next, depth));
        }
        return sequence;
    }

    private Problem invalid(Event event, String cause) {
        return Trees.invalid("%s, line %d: %s".formatted(file, line(event.getStartMark()), cause));
    }

    private static int line(Optional<Mark> mark) {
        return mark.map(Mark::getLine).orElse(0) + 1;
    }
}
