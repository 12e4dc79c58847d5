package computer.autonet.cli.governance;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.audit.ExportFolder;
import computer.autonet.audit.TrialRecount;
import computer.autonet.base.ProcessId;
import computer.autonet.cli.AtAShell;
import computer.autonet.cli.Shell;
import computer.autonet.codec.LawCodec;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.trial.ReportedProject;
import computer.autonet.protocol.trial.TrialState;
import computer.autonet.testkit.Recounted;
import computer.autonet.v1.GatewayService;
import computer.autonet.v1.GetNetworkRequest;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Reports from the command line. Alice is the guardian, and owns the projects. */
@Tag("integration")
class ReportCommandsTest extends AtAShell {
    private void begin(int rulesVersion) throws IOException {
        shell.close();
        shell = new Shell(
                Files.createDirectory(temp.resolve("guarded")),
                List.of("alice"),
                Law.FIRST.with(Parameter.RULES_VERSION, rulesVersion).with(Parameter.ENACTMENT_NOTICE, 20_000));
        welcome("carol");
    }

    private String field(String pointer, String line) {
        return ok((line + " --json").split(" ", -1)).json().at(pointer).asText();
    }

    private void adopt(String change) {
        ok(
                "law",
                "judge",
                "--as",
                "alice",
                "--support",
                "yes",
                field("/amendment", "law propose --as alice --title Change " + change));
    }

    private void nameCarol() {
        adopt("--court " + field("/court", "court create --as alice --name jurors --juror carol"));
    }

    private String refusal(String project) {
        return shell.run("project", "report", project, "Spying", "--as", "bob").err();
    }

    /** The shell's own gateway always shows the law of genesis. */
    private Shell.Ran reportAfterUpgrade(String project) {
        var law = LawCodec.toProto(shell.genesis.law().with(Parameter.RULES_VERSION, 5));
        var gateway = (GatewayService) Proxy.newProxyInstance(
                GatewayService.class.getClassLoader(),
                new Class<?>[] {GatewayService.class},
                (proxy, method, arguments) -> arguments != null && arguments[0] instanceof GetNetworkRequest request
                        ? shell.network
                                .getNetwork(request)
                                .thenApply(
                                        shown -> shown.toBuilder().setLaw(law).build())
                        : method.invoke(shell.network, arguments));
        return shell.runAgainst(gateway, "project", "report", project, "Spying", "--as", "bob", "--json");
    }

    private void ban(String project, String trial) {
        ok("jury", "evidence", trial, "Only digits", "--as", "alice");
        until("seal their votes", "jury", "show", trial);
        assertThat(ok("jury", "show", trial).out()).contains("Spying", "Only digits", "P3 advance");
        ok("jury", "vote", trial, "no", "--as", "carol");
        ok("jury", "reveal", trial, "--as", "carol");
        assertThat(field("/banned/0/project", "law show")).isEqualTo(project);
    }

    /** REPORT-10. */
    private void assertOwnerIsTold(String project, String trial) {
        long due = ((TrialState.Opened) shell.network.state(ProcessId.parse(trial))).dueMillis();
        String[] notice = {
            Instant.ofEpochSecond(due / 1_000).toString(),
            "jury evidence " + ProcessId.parse(trial).brief()
        };
        assertThat(field("/openReports/0/trial", "project show " + project)).isEqualTo(trial);
        assertThat(field("/openReports/0/theOwnerAnswersWith", "project show " + project))
                .isEqualTo("jury evidence");
        assertThat(field("/openReports/0/project", "project list")).isEqualTo(project);
        assertThat(ok("project", "show", project).out()).contains(notice);
        assertThat(ok("project", "list").out()).contains(notice).contains("reported; ");
        // Anybody can report, so a script that waits for a stage must still see it.
        assertThat(field("/projects/0/stage", "project list")).isEqualTo(field("/stage", "project show " + project));
        assertThat(ok("project", "watch", project, "--no-follow").err()).contains(notice);
        assertThat(ok("project", "close", project, "--as", "alice").out()).contains(notice);
    }

    @Test
    void report02TheGuardianNamesAJurorWhoseRulingClosesTheProject() throws Exception {
        begin(5);
        String project = project();
        assertThat(refusal(project)).contains("no juror", "court create --juror");
        nameCarol();
        String trial = field("/trial", "project report " + project + " Spying --as bob");
        assertThat(field("/openReports/0/trial", "law show")).isEqualTo(trial);
        assertOwnerIsTold(project, trial);
        ban(project, trial);
        assertThat(ok("project", "list").out()).contains("banned by").doesNotContain("reported");
        assertThat(ok("project", "show", project).out()).contains("banned");
        assertThat(refusal(project)).startsWith("ALREADY_DONE");

        Path export = temp.resolve("export");
        ok("export", "--out", export.toString());
        assertThat(TrialRecount.of(new ExportFolder(export)))
                .singleElement()
                .matches(result -> result.agrees() && result.counted() == ReportedProject.UPHELD);
        assertThat(Recounted.of(List.of(export)))
                .containsPattern(ProcessId.parse(trial).hash().toHex() + "\\D+2");
    }

    @Test
    void report01AnUpgradeBindsOnlyLaterProjects() throws IOException {
        begin(4);
        String earlier = project();
        assertThat(refusal(earlier)).contains("rules-version=5");
        adopt("rules-version=5");
        shell.network.pass(30_000);
        String later = project();
        assertThat(reportAfterUpgrade(later).err()).contains("NO_COURT");
        nameCarol();
        assertThat(reportAfterUpgrade(earlier).err()).contains("NOT_AUTHORISED");
        ban(later, reportAfterUpgrade(later).json().get("trial").asText());
    }
}
