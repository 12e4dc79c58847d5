package computer.autonet.app;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.testkit.Checkout;
import computer.autonet.testkit.GeneratedPage;
import computer.autonet.testkit.Printed;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Help of every command fits a terminal, is grouped, and shows an example. */
class HelpTest {
    private static final int WIDTH = 100;

    /** Nothing here runs a command, and to find all of them takes a moment. */
    private static final CommandLine LINE = Main.line();

    private static Stream<CommandLine> all(CommandLine command) {
        return Stream.concat(
                Stream.of(command), command.getSubcommands().values().stream().flatMap(HelpTest::all));
    }

    private static String help(String name) {
        return Objects.requireNonNull(LINE.getSubcommands().get(name)).getUsageMessage();
    }

    /** It is made without reading the options of any command. */
    @Test
    void withoutACommandOrWithHelpAloneAllCommandsAreListed() {
        assertThat(List.of(Printed.by(), Printed.by("--help"), Printed.by("-h")))
                .containsOnly(LINE.getUsageMessage())
                .allSatisfy(help ->
                        assertThat(help).contains("  demo ", "  node ", "  restore, import ", "  verify-proof "));
    }

    @Test
    void everyCommandStandsInOneGroupWithTrainVerifyAndPredictFirst() {
        String help = Printed.by("--help");
        assertThat(Pattern.compile("(?m)^  ([a-z][a-z-]*)")
                        .matcher(help)
                        .results()
                        .map(found -> found.group(1)))
                .as("name each top-level command once in CommandGroups")
                .startsWith("train", "verify", "predict", "serve")
                .containsExactlyInAnyOrderElementsOf(LINE.getSubcommands().values().stream()
                        .map(CommandLine::getCommandName)
                        .distinct()
                        .toList());
        assertThat(help).containsSubsequence("Earn with your machine:", "  worker ", "Operate a network:", "  node ");
    }

    @Test
    void bashCompletesCommandsAndFlags(@TempDir Path folder) throws Exception {
        Path script = Files.writeString(folder.resolve("autonet.bash"), Printed.by("completion"));
        assertThat(completed(script, "autonet acc")).isEqualTo("account");
        assertThat(completed(script, "autonet demo --priv")).isEqualTo("--private-data");
    }

    /** What bash offers for the last word of a line. */
    private static String completed(Path script, String line) throws Exception {
        String tab = "source \"$0\"; COMP_LINE=$1; COMP_WORDS=($1); COMP_CWORD=$((${#COMP_WORDS[@]} - 1)); "
                + "_complete_autonet; echo \"${COMPREPLY[@]}\"";
        Process bash = new ProcessBuilder("bash", "-c", tab, script.toString(), line)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        return new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
    }

    @Test
    void cli01NoLineOfHelpIsWiderThanATerminal() {
        assertThat(all(LINE)).hasSizeGreaterThan(30).allSatisfy(command -> {
            List<String> lines = command.getUsageMessage().lines().toList();
            assertThat(lines)
                    .as(command.getCommandSpec().qualifiedName())
                    .allSatisfy(line -> assertThat(line.length()).as(line).isLessThanOrEqualTo(WIDTH));
        });
    }

    /** A paragraph is one string; whoever breaks its lines breaks all of them where they fit. */
    @Test
    void cli01LinesThatWereBrokenByHandAreNotBrokenAgain() {
        assertThat(all(LINE)).allSatisfy(command -> {
            var usage = command.getCommandSpec().usageMessage();
            for (String[] text : List.of(usage.description(), usage.footer())) {
                assertThat(text.length < 2 ? new String[0] : text)
                        .as(command.getCommandSpec().qualifiedName())
                        .allSatisfy(line -> assertThat(line.length()).as(line).isLessThanOrEqualTo(WIDTH));
            }
        });
    }

    @Test
    void cli01EveryCommandOfANodeHasHelpWithAnExampleAndJson() {
        assertThat(List.of("node", "demo", "worker", "bench", "test", "cassandra", "chain"))
                .allSatisfy(name -> {
                    assertThat(help(name)).contains("Example: autonet " + name, "--json", "Output and help:");
                });
    }

    @Test
    void flagsStandUnderTheHeadingOfTheirTopic() {
        assertThat(help("node"))
                .containsSubsequence(
                        "Node:", "--name", "Cassandra:", "--cassandra-keyspace", "Cluster:", "--cluster-seeds");
        assertThat(help("worker"))
                .containsSubsequence("Gateway:", "--gateway", "Keystore:", "--as", "Data of a solver", "--share");
    }

    @Test
    void trainStartsWithTenCommonOptionsAndListsEveryOptionOnce() {
        String help = help("train");
        String start = help.substring(0, help.indexOf("More options:"));
        assertThat(start).containsSubsequence("xlsx", "Parquet", "archive", "Common options:");
        assertThat(flags(start)).hasSize(10).startsWith("--label", "--model", "--out", "--test");
        assertThat(flags(help))
                .containsExactlyInAnyOrderElementsOf(
                        Objects.requireNonNull(LINE.getSubcommands().get("train")).getCommandSpec().options().stream()
                                .filter(option -> !option.hidden())
                                .map(CommandLine.Model.OptionSpec::longestName)
                                .toList());
    }

    private static List<String> flags(String help) {
        return Pattern.compile("(?m)^  (?:-\\w, |    )(--[a-z-]+)")
                .matcher(help)
                .results()
                .map(found -> found.group(1))
                .toList();
    }

    @Test
    void theListOfCommandsHasTheLaunchersToo() {
        assertThat(LINE.getSubcommands())
                .containsKeys("demo", "test", "bench", "node", "key", "account", "project", "task", "model", "infer")
                .containsKeys("export", "verify");
    }

    /** The pages are for readers without the program; they show what the program prints. */
    @Test
    void helpInTheDocumentationIsWhatIsPrinted() throws IOException {
        var reference = new CliReference(LINE);
        String index = Files.readString(CliReference.INDEX);
        String introduction = index.substring(0, index.indexOf(CliReference.HEADING));
        GeneratedPage.check(CliReference.INDEX, introduction + reference.index(), HelpTest.class);

        Map<Path, String> pages = reference.pages();
        for (Map.Entry<Path, String> page : pages.entrySet()) {
            GeneratedPage.check(page.getKey(), page.getValue(), HelpTest.class);
        }
        assertThat(Checkout.files(CliReference.FOLDER.toString()))
                .as("delete the pages of groups that --help no longer has")
                .isSubsetOf(pages.keySet());
        assertThat(pages.values().stream().flatMap(String::lines))
                .containsAll(CliReference.runnable(LINE)
                        .map(command -> "## " + command.getCommandSpec().qualifiedName())
                        .toList());
    }
}
