package io.carillon.api.cli;

import io.carillon.api.cli.output.Cell;
import io.carillon.api.cli.output.Table;
import io.carillon.api.v1.AclServiceGrpc;
import io.carillon.api.v1.AuthSourceReport;
import io.carillon.api.v1.AuthSourceResult;
import io.carillon.api.v1.InvalidateAuthCacheRequest;
import io.carillon.api.v1.TestAuthSourceRequest;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** Commands for the services and databases under {@code authSources}. */
@Command(
        name = "auth-source",
        description = "Tests external sources of users and rules, and invalidates their caches.")
final class AuthSourceCommand {
    @ParentCommand Carillonctl ctl;

    @Command(
            description =
                    "Asks the sources from each node, bypassing the caches. Without options, checks their queries and status.",
            footer = "Exits with 1 if a source fails or denies.")
    int test(
            @Parameters(
                            paramLabel = "SOURCE",
                            arity = "0..1",
                            defaultValue = "",
                            description = "Omit for all.")
                    String source,
            @Option(
                            names = {"-u", "--user"},
                            paramLabel = "USER",
                            defaultValue = "",
                            description = "User name.")
                    String user,
            @Option(
                            names = {"-c", "--client"},
                            paramLabel = "CLIENT",
                            defaultValue = "",
                            description = "Client ID; defaults to the user name.")
                    String client,
            @Option(
                            names = "--login",
                            description =
                                    "Test a login. Prompts for the password or reads it from standard input.")
                    boolean login,
            @Option(
                            names = "--publish",
                            paramLabel = "TOPIC",
                            defaultValue = "",
                            description = "Test publishing at QoS 1.")
                    String publish,
            @Option(
                            names = "--subscribe",
                            paramLabel = "FILTER",
                            defaultValue = "",
                            description = "Test subscribing at QoS 1.")
                    String subscribe) {
        TestAuthSourceRequest.Builder request =
                TestAuthSourceRequest.newBuilder()
                        .setSource(source)
                        .setUser(user)
                        .setClientId(client)
                        .setPublish(publish)
                        .setSubscribe(subscribe);
        if (login) {
            request.setPassword(PasswordInput.readText(user));
        }
        AuthSourceReport report =
                AclServiceGrpc.newBlockingStub(ctl.calls()).testAuthSource(request.build());
        if (report.getResultsCount() == 0) {
            ctl.out().note("No authSources are configured.");
        }
        return show(report);
    }

    @Command(
            description =
                    "Drops cached logins and decisions on all nodes, and rechecks the logins, subscriptions and wills of connected clients.",
            footer = "Exits with 1 if a node was not reached.")
    int invalidate(
            @Option(
                            names = {"-u", "--user"},
                            paramLabel = "USER",
                            defaultValue = "",
                            description =
                                    "Only this user. Its clients are disconnected if the source now rejects their password, even a one-time password.")
                    String user) {
        return show(
                AclServiceGrpc.newBlockingStub(ctl.calls())
                        .invalidateAuthCache(
                                InvalidateAuthCacheRequest.newBuilder().setUser(user).build()));
    }

    private int show(AuthSourceReport report) {
        Table table = new Table("NODE", "SOURCE", "STEP", "OUTCOME", "!DETAIL");
        boolean failed = false;
        for (AuthSourceResult each : report.getResultsList()) {
            boolean bad = List.of("error", "deny").contains(each.getOutcome());
            failed |= bad;
            table.row(
                    each.getNode(),
                    each.getSource(),
                    each.getStep(),
                    bad ? Cell.bad(each.getOutcome()) : Cell.good(each.getOutcome()),
                    each.getDetail());
        }
        ctl.out().show(report, table);
        return failed ? 1 : 0;
    }
}
