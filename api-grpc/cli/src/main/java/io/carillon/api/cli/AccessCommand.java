package io.carillon.api.cli;

import io.carillon.api.cli.connect.Problem;
import io.carillon.api.cli.output.Table;
import io.carillon.api.v1.AccessSettings;
import io.carillon.api.v1.AclServiceGrpc;
import io.carillon.api.v1.AclServiceGrpc.AclServiceBlockingStub;
import io.carillon.api.v1.GetAccessSettingsRequest;
import io.carillon.api.v1.UpdateAccessSettingsRequest;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** Commands for the cluster-wide access settings. */
@Command(name = "access", description = "Manages anonymous access and the ACL default.")
final class AccessCommand {
    @ParentCommand Carillonctl ctl;

    @Command(description = "Shows the settings and the listeners that are open.")
    void show() {
        AccessSettings settings =
                stub().getAccessSettings(GetAccessSettingsRequest.getDefaultInstance());
        Table table = new Table("SETTING", "VALUE", "!ALLOWED ON LISTENERS");
        table.row(
                "anonymous",
                settings.getDenyAnonymous() ? "deny" : "config",
                settings.getAnonymousListenersMap().entrySet().stream()
                        .map(
                                each ->
                                        each.getKey()
                                                + (each.getValue().equals("true")
                                                        ? ""
                                                        : " (loopback)"))
                        .sorted()
                        .collect(Collectors.joining(", ")));
        table.row(
                "default",
                settings.getDenyByDefault()
                        ? "deny"
                        : settings.getAllowByDefault() ? "allow" : "config",
                String.join(", ", settings.getDefaultAllowListenersList()));
        ctl.out().show(settings, table);
    }

    @Command(description = "Changes the settings on all nodes, also for connected clients.")
    void set(
            @Option(
                            names = "--anonymous",
                            paramLabel = "deny|config",
                            description =
                                    "Reject anonymous clients, or follow auth.allowAnonymous.")
                    @Nullable String anonymous,
            @Option(
                            names = "--default",
                            paramLabel = "deny|allow|config",
                            description =
                                    "What no rule allows: deny it, or allow it unless there is an ACL file. config is like allow, but accepts no new allow rules.")
                    @Nullable String unmatched,
            @Mixin DryRun dryRun,
            @Mixin Lockout lockout) {
        if (anonymous == null && unmatched == null) {
            throw new Problem(Problem.Kind.WRONG_ARGUMENTS, "give --anonymous, --default or both");
        }
        UpdateAccessSettingsRequest.Builder request =
                UpdateAccessSettingsRequest.newBuilder().setDryRun(dryRun.enabled);
        if (anonymous != null) {
            request.setDenyAnonymous(oneOf(anonymous, "deny", "config").equals("deny"));
        }
        if (unmatched != null) {
            request.setDenyByDefault(oneOf(unmatched, "deny", "allow", "config").equals("deny"))
                    .setAllowByDefault(unmatched.equals("allow"));
        }
        if (!dryRun.enabled && (request.getDenyAnonymous() || request.getDenyByDefault())) {
            ctl.previewConnectionsOnly();
            lockout.confirm(
                    ctl,
                    stub().updateAccessSettings(request.clone().setDryRun(true).build())
                            .getImpact(),
                    "These settings lock out connected clients");
        }
        dryRun.report(
                ctl,
                stub().updateAccessSettings(request.build()),
                "The access settings are changed.");
        dryRun.note(ctl, request.getDenyAnonymous(), Consequences.DISCONNECTS);
        dryRun.note(ctl, request.getDenyByDefault(), Consequences.MAY_DROP_WILLS);
    }

    private static String oneOf(String value, String... choices) {
        if (!List.of(choices).contains(value)) {
            throw new Problem(
                    Problem.Kind.WRONG_ARGUMENTS,
                    "unknown value '"
                            + value
                            + "'; use "
                            + String.join(" or ", choices)
                            + " to follow the configuration");
        }
        return value;
    }

    private AclServiceBlockingStub stub() {
        return AclServiceGrpc.newBlockingStub(ctl.calls());
    }
}
