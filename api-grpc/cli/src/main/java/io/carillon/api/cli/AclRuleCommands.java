package io.carillon.api.cli;

import io.carillon.api.cli.connect.Problem;
import io.carillon.api.cli.output.Cell;
import io.carillon.api.cli.output.Table;
import io.carillon.api.v1.AccessChange;
import io.carillon.api.v1.Acl;
import io.carillon.api.v1.AclRule;
import io.carillon.api.v1.GetAclRequest;
import io.carillon.api.v1.PutAclRequest;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** The subcommands of {@code acl} that edit stored rules. */
final class AclRuleCommands {
    private static final int ATTEMPTS = 10;

    private AclRuleCommands() {}

    /** A command on the global rules, or on those of a user or group. */
    abstract static class Scoped implements Runnable {
        @ParentCommand AclCommand parent;

        @Option(
                names = {"-u", "--user"},
                paramLabel = "USER",
                description = "This user's rules instead of the global ones.")
        String user = "";

        @Option(
                names = {"-g", "--group"},
                paramLabel = "GROUP",
                description = "This group's rules instead of the global ones.")
        String group = "";

        Acl read() {
            return parent.stub()
                    .getAcl(GetAclRequest.newBuilder().setUser(user).setGroup(group).build());
        }

        AccessChange edit(Acl current, boolean dryRun, Consumer<List<AclRule>> change) {
            List<AclRule> rules = new ArrayList<>(current.getRulesList());
            change.accept(rules);
            return parent.stub()
                    .putAcl(
                            PutAclRequest.newBuilder()
                                    .setUser(user)
                                    .setGroup(group)
                                    .addAllRules(rules)
                                    .setIfRevision(current.getRevision())
                                    .setDryRun(dryRun)
                                    .build());
        }
    }

    @Command(
            name = "list",
            description = "Lists stored rules and, with the global ones, those of ACL files.")
    static final class ListRules extends Scoped {
        @Override
        public void run() {
            Acl acl = read();
            List<Table> tables = new ArrayList<>(List.of(table(acl.getRulesList())));
            for (Acl.File file : acl.getFilesList()) {
                Table table = new Table("!FILE RULE (READ-ONLY)");
                file.getRulesList().forEach(table::row);
                tables.add(table);
            }
            parent.ctl.out().show(acl, tables.toArray(Table[]::new));
        }
    }

    /** Adds a rule, unless an equal one exists. */
    abstract static class Add extends Scoped {
        @Parameters(index = "0", paramLabel = "publish|subscribe|all", description = "The action.")
        String action = "";

        @Parameters(
                index = "1..*",
                arity = "1..*",
                paramLabel = "FILTER",
                description = "Topic filters; %%u is the user name and %%c the client ID.")
        List<String> topics = new ArrayList<>();

        @Option(
                names = {"-c", "--client"},
                paramLabel = "CLIENT",
                description = "Only for this client ID; may be repeated.")
        List<String> clients = new ArrayList<>();

        @Option(names = "--anonymous", description = "Only for anonymous clients.")
        boolean anonymous;

        @Mixin DryRun dryRun = new DryRun();

        void add(AclRule.Builder effect) {
            dryRun.report(parent.ctl, editWith(effect, dryRun.enabled), "The rule is added.");
            dryRun.note(parent.ctl, !effect.getDeny().isEmpty(), Consequences.MAY_DROP_WILLS);
        }

        AccessChange editWith(AclRule.Builder effect, boolean onlyPreview) {
            AclRule rule =
                    effect.clone()
                            .addAllTopics(topics)
                            .addAllClients(clients)
                            .setAnonymous(anonymous)
                            .build();
            for (int attempt = 1; ; attempt++) {
                try {
                    return edit(
                            read(),
                            onlyPreview,
                            rules -> {
                                if (!rules.contains(rule)) {
                                    rules.add(rule);
                                }
                            });
                } catch (StatusRuntimeException e) {
                    if (e.getStatus().getCode() != Status.Code.ABORTED || attempt == ATTEMPTS) {
                        throw e;
                    }
                }
            }
        }
    }

    @Command(name = "allow", description = "Adds an allow rule.")
    static final class Allow extends Add {
        @Option(
                names = "--max-qos",
                paramLabel = "QOS",
                description = "The highest QoS that it allows (default: 2).")
        int maxQos = 2;

        @Option(names = "--no-retain", description = "Do not allow publishing retained messages.")
        boolean noRetain;

        @Override
        public void run() {
            AclRule.Builder rule = AclRule.newBuilder().setAllow(action);
            if (maxQos != 2) {
                rule.setMaxQos(maxQos);
            }
            add(noRetain ? rule.setRetain(false) : rule);
        }
    }

    @Command(name = "deny", description = "Adds a deny rule, which overrides all allow rules.")
    static final class Deny extends Add {
        @Mixin Lockout lockout = new Lockout();

        @Override
        public void run() {
            AclRule.Builder rule = AclRule.newBuilder().setDeny(action);
            if (!dryRun.enabled) {
                lockout.announce(parent.ctl, () -> editWith(rule, true).getImpact());
            }
            add(rule);
        }
    }

    @Command(name = "remove", description = "Removes a stored rule.")
    static final class Remove extends Scoped {
        @Parameters(paramLabel = "RULE", description = "Its number in acl list.")
        int number;

        @Mixin DryRun dryRun = new DryRun();

        @Mixin Lockout lockout = new Lockout();

        @Override
        public void run() {
            // One revision for both calls, so that the number means the same rule.
            Acl current = read();
            if (!dryRun.enabled) {
                lockout.announce(parent.ctl, () -> edit(current, true, this::remove).getImpact());
            }
            dryRun.report(
                    parent.ctl,
                    edit(current, dryRun.enabled, this::remove),
                    "The rule is removed.");
            dryRun.note(parent.ctl, true, Consequences.MAY_DROP_WILLS);
        }

        private void remove(List<AclRule> rules) {
            if (number < 1 || number > rules.size()) {
                throw new Problem(
                        "there is no stored rule "
                                + number
                                + "; see acl list. Rules of an ACL file are read-only: edit the file");
            }
            rules.remove(number - 1);
        }
    }

    static Table table(List<AclRule> rules) {
        Table table = new Table(">RULE", "EFFECT", "ACTION", "!TOPICS", "!ONLY");
        int number = 0;
        for (AclRule rule : rules) {
            List<String> limits = new ArrayList<>();
            rule.getClientsList().forEach(client -> limits.add("client " + client));
            if (rule.getAnonymous()) {
                limits.add("anonymous");
            }
            if (rule.hasMaxQos()) {
                limits.add("up to QoS " + rule.getMaxQos());
            }
            if (rule.hasRetain() && !rule.getRetain()) {
                limits.add("not retained");
            }
            table.row(
                    ++number,
                    rule.getDeny().isEmpty() ? Cell.good("allow") : Cell.bad("deny"),
                    rule.getAllow() + rule.getDeny(),
                    String.join(", ", rule.getTopicsList()),
                    String.join(", ", limits));
        }
        return table;
    }
}
