package io.carillon.api.cli;

import io.carillon.api.cli.output.Cell;
import io.carillon.api.cli.output.Table;
import io.carillon.api.cli.output.Texts;
import io.carillon.api.v1.InspectionServiceGrpc;
import io.carillon.api.v1.ListEndpointsRequest;
import io.carillon.api.v1.ListEndpointsResponse;
import io.carillon.api.v1.MaintenanceServiceGrpc;
import io.carillon.api.v1.NodeCertificate;
import io.carillon.api.v1.ReloadCertificatesRequest;
import io.carillon.api.v1.ReloadCertificatesResponse;
import io.carillon.api.v1.ReloadedListener;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** TLS certificates. */
@Command(
        name = "cert",
        description =
                "Manages the TLS certificates of nodes and clients. To issue one, use carillon cert.",
        subcommands = {
            ClientCertCommands.Revoke.class,
            ClientCertCommands.Reinstate.class,
            ClientCertCommands.Revocations.class,
            ClientCertCommands.Bind.class,
            ClientCertCommands.Unbind.class,
            ClientCertCommands.Bindings.class
        })
final class CertCommand {
    private static final int FAILED = 1;

    @ParentCommand Carillonctl ctl;

    @Command(description = "Lists the loaded certificates of all nodes by expiry.")
    void list() {
        ListEndpointsResponse found =
                InspectionServiceGrpc.newBlockingStub(ctl.calls())
                        .listEndpoints(ListEndpointsRequest.getDefaultInstance());
        Table table =
                new Table(
                        "NODE", "!SECTION", "USE", "SUBJECT", "+ISSUER", "+NAMES", "!VALID UNTIL");
        for (NodeCertificate each : found.getCertificatesList()) {
            table.row(
                    each.getNode(),
                    each.getSection(),
                    each.getUse().name().toLowerCase(Locale.ROOT).replace('_', ' '),
                    each.getSubject(),
                    each.getIssuer(),
                    String.join(", ", each.getNamesList()),
                    Texts.time(each.getValidUntil()));
        }
        ctl.out().show(new Listing().whole(ctl, found), table);
    }

    @Command(description = "Reloads all certificates; connections stay open.")
    int reload(
            @Option(
                            names = "--node",
                            paramLabel = "NODE",
                            defaultValue = "",
                            description = "Only on this node.")
                    String node) {
        ReloadCertificatesResponse done =
                MaintenanceServiceGrpc.newBlockingStub(ctl.calls())
                        .reloadCertificates(
                                ReloadCertificatesRequest.newBuilder().setNode(node).build());
        Table table = new Table("NODE", "LISTENER", "VALID UNTIL", "!RESULT");
        boolean good = true;
        for (ReloadedListener each : done.getListenersList()) {
            boolean read = each.getError().isEmpty();
            good &= read;
            table.row(
                    each.getNode(),
                    each.getListener(),
                    Texts.time(each.getValidUntil()),
                    read
                            ? Cell.good("read")
                            : Cell.bad(
                                    "reload failed, keeping the previous certificate: "
                                            + each.getError()));
        }
        if (table.isEmpty() && ctl.out().isForPeople()) {
            ctl.out().note("No listener has a certificate.");
        }
        ctl.out().show(done, table);
        return good ? 0 : FAILED;
    }
}
