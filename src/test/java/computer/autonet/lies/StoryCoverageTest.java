package computer.autonet.lies;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.app.CommandTree;
import computer.autonet.cli.mcp.DirectTools;
import computer.autonet.terminal.CliContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Every command with a gateway and a key, every engine that submits, and every agent tool on the network has a step or an exemption. */
class StoryCoverageTest {
    private static final Pattern SUBMITS = Pattern.compile("\\.submit\\(\\s*[\\w.()]+,");

    /** Subjects, and why they have no step. */
    private static final Map<String, String> EXEMPT = Map.ofEntries(
            Map.entry(
                    "account show, blob list, bridge show, dao watch, judge show, key registered, mandate list, proposal list, provider show, task repeat, estimate_training, list_markets, list_proposals, show_allowance",
                    "signs nothing, and only reports"),
            Map.entry("network profile save", "sets the pins, and signs nothing"),
            Map.entry(
                    "law upgrade",
                    "the stories' network has the newest rules; the steps law propose and law judge make the same reads"),
            Map.entry("mcp", "each tool counts separately"),
            Map.entry("ApiRoutes", "submits to a local queue; its purchases have the step serve --market"),
            Map.entry(
                    "bridge create, bridge relay, BridgeRelayer, BridgeVoter",
                    "needs deployed contracts; the steps BridgeSetup and bridge watch make the same reads"),
            Map.entry("AnswerAcknowledger", "names only answers that its journal has; the step infer --input runs it"),
            Map.entry("Certifier", "makes the checkpoints; SigningGuardTest lies to it"),
            Map.entry("Node", "trusts itself"));

    @Test
    void everythingThatSignsHasAStepOrAnExemption(@TempDir Path folder) throws Exception {
        CliContext context = new Run(new SimulatedWorld(), folder, Lie.NONE, 0).context;
        Set<String> subjects = new TreeSet<>(DirectTools.networkTools(context, folder));
        commands(CommandTree.of(context, "", "")).forEach(subjects::add);
        subjects.addAll(engines());
        List<String> steps = split(
                OneLieTest.stories().flatMap(story -> story.steps.stream()).map(step -> step.subject));

        subjects.removeIf(subject -> steps.stream().anyMatch(step -> (step + " ").startsWith(subject + " ")));

        assertThat(subjects)
                .as("subjects without a step; add one to a story of OneLieTest")
                .containsExactlyInAnyOrderElementsOf(split(EXEMPT.keySet().stream()));
    }

    private static List<String> split(Stream<String> lists) {
        return lists.flatMap(Pattern.compile(", ")::splitAsStream).toList();
    }

    private static Stream<String> commands(CommandLine command) {
        CommandSpec spec = command.getCommandSpec();
        Set<String> flags = spec.optionsMap().keySet();
        boolean signs = flags.contains("--gateway")
                && Stream.of("--password-file", "--wallet").anyMatch(flags::contains);
        return Stream.concat(
                signs ? Stream.of(spec.qualifiedName().replaceFirst("autonet ", "")) : Stream.empty(),
                command.getSubcommands().values().stream().flatMap(StoryCoverageTest::commands));
    }

    private static List<String> engines() throws IOException {
        List<String> found = new ArrayList<>();
        for (String layer : List.of("engine", "service")) {
            try (Stream<Path> files = Files.walk(Path.of("src/main/java/computer/autonet", layer))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    if (!file.startsWith("src/main/java/computer/autonet/app/demo/adversary")
                            && SUBMITS.matcher(Files.readString(file)).find()) {
                        found.add(file.getFileName().toString().replace(".java", ""));
                    }
                }
            }
        }
        return found;
    }
}
