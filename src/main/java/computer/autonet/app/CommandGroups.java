package computer.autonet.app;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.UsageMessageSpec;

/** Lists the top-level commands in {@code --help}, grouped by the job of the person who needs them. */
final class CommandGroups {
    private record Group(String heading, List<String> commands) {
        Group(String heading, String... commands) {
            this(heading, List.of(commands));
        }
    }

    private static final List<Group> GROUPS = List.of(
            new Group("Train and use models", "train", "verify", "predict", "serve", "mcp", "data", "demo"),
            new Group("Run a project on a network", "project", "task", "model", "infer", "market"),
            new Group("Earn with your machine", "worker", "device", "provider", "watchdog", "judge", "committee"),
            new Group("Manage keys and money", "key", "account", "mandate", "id", "bridge"),
            new Group("Store files and run programs", "blob", "program", "cloud"),
            new Group(
                    "Govern and settle disputes",
                    "console",
                    "law",
                    "dao",
                    "proposal",
                    "delegate",
                    "circle",
                    "charter",
                    "problem",
                    "court",
                    "jury"),
            new Group(
                    "Operate a network",
                    "network",
                    "node",
                    "status",
                    "cluster",
                    "operator",
                    "cassandra",
                    "chain",
                    "backup",
                    "restore",
                    "spore",
                    "migrate"),
            new Group("Inspect and audit", "export", "verify-proof", "process", "overlay"),
            new Group("Tools", "completion", "test", "soak", "bench"));

    private CommandGroups() {}

    /** Replaces the flat command list in the help of {@code root}, and returns it. */
    static CommandLine apply(CommandLine root) {
        root.getCommandSpec().usageMessage().commandListHeading("");
        root.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, CommandGroups::render);
        return root;
    }

    private static String render(Help help) {
        var text = new StringBuilder();
        for (Group group : GROUPS) {
            Map<String, Help> members = new LinkedHashMap<>();
            for (String name : group.commands()) {
                help.subcommands().forEach((label, command) -> {
                    if (command.commandSpec().name().equals(name)) {
                        members.put(label, command);
                    }
                });
            }
            text.append(String.format("%n%s:%n", group.heading())).append(help.commandList(members));
        }
        return text.toString();
    }
}
