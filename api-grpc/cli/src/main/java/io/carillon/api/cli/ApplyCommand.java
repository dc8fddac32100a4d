package io.carillon.api.cli;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.carillon.api.cli.manifest.Manifest;
import io.carillon.api.cli.manifest.ManifestParser;
import io.carillon.api.cli.manifest.Trees;
import io.carillon.api.cli.output.Cell;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** Makes a cluster match a manifest. */
@Command(
        name = "apply",
        description =
                "Creates and updates what a file in the format of `export` defines. Validates the whole file first.")
final class ApplyCommand implements Runnable {
    @ParentCommand Carillonctl ctl;

    @Option(
            names = {"-f", "--file"},
            required = true,
            paramLabel = "FILE",
            description = "YAML or JSON; - for standard input.")
    String file = "";

    @Option(names = "--dry-run", description = "Validate and show what would change.")
    boolean dryRun;

    @Option(names = "--prune", description = "Also delete what the file's sections omit.")
    boolean prune;

    @Option(
            names = "--issue-tokens",
            description = "Generate and print secrets for new tokens without sha256.")
    boolean issueTokens;

    @Override
    public void run() {
        JsonObject wanted = ManifestParser.read(file, ctl.environment());
        List<Manifest.Step> steps =
                new Manifest(ctl.calls(), issueTokens, false).plan(wanted, prune);
        JsonArray done = new JsonArray();
        try {
            for (Manifest.Step step : steps) {
                done.add(report(step, dryRun ? step.impact() : step.apply().get()));
            }
        } finally {
            JsonObject result = new JsonObject();
            result.addProperty("dryRun", dryRun);
            result.add("changes", done);
            ctl.out().done(Trees.struct(result), Cell.printable(summary(steps, done.size())));
        }
    }

    private JsonObject report(Manifest.Step step, String remark) {
        if (ctl.out().isForPeople()) {
            String keys =
                    step.action().equals("update") && !step.keys().isEmpty()
                            ? " (" + String.join(", ", step.keys()) + ")"
                            : "";
            ctl.out()
                    .raw(
                            Cell.printable(
                                            "%s %s.%s%s %s"
                                                    .formatted(
                                                            step.action(),
                                                            step.section(),
                                                            step.name(),
                                                            keys,
                                                            remark)
                                                    .strip())
                                    + System.lineSeparator());
        }
        JsonObject change = new JsonObject();
        change.addProperty("action", step.action());
        change.addProperty("section", step.section());
        change.addProperty("name", step.name());
        JsonArray keys = new JsonArray();
        step.keys().forEach(keys::add);
        change.add("keys", keys);
        change.addProperty("remark", remark);
        return change;
    }

    private String summary(List<Manifest.Step> steps, int done) {
        if (done < steps.size()) {
            return "Stopped at %s.%s after %d of %d changes; fix the cause and apply the file again."
                    .formatted(
                            steps.get(done).section(), steps.get(done).name(), done, steps.size());
        }
        String changes = done == 1 ? "1 change" : done + " changes";
        return done == 0
                ? "No changes."
                : changes + (dryRun ? " planned; nothing was changed." : " applied.");
    }
}
