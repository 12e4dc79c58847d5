package computer.autonet.app;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.cli.ClientCommands;
import computer.autonet.cli.pipe.StandardContext;
import computer.autonet.testkit.Checkout;
import computer.autonet.testkit.GeneratedPage;
import computer.autonet.testkit.Printed;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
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
    private static final int SCREEN_LINES = 24;

    /** Nothing here runs a command, and to find all of them takes a moment. */
    private static final CommandLine LINE = Main.line();

    private static Stream<CommandLine> all(CommandLine command) {
        return Stream.concat(
                Stream.of(command), command.getSubcommands().values().stream().flatMap(HelpTest::all));
    }

    private static String help(String name) {
        return Objects.requireNonNull(LINE.getSubcommands().get(name)).getUsageMessage();
    }

    private static List<String> listed(String help) {
        return Pattern.compile("(?m)^  ([a-z][a-z-]*)")
                .matcher(help)
                .results()
                .map(found -> found.group(1))
                .toList();
    }

    /** It is made without reading the options of any command. */
    @Test
    void withoutACommandOrWithHelpAloneTheMainCommandsFitOneScreen() {
        String help = LINE.getUsageMessage();
        assertThat(List.of(Printed.by(), Printed.by("--help"), Printed.by("-h"), Printed.by("help")))
                .containsOnly(help);
        assertThat(help.lines()).hasSizeLessThan(SCREEN_LINES);
        assertThat(help).contains("autonet help all", "--version");
        assertThat(listed(help))
                .containsExactly(
                        "train", "verify", "predict", "serve", "infer", "worker", "network", "node", "account",
                        "project", "console", "demo");
    }

    @Test
    void helpAllHasEveryCommandInOneGroupWithTrainVerifyAndPredictFirst() {
        String help = Printed.by("help", "all");
        assertThat(listed(help))
                .as("name each top-level command once in CommandGroups")
                .startsWith("train", "verify", "predict", "serve")
                .containsExactlyInAnyOrderElementsOf(LINE.getSubcommands().values().stream()
                        .map(CommandLine::getCommandName)
                        .distinct()
                        .toList());
        assertThat(help).containsSubsequence("Earn with your machine:", "  worker ", "Operate a network:", "  node ");
        assertThat(help.lines()).allMatch(line -> line.length() <= WIDTH);
    }

    @Test
    void helpDescribesTheCommandThatItNames() {
        assertThat(Printed.by("help", "judge", "exam"))
                .startsWith("Usage: autonet judge exam")
                .isEqualTo(Printed.by("judge", "exam", "--help"));
    }

    @Test
    void aTypoIsAnsweredWithACommandThatOnlyHelpAllLists() {
        for (List<String> words : List.of(List.of("watchdgo"), List.of("help", "watchdgo"))) {
            var err = new StringWriter();
            CommandLine line =
                    Main.line(StandardContext.create(), words.get(0), "").setErr(new PrintWriter(err));
            assertThat(ClientCommands.execute(line, words.toArray(String[]::new)))
                    .isEqualTo(2);
            assertThat(err.toString()).contains("there is no command 'watchdgo', but watchdog");
        }
    }

    @Test
    void diagnosticsSayThatTheyMayChange() {
        assertThat(List.of(help("process"), help("overlay"), Printed.by("task", "repeat", "--help")))
                .allSatisfy(help -> assertThat(help).containsIgnoringWhitespaces("a diagnostic that may change"));
    }

    @Test
    void bashCompletesCommandsAndFlags(@TempDir Path folder) throws Exception {
        Path script = Files.writeString(folder.resolve("autonet.bash"), Printed.by("completion"));
        assertThat(completed(script, "autonet acc")).isEqualTo("account");
        assertThat(completed(script, "autonet watch")).isEqualTo("watchdog");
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
        assertThat(List.of("node", "demo", "worker", "test", "cassandra", "chain"))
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
    void trainStartsWithItsCommonOptionsAndListsEveryOptionOnce() {
        String help = help("train");
        String start = help.substring(0, help.indexOf("More flags follow, by topic: "));
        assertThat(start).containsSubsequence("xlsx", "Parquet", "archive", "Common options:");
        assertThat(flags(start)).hasSizeBetween(10, 15).startsWith("--label", "--model", "--out", "--test");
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
                .as("delete the pages of groups that help all no longer has")
                .isSubsetOf(pages.keySet());
        assertThat(pages.values().stream().flatMap(String::lines))
                .containsAll(CliReference.runnable(LINE)
                        .map(command -> "## " + command.getCommandSpec().qualifiedName())
                        .toList());
    }
}
