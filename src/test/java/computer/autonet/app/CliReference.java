package computer.autonet.app;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import picocli.CommandLine;

/** Generates the reference part of docs/cli.md from the commands' help, with shared flags described once. */
final class CliReference {
    static final String HEADING = "## Shared flags\n";

    /** A flag is shared if at least this many commands describe it in the same words. */
    private static final int SHARED_BY = 3;

    private static final Pattern FLAG = Pattern.compile("(?m)^  (?:-\\w, |    )(--\\S+)(.*\n(?: {8,}.*\n)*)");

    private record Flag(String name, String description) {
        static Flag of(MatchResult match) {
            // Help wraps at different places in different commands.
            return new Flag(match.group(1), match.group(2).replaceAll("\\s", ""));
        }
    }

    private CliReference() {}

    static String of(List<CommandLine> commands) {
        Map<String, String> helps = new LinkedHashMap<>();
        commands.forEach(command -> helps.put(command.getCommandSpec().qualifiedName(), command.getUsageMessage()));
        Map<Flag, List<MatchResult>> uses = helps.values().stream()
                .flatMap(help -> FLAG.matcher(help).results())
                .collect(Collectors.groupingBy(Flag::of, LinkedHashMap::new, Collectors.toList()));
        // Of several flags with one name, only the most common is shared.
        Map<String, List<MatchResult>> shared = new TreeMap<>();
        uses.forEach((flag, matches) -> {
            if (matches.size() >= SHARED_BY) {
                shared.merge(flag.name(), matches, (one, other) -> one.size() >= other.size() ? one : other);
            }
        });

        var page = new StringBuilder(HEADING)
                .append(
                        "A flag that a command's usage lists without describing it has the meaning given here.\n\n```\n");
        shared.forEach((name, matches) -> page.append(name)
                .append("\n    ")
                .append(matches.get(0).group(2).strip().replaceAll("\n +", "\n    "))
                .append('\n'));
        page.append("```\n\n## Commands\n");
        helps.forEach((name, help) -> {
            String own = FLAG.matcher(help).replaceAll(match -> {
                List<MatchResult> common = shared.get(match.group(1));
                return common != null && Flag.of(common.get(0)).equals(Flag.of(match))
                        ? ""
                        : Matcher.quoteReplacement(match.group());
            });
            page.append("\n### ")
                    .append(name)
                    .append("\n```\n")
                    .append(withoutEmptySections(own))
                    .append("```\n");
        });
        return page.toString();
    }

    private static String withoutEmptySections(String help) {
        return help.replaceAll("(?<=\n)\n\\S.*:\n(?=\n|\\z)", "");
    }
}
