package io.carillon.api.cli.importer.mosquitto;

import io.carillon.api.cli.connect.Problem;
import io.carillon.api.cli.importer.Findings;
import io.carillon.api.cli.importer.ImportPlan;
import io.carillon.api.cli.importer.SourceFiles;
import io.carillon.api.text.TextFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Reads all that a folder of Mosquitto has, or its configuration names. */
public final class MosquittoImport {
    private final Path folder;
    private final ConfFile conf;
    private final ImportPlan plan = new ImportPlan();
    private final Findings findings = plan.findings();

    private MosquittoImport(Path folder, ConfFile conf) {
        this.folder = folder;
        this.conf = conf;
    }

    /**
     * Reads the folder.
     *
     * @param skipped client ids whose sessions stay behind
     * @throws Problem if a file is missing or damaged
     */
    public static ImportPlan read(Path folder, List<String> skipped) {
        Path file = folder.resolve("mosquitto.conf");
        boolean configured = Files.exists(file);
        if (!configured && !Files.exists(folder.resolve("mosquitto.db"))) {
            throw new Problem(
                    Problem.Kind.NOT_FOUND,
                    "there is neither mosquitto.conf nor mosquitto.db in "
                            + folder
                            + "; name the folder that has them, such as /etc/mosquitto");
        }
        MosquittoImport reader =
                new MosquittoImport(
                        folder, configured ? ConfFile.read(folder, file) : new ConfFile(folder));
        if (configured) {
            GeneralSettings.translate(reader.conf, reader.plan);
            ListenerSettings.translate(reader.conf, reader.plan);
        }
        Predicate<String> isBridge = BridgeSettings.translate(reader.conf, reader.plan);
        boolean provesNames = reader.readAccess() || !configured;
        reader.readState(provesNames, id -> skipped.contains(id) || isBridge.test(id));
        reader.conf.reportUnread(reader.findings);
        return reader.plan;
    }

    /** Returns whether Mosquitto checked the names of users. */
    private boolean readAccess() {
        Options general = conf.general();
        List<String> passwords = general.all("password_file");
        passwords.stream().distinct().forEach(name -> readPasswords(require(name)));
        List<String> plugins =
                Stream.of("plugin", "auth_plugin", "global_plugin")
                        .flatMap(key -> general.all(key).stream())
                        .toList();
        plugins.stream()
                .filter(name -> !isDynamicSecurity(name))
                .forEach(
                        name ->
                                findings.leftOut(
                                        "plugin",
                                        name,
                                        "its log-ins and rules are not enforced here: see auth.http and acl.file"));
        if (plugins.stream().anyMatch(MosquittoImport::isDynamicSecurity)) {
            Path file =
                    require(
                            general.last("plugin_opt_config_file")
                                    .or(() -> general.last("auth_opt_config_file"))
                                    .orElse("dynamic-security.json"));
            DynamicSecurity.read(file.toString(), SourceFiles.text(file), plan);
        }
        for (String name : general.all("acl_file").stream().distinct().toList()) {
            if (plan.files().containsKey("acl.file")) {
                findings.leftOut(
                        "access file", name, "a broker has one file of rules: add these to it");
            } else {
                String text = SourceFiles.text(require(name));
                // Carillon refuses an empty file, which in Mosquitto forbids everything.
                plan.files()
                        .put(
                                "acl.file",
                                text.lines()
                                                .allMatch(
                                                        line ->
                                                                line.isBlank()
                                                                        || line.strip()
                                                                                .startsWith("#"))
                                        ? new ImportPlan.GeneratedFile("acl.yaml", "rules: []\n")
                                        : new ImportPlan.GeneratedFile("acl", text));
            }
        }
        return !passwords.isEmpty()
                || !plugins.isEmpty()
                || "cn".equals(plan.settings().get("auth.certificate.userName"));
    }

    private static boolean isDynamicSecurity(String plugin) {
        return plugin.contains("dynamic_security");
    }

    private void readPasswords(Path file) {
        int number = 0;
        for (String line : SourceFiles.text(file).lines().map(TextFile::strip).toList()) {
            number++;
            if (line.isEmpty() || line.startsWith("#")) {
                continue;
            }
            String[] fields = line.split(":", 3);
            if (fields.length > 1 && TextFile.strip(fields[1]).matches("\\$(6|7|argon2id)\\$.+")) {
                plan.addUser(TextFile.strip(fields[0]), TextFile.strip(fields[1]));
            } else {
                findings.leftOut(
                        "user",
                        file.getFileName() + ":" + number,
                        "the line is not USER:HASH; mosquitto_passwd -U hashes passwords");
            }
        }
    }

    private void readState(boolean provesNames, Predicate<String> skipped) {
        Options general = conf.general();
        boolean persists = general.flag("persistence").orElse(false);
        String name =
                general.last("persistence_location").map(location -> location + "/").orElse("")
                        + general.last("persistence_file").orElse("mosquitto.db");
        Optional<Path> file = conf.find(name);
        if (file.isEmpty()) {
            findings.leftOut(
                    "state",
                    name,
                    persists
                            ? "there is no such file: stop Mosquitto, which writes it, and copy it into "
                                    + folder
                            : "Mosquitto keeps it only with 'persistence true'");
            return;
        }
        findings.imported("source", file.get().toString());
        ByteBuffer bytes = SourceFiles.bytes(file.get());
        plan.stateFrom(bytes);
        new PersistedState(PersistenceFile.read(file.get().toString(), bytes), plan)
                .translate(provesNames, skipped);
    }

    private Path require(String name) {
        Path file = conf.require(name);
        findings.imported("source", file.toString());
        return file;
    }
}
