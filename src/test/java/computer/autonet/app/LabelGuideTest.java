package computer.autonet.app;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.ml.hub.PretrainedModel;
import computer.autonet.testkit.Forked;
import computer.autonet.testkit.GuidePage;
import computer.autonet.testkit.TestData;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs docs/guides/label.md on BANKING77, with its own topics and with others. */
@Tag("models")
@Timeout(900)
class LabelGuideTest {
    private static final String ENCODER = "sentence-transformers/all-MiniLM-L6-v2";
    private static final long SECONDS = 400;

    /** Every eighth of the topics that the guide does not use. */
    private static final List<String> OTHER_TOPICS = List.of(
            "card_about_to_expire",
            "card_swallowed",
            "declined_cash_withdrawal",
            "failed_transfer",
            "passcode_forgotten",
            "supported_cards_and_currencies",
            "transaction_charged_twice",
            "verify_top_up");

    @TempDir
    Path home;

    private GuideTerminal terminal;
    private String markdown;

    @BeforeEach
    void prepare() throws Exception {
        Files.createDirectories(home.resolve("data"));
        for (String name : List.of("train.csv", "test.csv")) {
            Files.copy(TestData.require("data/banking77/" + name), home.resolve("data/" + name));
        }
        // The terminal has its own home, so a folder of that name stands for the download.
        Files.createDirectories(home.resolve(ENCODER).getParent());
        Files.createSymbolicLink(
                home.resolve(ENCODER),
                PretrainedModel.fetch(ENCODER, line -> {}).toAbsolutePath());
        terminal = new GuideTerminal(home, List.of(), List.of("-Xmx2g", "-XX:TieredStopAtLevel=4"));
        markdown = Files.readString(Path.of("docs/guides/label.md"));
    }

    @AfterEach
    void stop() throws InterruptedException {
        if (terminal != null) {
            terminal.close();
        }
    }

    private String run(String command) throws Exception {
        Forked process = terminal.start(command.strip());
        assertThat(process.status(SECONDS)).as(process.text()).isZero();
        return process.text();
    }

    private GuidePage label(String text) throws Exception {
        var page = new GuidePage(text);
        page.next("sh");
        terminal.type(page.commands());
        run(page.commands());
        return page;
    }

    @Test
    void theGuidePrintsWhatItShows() throws Exception {
        GuidePage page = label(markdown);

        page.assertShows(terminal.type(page.commands()));
        page.assertShows(terminal.type(page.commands()));
        page.assertShows(run(page.commands()));
        page.assertFinished();
    }

    @Test
    void theGuideReportsItsScoresOnOtherTopics() throws Exception {
        GuidePage page = label(markdown.replaceFirst("age_limit [\\w ]+ >", String.join(" ", OTHER_TOPICS) + " >")
                .replaceFirst("age_limit,\\S+", String.join(",", OTHER_TOPICS)));

        int right = Integer.parseInt(terminal.type(page.commands()).replaceFirst("(?s).*?(\\d+) of 160.*", "$1"));
        page.next("text");
        page.commands();
        page.next("text");
        String accuracy = run(page.commands()).replaceFirst("(?s).*accuracy +(\\S+) on the test set.*", "$1");

        assertThat(markdown).contains(String.format(Locale.ROOT, "| %.1f%% | %s |", 100.0 * right / 160, accuracy));
    }
}
