package computer.autonet.app;

import static computer.autonet.app.GuideTerminal.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import computer.autonet.gateway.http.Browser;
import computer.autonet.ml.hub.PretrainedModel;
import computer.autonet.testkit.Forked;
import computer.autonet.testkit.GuidePage;
import computer.autonet.testkit.LocalModels;
import computer.autonet.testkit.Printed;
import computer.autonet.testkit.PythonPeer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.apache.commons.io.FileUtils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of the README and of docs/guides, and compares the output that they show. {@link WalkthroughTest} has the operator's guide. */
@Timeout(900)
class GuidesTest {
    private static final String ENCODER = "sentence-transformers/all-MiniLM-L6-v2";

    @TempDir
    Path home;

    private GuideTerminal terminal;

    @BeforeEach
    void prepare() throws IOException {
        terminal = new GuideTerminal(home, List.of(), List.of());
        terminal.copyExamples();
    }

    @AfterEach
    void stop() throws InterruptedException {
        terminal.close();
    }

    @Test
    @Tag("integration")
    void theReadmesCommandsPrintWhatItShows() throws Exception {
        GuidePage page = read("README.md");
        List<String> commands = page.commands().lines().toList();
        assertThat(commands).hasSize(4).endsWith("./autonet test");
        assertThat(Printed.by("--help").lines().limit(7).toList().toString())
                .containsSubsequence(commands.stream()
                        .limit(3)
                        .map(command -> command.replace("./", ""))
                        .toList());

        page.assertShows(terminal.type(commands.get(0)) + terminal.type(commands.get(1)));
        assertThat(terminal.type(commands.get(2))).contains("Adelie", "Chinstrap", "Gentoo");
    }

    @Test
    @Tag("integration")
    void start05TheReadmeBuysABatchJobOnAPracticeNetworkInTwoCommands() throws Exception {
        // A tiny model in a folder of that name stands for the download.
        LocalModels.tinyEncoder(home.resolve(ENCODER));
        GuidePage page = read("README.md");
        page.commands();
        page.next("text");
        List<String> commands = page.commands().lines().toList();
        assertThat(commands).hasSize(2);

        String banner = terminal.type(commands.get(0));
        assertThat(banner).contains(ENCODER + " --input examples/questions.txt").doesNotContain("warning");
        // Unlike the download, that folder is not public.
        terminal.type(commands.get(1) + " --publish-model");

        assertThat(Files.readAllLines(home.resolve("data/vectors.csv")))
                .hasSize(1
                        + Files.readAllLines(Path.of("examples/questions.txt")).size());
        assertThat(terminal.stopService()).contains("serving");
        // BuyingServerNetworkTest runs such a server, with a real model.
        assertThat(page.commands()).startsWith("./autonet serve ");
        page.assertFinished();
    }

    @Test
    @Tag("models")
    void theTrainingGuideEndsWithPredictionsAndAVerifiedModel() throws Exception {
        GuidePage page = read("docs/guides/train.md");
        assertThat(terminal.type(page.commands())).contains("bill_length_mm");
        page.assertShows(terminal.type(page.commands()));
        assertThat(home.resolve("model/report.html")).isNotEmptyFile();

        terminal.type(page.commands());
        assertThat(Files.readAllLines(home.resolve("data/predictions.csv")))
                .hasSameSizeAs(Files.readAllLines(home.resolve("data/test.csv")))
                .anyMatch(line -> line.contains("probability_Gentoo"));
        assertThat(terminal.type(page.commands())).contains("reproduced true", "not shown");

        // WheelsTest and JavaExampleTest run these two.
        page.next("python");
        page.next("sh");
        page.assertFinished();
    }

    @Test
    @Tag("faults")
    @Tag("alone")
    void theWorkersGuideEndsWithMoreThanTheGrantAndNoLockedStake() throws Exception {
        GuidePage page = read("docs/guides/earn.md");
        startNetworkAndJoin(page);
        terminal.type(page.commands());
        terminal.service().await("withdrew", SECONDS);
        page.assertShows(terminal.service().text());

        String balance = terminal.type(page.commands()).replaceFirst("(?s).*?balance +([\\d.]+).*", "$1");
        assertThat(Double.parseDouble(balance)).isGreaterThan(600);
        // A project that ends before the shortest lock time reports its stake as locked until the withdrawal.
        String log = terminal.stopService();
        assertThat(log).doesNotContainPattern("(?m)^charged ");
        assertThat(log.substring(log.lastIndexOf("withdrew"))).doesNotContainPattern("(?m)^locked ");
        terminal.stopService();
        page.assertFinished();
    }

    @Test
    @Tag("faults")
    void theFederationGuideGivesThreeMembersTheSameModel() throws Exception {
        GuidePage page = read("docs/guides/federate.md");
        startNetworkAndJoin(page);
        Files.writeString(home.resolve("data/study.conf"), page.next("properties"));
        terminal.type(page.commands());
        assertThat(terminal.type(page.commands())).contains("bill_length_mm");

        List<Forked> members = new ArrayList<>();
        for (String line : page.commands().lines().toList()) {
            members.add(terminal.start(line));
        }
        for (Forked member : members) {
            assertThat(GuideTerminal.finish(member)).contains("\nresult ", "\nhere ");
        }
        assertThat(home.resolve("data/north-model/model.safetensors"))
                .hasSameBinaryContentAs(home.resolve("data/south-model/model.safetensors"))
                .hasSameBinaryContentAs(home.resolve("data/west-model/model.safetensors"));

        terminal.stopService();
        assertThat(terminal.type(page.commands())).contains("Adelie", "Chinstrap", "Gentoo");
        page.assertFinished();
    }

    @Test
    @Tag("models")
    void batch08TheEmbeddingGuideBuysWhatPredictWrites() throws Exception {
        useRealEncoder();
        GuidePage page = read("docs/guides/embed.md");
        startNetworkAndJoin(page);

        page.assertShows(terminal.type(page.commands()));
        // Unlike the download, that folder is not public.
        page.assertShows(terminal.type(page.commands().replace("infer --model", "infer --publish-model --model")));
        terminal.type(page.commands());

        assertThat(home.resolve("data/vectors.csv"))
                .hasSameBinaryContentAs(home.resolve("data/local.csv"))
                .content()
                .hasLineCount(201)
                .contains(",e383,id\n");
        terminal.service().awaitWords("serving", SECONDS);
        page.assertFinished();
    }

    @Test
    @Tag("models")
    void theSearchGuideFindsAPassageWithDuckDbAndProvesTheBoughtFile() throws Exception {
        PythonPeer.interpreter();
        useRealEncoder();
        FileUtils.copyDirectory(
                Path.of("docs/concepts").toFile(), home.resolve("docs/concepts").toFile());
        GuidePage page = read("docs/guides/search.md");
        assertThat(terminal.type(page.commands())).doesNotContain("warning");
        terminal.type(page.commands());
        page.assertShows(PythonPeer.run(Path.of("src/test/python/first_row.py"), home.toString(), page.next("sql")));

        terminal.type(page.commands());
        // Unlike the download, that folder is not public.
        terminal.type(page.commands().replace("infer --model", "infer --publish-model --model"));
        assertThat(home.resolve("data/bought.parquet")).hasSameBinaryContentAs(home.resolve("data/passages.parquet"));
        page.assertShows(terminal.type(page.commands()));
        assertThat(home.resolve("data/passage-3.json")).content().contains("\"embedding\"");
        page.assertFinished();
    }

    private void useRealEncoder() throws IOException {
        Path copy = PretrainedModel.fetch(ENCODER, line -> {});
        // The terminal has its own home, so a folder of that name stands for the download.
        Files.createDirectories(home.resolve(ENCODER).getParent());
        Files.createSymbolicLink(home.resolve(ENCODER), copy.toAbsolutePath());
        terminal = new GuideTerminal(home, List.of(), List.of("-Xmx2g"));
    }

    @Test
    @Tag("faults")
    void theBountyGuidePaysHoldersOnAPlainNodeAndEndsWithAVerifiedModel() throws Exception {
        GuidePage page = read("docs/guides/bounty.md");
        startNetworkAndJoin(page);
        Forked owner = terminal.start(page.commands().strip());
        String project = owner.await("project ", SECONDS).strip();
        page.assertShows(owner.text());

        List<String> checks =
                page.commands().replace("PROJECT", project).lines().toList();
        assertThat(terminal.type(checks.get(0)))
                .contains("months", "200 test rows remove", project + " --data mine.csv");
        assertThat(GuideTerminal.finish(terminal.start(checks.get(1)))).contains("readable by anyone", "the data fits");
        List<Forked> holders = new ArrayList<>();
        for (String line : page.commands().replace("PROJECT", project).lines().toList()) {
            holders.add(terminal.start(line));
        }

        page.assertShows(GuideTerminal.finish(holders.get(0)));
        GuideTerminal.finish(holders.get(1));
        page.assertShows(GuideTerminal.finish(owner));
        assertThat(terminal.type(page.commands())).contains("yes", "no").containsPattern("holds +true");
        page.assertFinished();
    }

    @Test
    @Tag("faults")
    @Tag("alone")
    void inTheDecisionGuideTwoOfThreeApproveATrainingAndAJurorClosesAProject() throws Exception {
        Browser.assumeInstalled();
        // JudgesGuideTest runs the rest.
        var page =
                new GuidePage(Files.readString(Path.of("docs/guides/decide.md")).split(JudgesGuideTest.HEADING, -1)[0]);
        List<String> joined = found("(?m)^(?:identity|address) .*?([0-9a-f]{64})", startNetworkAndJoin(page));
        String dao = lastId("dao", page.commands().replace("BOB", joined.get(0)).replace("CAROL", joined.get(1)));
        String proposal = lastId("proposal", page.commands().replace("DAO", dao));
        List<String> links = new ArrayList<>();
        for (String line : page.commands().lines().toList()) {
            Forked console = terminal.start(line);
            links.add(console.await("open ", SECONDS).strip());
            assertThat(console.text()).doesNotContain("SLF4J");
        }

        Runnable afterApproval = () -> assertThatCode(() -> {
                    terminal.type(page.commands().replace("PROPOSAL", proposal));
                    String project = lastId("project", page.commands());
                    terminal.type(page.commands().replace("PROJECT", project));
                })
                .doesNotThrowAnyException();

        assertThat(Browser.run(
                        "/console-local.mjs",
                        afterApproval,
                        Browser.screenshots("decide"),
                        "guide",
                        links.get(0),
                        links.get(1)))
                .isEqualTo("passed\n");
        assertThat(home.resolve("data/lab-model/model.safetensors")).isNotEmptyFile();
        page.assertFinished();
    }

    /** Runs the commands, and returns the last id of that kind that they print. */
    private String lastId(String kind, String commands) throws Exception {
        List<String> ids = found("(" + kind + ":[0-9a-f]{64})", terminal.type(commands));
        return ids.get(ids.size() - 1);
    }

    static List<String> found(String regex, String printed) {
        return Pattern.compile(regex)
                .matcher(printed)
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    /** Returns what the joining members see. */
    private String startNetworkAndJoin(GuidePage page) throws Exception {
        terminal.type(page.commands());
        assertThat(terminal.type(page.commands())).as("the invitations").doesNotContain("warning");
        String joined = terminal.type(page.commands());
        assertThat(joined).as("the grant").contains("600");
        return joined;
    }

    private static GuidePage read(String file) throws IOException {
        return new GuidePage(Files.readString(Path.of(file)));
    }
}
