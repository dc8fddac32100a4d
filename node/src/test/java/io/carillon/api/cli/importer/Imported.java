package io.carillon.api.cli.importer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.carillon.api.v1.ImportResult;
import io.carillon.auth.Identity;
import io.carillon.auth.acl.AclException;
import io.carillon.auth.acl.AclFile;
import io.carillon.auth.password.PasswordFile;
import io.carillon.auth.password.PasswordFileException;
import io.carillon.auth.password.PasswordHash;
import io.carillon.config.CarillonConfig;
import io.carillon.config.ConfigException;
import io.carillon.config.ConfigReader;
import io.carillon.config.listener.TopicPrefix;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.Topic;
import io.carillon.mqtt.packet.TopicFilter;
import io.carillon.node.Broker;
import io.carillon.node.deployment.StartException;
import io.carillon.node.process.FileCheck;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The output directory of an import, as a node reads it. */
public record Imported(ImportPlan plan, Path folder) {
    public static Imported write(ImportPlan plan, Path folder) {
        ConfigFolder.write(plan, folder, false);
        return new Imported(plan, folder);
    }

    public static byte[] sample(String name) throws IOException {
        try (InputStream in =
                Objects.requireNonNull(Imported.class.getResourceAsStream(name), name)) {
            return in.readAllBytes();
        }
    }

    /** Fails if a node would refuse the configuration. */
    public CarillonConfig config() throws ConfigException {
        return new ConfigReader(Map.of(), "host")
                .read(Optional.of(folder.resolve("carillon.yaml")), List.of())
                .config();
    }

    /** The topic prefixes of the listeners that have one. */
    public List<String> topicPrefixes() throws ConfigException {
        return config().listeners().values().stream()
                .flatMap(listener -> listener.access().topicPrefix().stream())
                .map(TopicPrefix::text)
                .toList();
    }

    /** Runs {@code --check} and starts a node, with each listener on a free port. */
    public Broker start() throws ConfigException, StartException {
        assertEquals(0, FileCheck.run(config(), System.out, System.err));
        List<String> sets =
                new ArrayList<>(
                        List.of(
                                "admin.enabled=false",
                                "http.enabled=false",
                                "node.eventLoops=1",
                                "auth.passwords.failuresMax=1000"));
        config().listeners()
                .keySet()
                .forEach(name -> sets.add("listeners." + name + ".bind=127.0.0.1:0"));
        Broker broker =
                Broker.startInMemory(
                        new ConfigReader(Map.of(), "host")
                                .read(Optional.of(folder.resolve("carillon.yaml")), sets));
        broker.serving().join();
        return broker;
    }

    /** The names in the report's lines of that kind that announce a loss of access. */
    public List<String> losses(String kind) {
        return plan.findings().report(false).getLinesList().stream()
                .filter(line -> line.getLosesAccess() && line.getKind().equals(kind))
                .flatMap(line -> line.getNamesList().stream())
                .toList();
    }

    public boolean logsIn(String user, String password) throws PasswordFileException, IOException {
        if (PasswordFile.open(folder.resolve("users")).users().find(user).isEmpty()) {
            return false;
        }
        String line =
                Files.readAllLines(folder.resolve("users")).stream()
                        .filter(each -> each.startsWith(user + ":"))
                        .findFirst()
                        .orElseThrow();
        return PasswordHash.parse(line.substring(user.length() + 1))
                .matches(password.getBytes(UTF_8));
    }

    public AclFile rules() throws AclException {
        return AclFile.open(
                folder.resolve(Objects.requireNonNull(plan.files().get("acl.file")).name()),
                plan.settings().containsKey("acl.mosquittoSemantics"));
    }

    public boolean mayPublish(@Nullable String user, String topic) throws AclException {
        return rules().mayPublish(client(user), Topic.of(topic), QoS.AT_LEAST_ONCE, false);
    }

    public boolean maySubscribe(@Nullable String user, String filter) throws AclException {
        return rules().maySubscribe(client(user), TopicFilter.of(filter), QoS.AT_LEAST_ONCE);
    }

    public static Identity client(@Nullable String user) {
        return Identity.absent("some-client", user, Set.of());
    }

    public List<String> names(ImportResult.Outcome outcome, String kind) {
        return plan.findings().report(false).getLinesList().stream()
                .filter(line -> line.getOutcome() == outcome && line.getKind().equals(kind))
                .flatMap(line -> line.getNamesList().stream())
                .toList();
    }
}
