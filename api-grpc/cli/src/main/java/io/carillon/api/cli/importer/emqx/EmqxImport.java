package io.carillon.api.cli.importer.emqx;

import com.google.gson.JsonParseException;
import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.carillon.api.cli.connect.Problem;
import io.carillon.api.cli.importer.ImportPlan;
import io.carillon.api.cli.importer.Json;
import io.carillon.api.cli.importer.SourceFiles;
import io.carillon.api.cli.importer.acl.Placeholders;
import io.carillon.text.TextFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** Reads an export of EMQX: the archive of version 5, or the JSON of 4.3 and 4.4. */
public final class EmqxImport {
    private static final short GZIP = 0x1F8B;

    private EmqxImport() {}

    /**
     * Reads the file.
     *
     * @throws Problem if it is missing, damaged or something else
     */
    public static ImportPlan read(Path file, Set<String> ignored) {
        return read(file.toString(), SourceFiles.bytes(file), ignored);
    }

    static ImportPlan read(String name, ByteBuffer bytes, Set<String> ignored) {
        ImportPlan plan = new ImportPlan(ignored);
        plan.stateFrom(bytes);
        ByteString content = UnsafeByteOperations.unsafeWrap(bytes);
        try {
            if (bytes.remaining() > 2 && bytes.getShort(0) == GZIP) {
                translate(Archive.read(content.newInput()), plan);
            } else if (name.endsWith(".conf") || name.endsWith(".hocon")) {
                translate(Archive.ofConfig(Path.of(name)), plan);
                plan.findings()
                        .gains(
                                "setting",
                                "EMQX_*",
                                "environment variables, dashboard changes and the built-in database are not in this file");
            } else {
                JsonExport.translate(Json.parse(TextFile.decode(content.toByteArray())), plan);
            }
        } catch (JsonParseException e) {
            throw unreadable(name, Json.cause(e));
        } catch (IOException | IllegalArgumentException e) {
            throw unreadable(name, Objects.requireNonNullElse(e.getMessage(), "it is truncated"));
        }
        // In EMQX a session is whose who has its client id.
        plan.settings().put("auth.takeover", "any");
        plan.settings().put("mqtt.queuePrefix", true);
        plan.settings().put("acl.dropDeniedWill", true);
        plan.findings()
                .dropped(
                        "listener",
                        "remote clients",
                        "listeners are not imported, and the default ones bind loopback: add listeners.NAME");
        plan.findings()
                .loses(
                        "default",
                        "anonymous clients",
                        "are accepted only from this host and only if no authentication is configured; their user"
                                + " names are ignored: see auth.allowAnonymous");
        plan.findings()
                .changed(
                        "default",
                        "$delayed/ and $exclusive/",
                        "are ordinary topics here; set delayed.enabled for delayed publish");
        plan.findings()
                .leftOut(
                        "state",
                        "sessions",
                        "EMQX does not export them: clients must subscribe again");
        return plan;
    }

    private static void translate(Archive archive, ImportPlan plan) {
        List<String> superusers = Authentication.translate(archive, plan);
        RuleList rules = new RuleList(plan, Placeholders.BRACES);
        new Authorization(rules, plan).translate(archive, superusers);
        new BrokerSettings(plan).translate(archive.config());
        for (Term record : archive.take("emqx_retainer_message")) {
            plan.retained().add(StateRecords.retained(record));
        }
        for (String table : List.of("emqx_banned", "emqx_banned_rules")) {
            archive.take(table).forEach(record -> StateRecords.addBan(record, rules, plan));
        }
        rules.finish();
        archive.reportRest(plan.findings());
    }

    private static Problem unreadable(String name, String cause) {
        return new Problem(
                name
                        + " can't be read as an export of EMQX: "
                        + cause
                        + "; specify the file written by 'emqx ctl data export', or EMQX 5's emqx.conf");
    }
}
