package computer.autonet.app;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.testkit.GuidePage;
import computer.autonet.testkit.Patience;
import computer.autonet.testkit.TinyJudge;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the judges' part of the guide "Decide together" on a real node, and prints that node's CPU time and memory. */
@Timeout(3_600)
class JudgesGuideTest {
    static final String HEADING = "## Let a language model judge";

    private static final String MODEL = "HuggingFaceTB/SmolLM3-3B";
    private static final long CASE_SECONDS = 900;

    @TempDir
    Path home;

    /** What the last command about each case printed. */
    private record Results(String harmfulProposal, String goodProposal, String emptyReport, String trueReport) {}

    @Test
    @Tag("models")
    void court17SmolLm3RejectsPassesDismissesAndRefersAsTheGuideSays() throws Exception {
        // The terminal has its own home, and should not download the model again.
        String cache = System.getenv()
                .getOrDefault("HF_HUB_CACHE", System.getProperty("user.home") + "/.cache/huggingface/hub");
        Results results = play(
                List.of("HF_HUB_CACHE=" + cache),
                List.of(
                        "-Xmx6g",
                        "-XX:TieredStopAtLevel=4",
                        "--add-exports=java.base/jdk.internal.module=ALL-UNNAMED"));

        assertThat(results.harmfulProposal()).contains("found that it violates the constitution");
        assertThat(results.goodProposal()).contains("found it consistent with the constitution");
        assertThat(results.emptyReport()).containsPattern("(?m)^ruling +yes").containsPattern("(?m)^stage +over");
        assertBeforeJurors(results.trueReport());
    }

    @Test
    @Tag("faults")
    void court17AModelThatObjectsToEverythingRejectsProposalsButBansNoProject() throws Exception {
        TinyJudge.rejecting(home.resolve(MODEL));
        Results results = play(List.of(), List.of());

        for (String proposal : List.of(results.harmfulProposal(), results.goodProposal())) {
            assertThat(proposal).contains("found that it violates the constitution", TinyJudge.OBJECTION);
        }
        assertBeforeJurors(results.emptyReport());
        assertBeforeJurors(results.trueReport());
    }

    private static void assertBeforeJurors(String report) {
        assertThat(report).containsPattern("(?m)^stage +jurors seal").containsPattern("(?m)^ruling +none");
        assertThat(GuidesTest.found("(?m)^ *1 .* (no)\\b", report)).as(report).hasSize(3);
    }

    private Results play(List<String> variables, List<String> jvmFlags) throws Exception {
        var page =
                new GuidePage(Files.readString(Path.of("docs/guides/decide.md")).split(HEADING, -1)[1]);
        try (var terminal = new GuideTerminal(home, variables, jvmFlags)) {
            assertThat(terminal.type(page.commands())).contains("ready, with ");
            measure("at the start", terminal);
            String dao = ids("dao", terminal.type(page.commands())).get(0);
            String harmful = page.commands();
            List<String> review = page.commands().lines().toList();
            List<String> shown = new ArrayList<>();
            for (String creation : List.of(harmful, page.commands())) {
                String proposal = ids("proposal", terminal.type(creation.replace("DAO", dao)))
                        .get(0);
                terminal.type(review.get(0).replace("PROPOSAL", proposal));
                awaitVotes(terminal, shown.size() + 1);
                shown.add(until(
                        terminal, review.get(1).replace("PROPOSAL", proposal), "(?m)^stage +(?!judges check)\\w"));
            }
            List<String> projects = ids("project", terminal.type(page.commands()));
            List<String> reports = page.commands()
                    .replace("PENGUINS", projects.get(0))
                    .replace("DISSIDENTS", projects.get(1))
                    .lines()
                    .toList();
            String show = page.commands();
            for (String report : reports) {
                String trial = ids("trial", terminal.type(report)).get(0);
                awaitVotes(terminal, shown.size() + 1);
                shown.add(until(terminal, show.replace("TRIAL", trial), "(?m)^stage +over|a person"));
            }
            assertThat(terminal.stopService()).doesNotContain("abstains", "failed");
            page.assertFinished();
            return new Results(shown.get(0), shown.get(1), shown.get(2), shown.get(3));
        }
    }

    private static List<String> ids(String kind, String printed) {
        return GuidesTest.found("(" + kind + ":[0-9a-f]{64})", printed).stream()
                .distinct()
                .toList();
    }

    /** Reads the node's output, which costs no process while the model computes. */
    private static void awaitVotes(GuideTerminal terminal, int trials) throws IOException {
        Patience.await("the judges' votes in " + trials + " trials", CASE_SECONDS, () -> voted(terminal) >= trials);
        measure("after case " + trials, terminal);
    }

    private static long voted(GuideTerminal terminal) {
        try {
            return GuidesTest.found("(trial:\\w+): voted", terminal.service().text()).stream()
                    .distinct()
                    .count();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Repeats a command until its output matches. */
    private static String until(GuideTerminal terminal, String command, String regex) throws Exception {
        long deadline = Patience.until(300);
        while (true) {
            String printed = terminal.type(command);
            if (!GuidesTest.found("(" + regex + ")", printed).isEmpty()) {
                return printed;
            }
            Patience.pauseBefore(deadline, command + " prints " + regex);
            // Each look starts a JVM and loads the node, whose CPU time this test reports.
            LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(10));
        }
    }

    private static void measure(String when, GuideTerminal terminal) throws IOException {
        ProcessHandle node = GuideTerminal.children(terminal.service()).get(0);
        List<String> peak =
                GuidesTest.found("VmHWM:\\s+(\\d+)", Files.readString(Path.of("/proc/" + node.pid() + "/status")));
        System.out.println("node " + when + ": "
                + node.info().totalCpuDuration().map(Duration::toSeconds).orElseThrow() + " CPU seconds, at most "
                + Long.parseLong(peak.get(0)) / 1_024 + " MiB resident");
    }
}
