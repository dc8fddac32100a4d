package io.carillon.deploy;

import com.google.gson.Gson;
import com.google.gson.JsonDeserializer;
import com.google.gson.JsonObject;
import com.marcnuri.helm.Helm;
import com.marcnuri.helm.InstallCommand;
import com.marcnuri.helm.TemplateCommand;
import io.kubernetes.client.common.KubernetesObject;
import io.kubernetes.client.openapi.JSON;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.schema.CoreSchema;

/**
 * Helm's rendering of the chart in {@code helm/carillon} for one set of values.
 *
 * @param objects the rendered Kubernetes objects
 */
record Chart(List<JsonObject> objects) {
    static final Path FOLDER = Path.of("../helm/carillon").toAbsolutePath().normalize();
    static final String NAMESPACE = "iot";

    /** Lets tests that are not about node certificates do without one. */
    static final Path PLAINTEXT = Path.of("src/test/resources/helm/plaintext.yaml");

    private static final String KUBERNETES = "1.35.0";

    static {
        // The client decodes the data of Secrets with Okio, which is not on the class path.
        JsonDeserializer<byte[]> base64 =
                (json, _, _) -> Base64.getDecoder().decode(json.getAsString());
        JSON.setGson(
                JSON.getGson().newBuilder().registerTypeAdapter(byte[].class, base64).create());
    }

    static void copyTo(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(FOLDER)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path copy = directory.resolve(FOLDER.relativize(file));
                Files.createDirectories(copy.getParent());
                Files.copy(file, copy);
            }
        }
    }

    /**
     * Renders the chart.
     *
     * @param values values files, of which later ones win
     * @throws IllegalStateException if Helm or the chart rejects the values, with the reason
     */
    static Chart render(Path... values) {
        return renderFrom(FOLDER, values);
    }

    static Chart render(Path directory, String values) throws IOException {
        return render(Files.writeString(directory.resolve("values.yaml"), values));
    }

    /** Renders the chart with one of the examples in its {@code ci} directory. */
    static Chart example(String name) {
        return render(FOLDER.resolve("ci/" + name + ".yaml"));
    }

    static Chart renderFrom(Path folder, Path... values) {
        return renderExactly(
                folder,
                Stream.concat(Stream.of(PLAINTEXT), Stream.of(values)).toArray(Path[]::new));
    }

    /** Renders the chart without {@link #PLAINTEXT}. */
    static Chart renderExactly(Path folder, Path... values) {
        TemplateCommand command =
                new Helm(folder)
                        .template()
                        .withName("carillon")
                        .withNamespace(NAMESPACE)
                        .withKubeVersion(KUBERNETES);
        Stream.of(values).forEach(command::withValuesFile);
        return parse(command.call());
    }

    static Chart parse(String manifest) {
        List<JsonObject> objects = new ArrayList<>();
        for (Object document : yaml(manifest)) {
            if (document != null) {
                objects.add(new Gson().toJsonTree(document).getAsJsonObject());
            }
        }
        return new Chart(objects);
    }

    static String notes(Path... values) {
        InstallCommand command =
                new Helm(FOLDER)
                        .install()
                        .clientOnly()
                        .dryRun()
                        .withName("carillon")
                        .withNamespace(NAMESPACE)
                        .withKubeVersion(KUBERNETES)
                        .withValuesFile(PLAINTEXT);
        Stream.of(values).forEach(command::withValuesFile);
        String output = command.call().getOutput();
        return output.substring(output.indexOf("NOTES:"));
    }

    /** The documents of a YAML text, which may have merge keys. */
    static Iterable<Object> yaml(String text) {
        return new Load(LoadSettings.builder().setSchema(new CoreSchema()).build())
                .loadAllFromString(text);
    }

    <T extends KubernetesObject> T get(Class<T> type, String name) {
        return all(type).stream()
                .filter(object -> name.equals(object.getMetadata().getName()))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no " + type + " named " + name));
    }

    JsonObject spec(String kind, String name) {
        return objects.stream()
                .filter(object -> object.get("kind").getAsString().equals(kind))
                .filter(
                        object ->
                                object.getAsJsonObject("metadata")
                                        .get("name")
                                        .getAsString()
                                        .equals(name))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no " + kind + " named " + name))
                .getAsJsonObject("spec");
    }

    <T extends KubernetesObject> T only(Class<T> type) {
        List<T> all = all(type);
        if (all.size() != 1) {
            throw new AssertionError(all.size() + " objects of " + type);
        }
        return all.getFirst();
    }

    <T extends KubernetesObject> List<T> all(Class<T> type) {
        String kind = type.getSimpleName().replaceFirst("^V\\d", "");
        return objects.stream()
                .filter(object -> object.get("kind").getAsString().equals(kind))
                .map(object -> JSON.getGson().fromJson(object, type))
                .toList();
    }
}
