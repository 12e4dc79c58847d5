package computer.autonet.app;

import computer.autonet.testkit.GeneratedPage;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;

/** Generates a page for each group of commands in {@code help all}, and their index with the shared flags. */
final class CliReference {
    static final Path INDEX = Path.of("docs", "reference", "cli.md");
    static final Path FOLDER = Path.of("docs", "reference", "cli");
    static final String HEADING = "## Commands\n";

    /** A flag is shared if at least this many commands describe it in the same words. */
    private static final int SHARED_BY = 3;

    private static final Pattern FLAG = Pattern.compile("(?m)^  (?:-\\w, |    )(--\\S+)(.*\n(?: {8,}.*\n)*)");
    private static final Pattern GROUP = Pattern.compile("(?m)^(\\S.*):\n(  [a-z].*\n(?: .*\n)*)");
    private static final Pattern MEMBER = Pattern.compile("(?m)^  ([a-z][a-z-]*)");

    private record Flag(String name, String description) {
        static Flag of(MatchResult match) {
            // Help wraps at different places in different commands.
            return new Flag(match.group(1), match.group(2).replaceAll("\\s", ""));
        }
    }

    private record Group(String heading, List<CommandLine> commands) {
        String file() {
            return GeneratedPage.anchor(heading) + ".md";
        }
    }

    private final List<Group> groups;
    private final Map<String, List<MatchResult>> shared = new TreeMap<>();

    CliReference(CommandLine root) {
        this.groups = GROUP.matcher(CommandGroups.all(root))
                .results()
                .map(group -> new Group(
                        group.group(1),
                        MEMBER.matcher(group.group(2))
                                .results()
                                .map(name -> Objects.requireNonNull(
                                        root.getSubcommands().get(name.group(1))))
                                .toList()))
                .toList();
        Map<Flag, List<MatchResult>> uses = runnable(root)
                .flatMap(command -> FLAG.matcher(command.getUsageMessage()).results())
                .collect(Collectors.groupingBy(Flag::of, LinkedHashMap::new, Collectors.toList()));
        // Of several flags with one name, only the most common is shared.
        uses.forEach((flag, matches) -> {
            if (matches.size() >= SHARED_BY) {
                shared.merge(flag.name(), matches, (one, other) -> one.size() >= other.size() ? one : other);
            }
        });
    }

    /** The command and those below it, without the ones that only list subcommands. */
    static Stream<CommandLine> runnable(CommandLine command) {
        boolean runs = command.getSubcommands().isEmpty() || command.getCommand() instanceof Callable;
        return Stream.concat(
                runs ? Stream.of(command) : Stream.empty(),
                command.getSubcommands().values().stream().distinct().flatMap(CliReference::runnable));
    }

    /** The index from {@link #HEADING} on. */
    String index() {
        var page = new StringBuilder(HEADING).append(GeneratedPage.notice(HelpTest.class));
        for (Group group : groups) {
            page.append("\n### ").append(group.heading()).append('\n');
            page.append(GeneratedPage.tableHead("command", "purpose", "help"));
            for (CommandLine command : group.commands()) {
                page.append(GeneratedPage.row(
                        "`" + command.getCommandName() + "`",
                        GeneratedPage.escape(purpose(command)),
                        runnable(command).map(each -> link(group, each)).collect(Collectors.joining(", "))));
            }
        }
        page.append("\n## Shared flags\n")
                .append(
                        "A flag that a command's usage lists without describing it has the meaning given here.\n\n```\n");
        shared.forEach((name, matches) -> page.append(name)
                .append("\n    ")
                .append(matches.get(0).group(2).strip().replaceAll("\n +", "\n    "))
                .append('\n'));
        return page.append("```\n").toString();
    }

    private static String purpose(CommandLine command) {
        var usage = command.getCommandSpec().usageMessage();
        String first = (usage.header().length > 0 ? usage.header() : usage.description())[0];
        return first.replaceFirst("(?s)(%n|\n).*", "").replace("%%", "%");
    }

    private static String link(Group group, CommandLine command) {
        String name = command.getCommandSpec().qualifiedName();
        return "[%s](cli/%s#%s)"
                .formatted(name.replaceFirst("^autonet (\\S+ )?", ""), group.file(), GeneratedPage.anchor(name));
    }

    Map<Path, String> pages() {
        Map<Path, String> pages = new LinkedHashMap<>();
        groups.forEach(group -> pages.put(FOLDER.resolve(group.file()), page(group)));
        return pages;
    }

    /** The compatibility check reads each command's required flags and arguments from the usage below its heading. */
    private String page(Group group) {
        return "# " + group.heading() + "\n" + GeneratedPage.notice(HelpTest.class)
                + "\n[The command line](../cli.md) lists all commands. A flag that is not described here is one of the "
                + "[shared flags](../cli.md#shared-flags).\n"
                + group.commands().stream()
                        .flatMap(CliReference::runnable)
                        .map(command -> "\n## " + command.getCommandSpec().qualifiedName() + "\n```\n"
                                + withoutSharedFlags(command.getUsageMessage()) + "```\n")
                        .collect(Collectors.joining());
    }

    /** Also removes the sections that become empty. */
    private String withoutSharedFlags(String help) {
        String own = FLAG.matcher(help).replaceAll(match -> {
            List<MatchResult> common = shared.get(match.group(1));
            return common != null && Flag.of(common.get(0)).equals(Flag.of(match))
                    ? ""
                    : Matcher.quoteReplacement(match.group());
        });
        return own.replaceAll("(?<=\n)\n\\S.*:\n(?=\n|\\z)", "");
    }
}
