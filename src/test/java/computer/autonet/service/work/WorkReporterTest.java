package computer.autonet.service.work;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.cli.node.EventPrinter;
import computer.autonet.client.UnreachableException;
import computer.autonet.engine.work.training.WorkEvent;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.role.Role;
import computer.autonet.terminal.output.OutputOptions;
import io.grpc.Status;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class WorkReporterTest {
    private static final Identity WHO = new Identity(Hash.digest("who"));

    @CommandLine.Command
    private static final class Printing {
        @CommandLine.Mixin
        private final OutputOptions output = new OutputOptions();
    }

    private final StringWriter text = new StringWriter();
    private final Printing printing = new Printing();

    private void told(WorkReporter reporter, String... troubles) {
        Arrays.stream(troubles).forEach(what -> reporter.on(WHO, Role.COORDINATOR, new WorkEvent.Troubled(what)));
    }

    @Test
    void whatIsInTheWayIsSaidOnceAlsoIfThereAreTwoThings() {
        new CommandLine(printing).setOut(new PrintWriter(text)).parseArgs();
        var reporter = new WorkReporter(new Console(new EventPrinter(printing.output)), false);
        told(reporter, "no stake", "committee: no stake", "no stake", "committee: no stake");
        assertThat(text.toString().lines()).hasSize(2).allMatch(line -> line.contains("tries again"));

        reporter.on(WHO, Role.COORDINATOR, new WorkEvent.Committed(1));
        told(reporter, "no stake");
        assertThat(text.toString().lines()).hasSize(4).last().asString().contains("tries again: no stake");
    }

    @Test
    void join10ANodeSaysOnceWhomAProjectLacksAndNothingAboutDraws() {
        new CommandLine(printing).setOut(new PrintWriter(text)).parseArgs();
        var reporter = new WorkReporter(new Console(new EventPrinter(printing.output)), false);
        var project = new ProcessId(Kind.PROJECT, Hash.digest("project"));
        for (Role role : Role.values()) {
            reporter.on(WHO, role, new WorkEvent.Idle(project, "the project waits for proposers (0 of 1)", true));
            reporter.on(WHO, role, new WorkEvent.Idle(project, "round 1 drew others"));
        }
        assertThat(text.toString().lines())
                .singleElement()
                .asString()
                .contains(project.hash().brief(), "waits for proposers (0 of 1)");
    }

    @Test
    void work09ABlobThatASeatGivesUpOnIsNamedWithTheNodesThatWereAsked() {
        new CommandLine(printing).setOut(new PrintWriter(text)).parseArgs();
        BlobId blob = BlobId.of(new byte[1]);
        new WorkReporter(new Console(new EventPrinter(printing.output)), false)
                .on(WHO, Role.COORDINATOR, new WorkEvent.Unfetched(blob, "asked in vain: b"));
        assertThat(text.toString())
                .contains("coordinator " + WHO.brief(), blob.hash().brief(), "unreadable: asked in vain: b");
    }

    @Test
    void work30AWorkerSaysWhatItChecksAndEarns() {
        new CommandLine(printing).setOut(new PrintWriter(text)).parseArgs();
        var console = new Console(new EventPrinter(printing.output), true);
        var reporter = new WorkReporter(console, true);

        reporter.on(WHO, Role.SOLVER, new WorkEvent.Checked(3, WHO, false));
        console.moved(
                new ProcessId(Kind.PROJECT, Hash.digest("project")),
                new MemberKey(Role.SOLVER, WHO),
                ProjectWork.Flow.EARNED,
                Amount.ofTokens(2));

        assertThat(text.toString())
                .contains("round 3: checked the update of " + WHO.brief() + ": it is forged")
                .containsPattern("earned .* 2[.0]* ATN as solver");
        assertThat(reporter.rounds()).isOne();
    }

    @Test
    void aHaltIsSaidWithItsBeginningAndSoIsItsEnd() {
        new CommandLine(printing).setOut(new PrintWriter(text)).parseArgs();
        var reporter = new WorkReporter(new Console(new EventPrinter(printing.output)), false);

        reporter.on(WHO, Role.SOLVER, new WorkEvent.Halted(60_000));
        assertThat(text.toString().lines())
                .singleElement()
                .asString()
                .contains(
                        "halted",
                        "solver " + WHO.brief() + " is paused",
                        "since 1970-01-01T00:01:00Z",
                        "resumes automatically");

        reporter.on(WHO, Role.SOLVER, new WorkEvent.Committed(1));
        assertThat(text.toString().lines())
                .hasSize(2)
                .last()
                .asString()
                .contains("resolved", "solver " + WHO.brief() + " continues");
    }

    @Test
    void anOutageIsOneLineAndItsEndAnother() {
        new CommandLine(printing).setOut(new PrintWriter(text)).parseArgs();
        var log = new TroubleLog(new Console(new EventPrinter(printing.output)), "auto");
        for (int turn = 0; turn < 6; turn++) {
            log.beginTurn();
            if (turn < 3) {
                log.failed(new UnreachableException("call " + turn, Status.UNAVAILABLE.asRuntimeException()));
            }
            log.endTurn(false);
        }
        assertThat(text.toString().lines()).map(line -> line.split(" ", 2)[0]).containsExactly("trouble", "resolved");
    }
}
