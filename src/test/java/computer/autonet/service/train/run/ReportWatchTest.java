package computer.autonet.service.train.run;

import static computer.autonet.protocol.trial.ReportedProject.DISMISSED;
import static computer.autonet.protocol.trial.ReportedProject.UPHELD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.cli.AtAShell;
import computer.autonet.cli.Shell;
import computer.autonet.client.NodeGateway;
import computer.autonet.codec.KnownVersions;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.trial.TrialState;
import computer.autonet.service.train.TrainingListener;
import computer.autonet.terminal.Session;
import computer.autonet.testkit.Patience;
import computer.autonet.testkit.ReportedProjects;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.stream.SystemMaterializer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Alice follows her project as {@code train} does. Bob is the guardian, and so both the reporter and the only juror. */
@Tag("integration")
class ReportWatchTest extends AtAShell {
    private static final SigningKey BOB = Ed25519Key.ofSeed(Hash.digest("bob").toArray());

    private final List<String> lines = new CopyOnWriteArrayList<>();
    private Session session;
    private ProcessId project;

    @BeforeEach
    @Override
    public void open() throws IOException {
        shell = new Shell(temp, List.of("bob"), KnownVersions.latest());
        var gateway = new NodeGateway(
                shell.network, SystemMaterializer.get(shell.system).materializer());
        session = new Session(gateway, Shell.NOWHERE, Duration.ofMinutes(1), () -> {});
        project = ProcessId.parse(project());
    }

    private ProjectFollower.Finished follow() throws InterruptedException {
        TrainingListener listener = lines::add;
        return new ProjectFollower(session, project, listener, new TrainingProgress(listener, () -> 0), "")
                .follow(session.project(project).terms(), Optional.empty());
    }

    private ProcessId report() {
        return ReportedProjects.file(session.client(), BOB, project);
    }

    private void rule(ProcessId trial, int ruling) {
        until("seal their votes", "jury", "show", trial.toString());
        ReportedProjects.rule(session.client(), BOB, trial, ruling);
    }

    private void awaitLine(String part) {
        Patience.await(part, 60, () -> lines.stream().anyMatch(line -> line.contains(part)));
    }

    @Test
    void report10ARunningTrainingTellsOfEachReportItsEndAndTheBanOnce() {
        var following = new FutureTask<>(this::follow);
        new Thread(following).start();
        try {
            ProcessId first = report();
            long due = ((TrialState.Opened) shell.network.state(first)).dueMillis();
            awaitLine("until " + Instant.ofEpochSecond(due / 1_000));
            rule(first, DISMISSED);
            awaitLine(first.brief() + " has ended without a ban");
            ProcessId second = report();
            awaitLine("jury evidence " + second.brief());
            rule(second, UPHELD);

            assertThatThrownBy(() -> following.get(60, TimeUnit.SECONDS))
                    .hasMessageContainingAll("was banned", second.brief());
            assertThat(lines)
                    .filteredOn(line -> line.startsWith("warning"))
                    .satisfiesExactly(
                            line -> assertThat(line).contains("jury evidence " + first.brief()),
                            line -> assertThat(line).contains("jury evidence " + second.brief()),
                            line -> assertThat(line).contains("banned this project in " + second));
        } finally {
            following.cancel(true);
        }
    }

    @Test
    void report10AResumedTrainingTellsOfAReportAndABanThatCameAfterItsEnd() {
        ok("project", "close", project.toString(), "--as", "alice");
        ProcessId trial = report();
        assertThatThrownBy(this::follow).hasMessageContaining("NO_SUCH_MODEL");
        assertThat(lines).anyMatch(line -> line.contains("jury evidence " + trial.brief()));

        rule(trial, UPHELD);
        assertThatThrownBy(this::follow).hasMessageContaining("NO_SUCH_MODEL");
        assertThat(lines).last().asString().contains("banned this project in " + trial);
    }

    @Test
    void report10ARepeatedCommandTellsOfTheBanBeforeItStartsAnew() {
        var launcher = new ProjectLauncher(session, BOB, lines::add);
        ProcessId trial = report();
        assertThat(launcher.continues(project, ProjectLauncher::isAbandoned)).isTrue();

        rule(trial, UPHELD);
        until("banned", "project", "show", project.toString());
        assertThat(launcher.continues(project, ProjectLauncher::isAbandoned)).isFalse();
        assertThat(lines)
                .filteredOn(line -> line.startsWith("warning"))
                .singleElement()
                .asString()
                .contains(project.brief(), "banned this project in " + trial);
    }
}
