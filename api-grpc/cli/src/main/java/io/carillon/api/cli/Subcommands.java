package io.carillon.api.cli;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/**
 * All commands below the first. Only the one that is called is looked into, unless help or a
 * mistake needs the others, too: a command has to be there at once.
 */
final class Subcommands {
    private static final String BACKUP = "backup";
    private static final Map<String, Supplier<Object>> ALL = new LinkedHashMap<>();

    static {
        ALL.put("status", StatusCommand::new);
        ALL.put("cluster", ClusterCommand::new);
        ALL.put("node", NodeCommand::new);
        ALL.put("shard", ShardCommand::new);
        ALL.put("client", ClientCommand::new);
        ALL.put("session", SessionCommand::new);
        ALL.put("queue", QueueCommand::new);
        ALL.put("subscription", SubscriptionCommand::new);
        ALL.put("retained", RetainedCommand::new);
        ALL.put("delayed", DelayedCommand::new);
        ALL.put("work-queue", WorkQueueCommand::new);
        ALL.put("stream", StreamCommand::new);
        ALL.put("user", UserCommand::new);
        ALL.put("ban", BanCommand::new);
        ALL.put("bridge", BridgeCommand::new);
        ALL.put("sink", SinkCommand::new);
        ALL.put("publish", PublishCommand::new);
        ALL.put("subscribe", SubscribeCommand::new);
        ALL.put("doctor", DoctorCommand::new);
        ALL.put("explain", ExplainCommand::new);
        ALL.put("denials", DenialsCommand::new);
        ALL.put("trace", TraceCommand::new);
        ALL.put("top", TopCommand::new);
        ALL.put("config", ConfigCommand::new);
        ALL.put("log", LogCommand::new);
        ALL.put("cert", CertCommand::new);
        ALL.put("audit", AuditCommand::new);
        ALL.put("acl", AclCommand::new);
        ALL.put("auth-source", AuthSourceCommand::new);
        ALL.put("group", GroupCommand::new);
        ALL.put("access", AccessCommand::new);
        ALL.put(BACKUP, BackupCommand::new);
        ALL.put("export", ExportCommand::new);
        ALL.put("apply", ApplyCommand::new);
        ALL.put("history", HistoryCommand::new);
        ALL.put("undo", UndoCommand::new);
        ALL.put("import", ImportCommand::new);
        ALL.put("context", ContextCommand::new);
        ALL.put("token", TokenCommand::new);
        ALL.put("completion", CompletionCommand::new);
    }

    private Subcommands() {}

    /** Adds the command that the arguments name first; all if that is none, or needs all. */
    static void add(CommandLine line, String... arguments) {
        String first = arguments.length == 0 ? "" : arguments[0];
        Supplier<Object> noun = ALL.get(first);
        if (noun != null && !first.equals("completion")) {
            line.addSubcommand(first, noun.get());
        } else {
            ALL.forEach((name, each) -> line.addSubcommand(name, each.get()));
        }
        makeOptional(line, arguments);
    }

    /** {@code backup NAME} needs a name, and {@code backup list} none. */
    private static void makeOptional(CommandLine line, String... arguments) {
        CommandLine backup = line.getSubcommands().get(BACKUP);
        List<String> words =
                Arrays.stream(arguments).takeWhile(each -> !each.equals("--")).toList();
        int noun = words.indexOf(BACKUP);
        if (backup != null
                && noun >= 0
                && words.stream().skip(noun).anyMatch(backup.getSubcommands()::containsKey)) {
            CommandSpec spec = backup.getCommandSpec();
            List.copyOf(spec.positionalParameters()).forEach(spec::remove);
        }
    }
}
