package io.carillon.api.cli;

import com.google.gson.JsonArray;
import com.google.gson.JsonPrimitive;
import io.carillon.api.cli.manifest.DocumentWriter;
import io.carillon.api.cli.manifest.Plan;
import io.carillon.api.cli.manifest.Step;
import io.carillon.api.cli.output.Cell;
import io.carillon.api.cli.output.Format;
import io.carillon.api.cli.output.Output;

/** Prints the changes of an apply as they happen. */
final class ApplyReport {
    private final Output out;
    private final Plan plan;
    private final boolean dryRun;
    private final String changeId;
    private final DocumentWriter document;
    private long done;

    ApplyReport(Carillonctl ctl, Plan plan, boolean dryRun, String changeId) {
        this.out = ctl.out();
        this.plan = plan;
        this.dryRun = dryRun;
        this.changeId = changeId;
        document =
                ctl.format == Format.JSON
                        ? DocumentWriter.json(out::raw, false)
                        : DocumentWriter.yaml(out::raw, "---\n");
        document.put("dryRun", new JsonPrimitive(dryRun));
        document.put("changeId", new JsonPrimitive(changeId));
        document.open("changes", new JsonArray());
    }

    void add(Step step) {
        done++;
        if (out.isForPeople()) {
            out.raw(step.text(dryRun));
        } else {
            JsonArray one = new JsonArray();
            one.add(step.json());
            document.append(one);
        }
    }

    void finish(boolean complete) {
        if (out.isForPeople()) {
            out.raw(Cell.printable(summary(complete)) + System.lineSeparator());
            if (!changeId.isEmpty()) {
                out.raw("To revert: carillonctl undo " + changeId + System.lineSeparator());
            }
        } else {
            JsonArray warnings = new JsonArray();
            plan.warnings().forEach(warnings::add);
            document.put("labeled", new JsonPrimitive(complete ? plan.labels() : 0));
            document.put("warnings", warnings);
            document.finish();
        }
    }

    private String summary(boolean complete) {
        if (!complete) {
            return "Stopped at %s after %d of %d changes; fix the cause and apply the file again."
                    .formatted(plan.position(), done, plan.changes());
        }
        String labels =
                plan.labels() == 0
                        ? ""
                        : " Entries that %s the owner label: %d."
                                .formatted(dryRun ? "would get" : "got", plan.labels());
        String changes = done == 1 ? "1 change" : done + " changes";
        return (done == 0
                        ? "No changes."
                        : changes + (dryRun ? " planned; nothing was changed." : " applied."))
                + labels;
    }
}
