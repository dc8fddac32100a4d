package io.carillon.api.cli;

import io.carillon.api.cli.connect.Problem;
import io.carillon.api.cli.output.Cell;
import io.carillon.api.cli.output.Table;
import io.carillon.api.v1.AclRuling;
import io.carillon.api.v1.AclServiceGrpc;
import io.carillon.api.v1.AclServiceGrpc.AclServiceBlockingStub;
import io.carillon.api.v1.CheckAclRequest;
import io.carillon.api.v1.CheckAclRequest.Action;
import io.carillon.api.v1.CheckAclResponse;
import io.carillon.api.v1.ReloadAclRequest;
import io.carillon.api.v1.ReloadAclResponse;
import io.carillon.api.v1.ReloadedAcl;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** Commands for access rules. */
@Command(
        name = "acl",
        description = "Manages authorization rules (the ACL).",
        subcommands = {
            AclRuleCommands.ListRules.class,
            AclRuleCommands.Allow.class,
            AclRuleCommands.Deny.class,
            AclRuleCommands.Remove.class
        })
final class AclCommand {
    private static final int FAILED = 1;

    @ParentCommand Carillonctl ctl;

    @Command(description = "Reloads the ACL files. The new rules also apply to connected clients.")
    int reload(
            @Option(
                            names = "--node",
                            paramLabel = "NODE",
                            defaultValue = "",
                            description = "Only on this node.")
                    String node) {
        ReloadAclResponse done =
                stub().reloadAcl(ReloadAclRequest.newBuilder().setNode(node).build());
        Table table = new Table("NODE", ">RULES", "!RESULT");
        boolean good = true;
        for (ReloadedAcl each : done.getNodesList()) {
            boolean read = each.getError().isEmpty();
            good &= read;
            table.row(
                    each.getNode(),
                    each.getRules(),
                    read
                            ? Cell.good("read")
                            : Cell.bad(
                                    "reload failed, keeping the previous rules: "
                                            + each.getError()));
        }
        ctl.out().show(done, table);
        return good ? 0 : FAILED;
    }

    @Command(
            description =
                    "Checks whether a client may publish or subscribe, and shows the deciding rule.",
            footer = "Exits with 1 if any node denies the action.")
    int check(
            @Option(
                            names = {"-u", "--user"},
                            paramLabel = "USER",
                            defaultValue = "",
                            description = "User name; omit for an anonymous client.")
                    String user,
            @Option(
                            names = {"-c", "--client"},
                            paramLabel = "CLIENT",
                            defaultValue = "",
                            description = "Client ID, for rules that depend on it.")
                    String client,
            @Option(
                            names = {"-g", "--group"},
                            paramLabel = "GROUP",
                            description = "A group from the client's token; may be repeated.")
                    List<String> groups,
            @Option(
                            names = "--attribute",
                            paramLabel = "NAME=VALUE",
                            description =
                                    "An attribute from the client's credentials; may be repeated.")
                    @Nullable Map<String, String> attributes,
            @Option(
                            names = {"-q", "--qos"},
                            paramLabel = "QOS",
                            defaultValue = "0",
                            description = "0, 1 or 2 (default: 0).")
                    int qos,
            @Option(
                            names = {"-r", "--retain"},
                            description = "Publish a retained message.")
                    boolean retain,
            @Option(
                            names = "--listener",
                            paramLabel = "NAME",
                            defaultValue = "",
                            description = "Check this listener's ACL instead of acl.file.")
                    String listener,
            @Parameters(
                            index = "0",
                            paramLabel = "publish|subscribe",
                            description = "The action; receive checks the delivery of a message.")
                    String verb,
            @Parameters(
                            index = "1",
                            paramLabel = "TOPIC",
                            description = "Topic, or filter to subscribe to.")
                    String topic) {
        CheckAclRequest.Builder request =
                CheckAclRequest.newBuilder()
                        .setUser(user)
                        .setClientId(client)
                        .setQos(qos)
                        .setRetain(retain)
                        .setListener(listener)
                        .setAction(action(verb))
                        .setTopic(topic);
        if (groups != null) {
            request.addAllGroups(groups);
        }
        if (attributes != null) {
            request.putAllAttributes(attributes);
        }
        CheckAclResponse answer = stub().checkAcl(request.build());
        Table table = new Table("NODE", "ALLOWED", "!BY");
        boolean allowed = true;
        for (AclRuling each : answer.getNodesList()) {
            allowed &= each.getAllowed();
            table.row(each.getNode(), allowed(each), each.getBy() + each.getError());
        }
        ctl.out().show(answer, table);
        return allowed ? 0 : FAILED;
    }

    private static Action action(String verb) {
        return switch (verb) {
            case "publish" -> Action.PUBLISH;
            case "receive" -> Action.RECEIVE;
            case "subscribe" -> Action.SUBSCRIBE;
            default ->
                    throw new Problem(
                            Problem.Kind.WRONG_ARGUMENTS,
                            "unknown action '" + verb + "'; use publish, subscribe or receive");
        };
    }

    private static Cell allowed(AclRuling ruling) {
        if (!ruling.getError().isEmpty()) {
            return Cell.notable("?");
        }
        return ruling.getAllowed() ? Cell.good("yes") : Cell.bad("no");
    }

    AclServiceBlockingStub stub() {
        return AclServiceGrpc.newBlockingStub(ctl.calls());
    }
}
