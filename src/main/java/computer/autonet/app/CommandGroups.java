package computer.autonet.app;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.UsageMessageSpec;

/** Lists the top-level commands: the main ones in {@code --help}, and all in {@code help all}, grouped by the job of the person who needs them. */
final class CommandGroups {
    private record Group(String heading, List<String> commands) {
        Group(String heading, String... commands) {
            this(heading, List.of(commands));
        }
    }

    /** As many as fit a terminal of 24 lines, below the introduction. */
    private static final Group MAIN = new Group(
            "Main commands",
            "train",
            "verify",
            "predict",
            "serve",
            "infer",
            "worker",
            "network",
            "node",
            "account",
            "project",
            "console",
            "demo");

    private static final List<Group> GROUPS = List.of(
            new Group("Train and use models", "train", "verify", "predict", "serve", "mcp", "data", "demo"),
            new Group("Run a project on a network", "project", "task", "model", "infer", "receipt", "market"),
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
            new Group("Tools", "help", "completion", "test", "soak", "bench"));

    private CommandGroups() {}

    /** Shortens the help of {@code root} to the main commands, and returns it. */
    static CommandLine apply(CommandLine root) {
        root.getCommandSpec().usageMessage().commandListHeading("");
        root.getHelpSectionMap().remove(UsageMessageSpec.SECTION_KEY_OPTION_LIST);
        root.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, help -> render(help, MAIN));
        return root;
    }

    /** Every command of {@code root}, under the heading of its group. */
    static String all(CommandLine root) {
        Help help = root.getHelpFactory().create(root.getCommandSpec(), root.getColorScheme());
        return GROUPS.stream()
                .map(group -> render(help, group))
                .collect(Collectors.joining())
                .stripLeading();
    }

    private static String render(Help help, Group group) {
        Map<String, Help> members = new LinkedHashMap<>();
        for (String name : group.commands()) {
            help.subcommands().forEach((label, command) -> {
                if (command.commandSpec().name().equals(name)) {
                    members.put(label, command);
                }
            });
        }
        return String.format("%n%s:%n", group.heading()) + help.commandList(members);
    }
}
