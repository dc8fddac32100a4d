package io.carillon.api.cli;

import io.carillon.api.cli.output.Table;
import io.carillon.api.cli.output.Texts;
import io.carillon.api.v1.AuditEvent;
import io.carillon.api.v1.InspectionServiceGrpc;
import io.carillon.api.v1.ListAuditEventsRequest;
import io.carillon.api.v1.ListAuditEventsResponse;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** Shows the audit log. */
@Command(name = "audit", description = "Lists recent admin calls of all nodes, newest first.")
final class AuditCommand implements Runnable {
    enum Kind {
        CHANGE,
        ACCESS,
        REFUSAL,
        ALL
    }

    @ParentCommand Carillonctl ctl;
    @Mixin Listing listing;

    @Option(
            names = "--kind",
            paramLabel = "KIND",
            defaultValue = "change",
            description = "change (default), access, refusal or all.")
    Kind kind;

    @Option(
            names = "--search",
            paramLabel = "TEXT",
            defaultValue = "",
            description = "Only events that contain this text.")
    String search;

    @Override
    public void run() {
        listing.run(ctl, this::show);
    }

    private void show() {
        ListAuditEventsRequest request =
                ListAuditEventsRequest.newBuilder()
                        .setSearch(search)
                        .setKind(
                                switch (kind) {
                                    case CHANGE -> AuditEvent.Kind.CHANGE;
                                    case ACCESS -> AuditEvent.Kind.ACCESS;
                                    case REFUSAL -> AuditEvent.Kind.REFUSAL;
                                    case ALL -> AuditEvent.Kind.KIND_UNSPECIFIED;
                                })
                        .build();
        ListAuditEventsResponse found =
                listing.read(
                        ctl,
                        request,
                        InspectionServiceGrpc.newBlockingStub(ctl.calls())::listAuditEvents);
        Table table =
                new Table(
                        "TIME", "CALLER", "+ROLE", "+FROM", "+NODE", "!CALL", "OUTCOME", "DETAILS");
        for (AuditEvent each : found.getEventsList()) {
            table.row(
                    Texts.time(each.getTime()),
                    each.getCaller(),
                    each.getRole(),
                    each.getAddress(),
                    each.getNode(),
                    each.getCall(),
                    each.getOutcome(),
                    each.getDetails());
        }
        ctl.out().show(found, table);
    }
}
