package computer.autonet.service.node;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.cli.node.EventPrinter;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.RoundSummary;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.VoidReason;
import computer.autonet.service.work.Console;
import computer.autonet.terminal.output.OutputOptions;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** What a node's {@link Console} prints of a project. */
class NodeLinesTest {
    private static final Hash ANY = Hash.digest("any");
    private static final ProcessId PROJECT = new ProcessId(Kind.PROJECT, ANY);
    private static final BlobId MODEL = new BlobId(ANY);
    private static final Identity HONEST = new Identity(Hash.digest("honest"));
    private static final Identity NOISY = new Identity(Hash.digest("noisy"));
    private static final Identity LAZY = new Identity(Hash.digest("lazy"));
    private static final Identity SILENT = new Identity(Hash.digest("silent"));
    private static final Identity FORGER = new Identity(Hash.digest("forger"));
    private static final List<MemberKey> FORGERS = List.of(new MemberKey(Role.SOLVER, FORGER));

    @CommandLine.Command
    private static final class Printing {
        @CommandLine.Mixin
        private final OutputOptions output = new OutputOptions();
    }

    private final StringWriter text = new StringWriter();

    private Console console(String... flags) {
        var printing = new Printing();
        new CommandLine(printing).setOut(new PrintWriter(text)).parseArgs(flags);
        return new Console(new EventPrinter(printing.output));
    }

    private static RoundSummary published(List<Identity> rejected, List<Identity> silent, List<MemberKey> wrong) {
        return new RoundSummary(
                1,
                1,
                ANY,
                Optional.empty(),
                Optional.empty(),
                Optional.of(MODEL),
                List.of(HONEST),
                rejected.isEmpty() ? List.of() : List.of(HONEST),
                rejected,
                silent,
                wrong,
                Amount.ZERO,
                Optional.empty());
    }

    @Test
    void node09ARoundsLineNamesWhoWasRejectedWhoWasSilentAndWhoForgedAndNobodyElse() {
        console().ended(PROJECT, published(List.of(NOISY, LAZY), List.of(SILENT), FORGERS));
        console().ended(PROJECT, published(List.of(), List.of(), List.of()));
        assertThat(text.toString().lines())
                .satisfiesExactly(
                        line -> assertThat(line)
                                .endsWith(
                                        "1 accepted, 2 rejected, model %s (not averaged: %s) (rejected: %s, %s) (silent: %s) (forged, slashed: %s)"
                                                .formatted(
                                                        MODEL,
                                                        HONEST.brief(),
                                                        NOISY.brief(),
                                                        LAZY.brief(),
                                                        SILENT.brief(),
                                                        FORGER.brief())),
                        line -> assertThat(line).endsWith("1 accepted, 0 rejected, model " + MODEL));
    }

    @Test
    void node09AVoidRoundIsExplainedAndNamesThemToo() {
        console()
                .ended(
                        PROJECT,
                        new RoundSummary(
                                1,
                                1,
                                ANY,
                                Optional.empty(),
                                Optional.of(VoidReason.NO_TRUTH),
                                Optional.empty(),
                                List.of(),
                                List.of(),
                                List.of(),
                                List.of(SILENT),
                                FORGERS,
                                Amount.ZERO,
                                Optional.empty()));
        assertThat(text.toString().strip())
                .contains("void (NO_TRUTH): too few proposers revealed a readable held-out set")
                .endsWith("the round is repeated (silent: %s) (forged, slashed: %s)"
                        .formatted(SILENT.brief(), FORGER.brief()));
    }

    @Test
    void node09JsonHasTheirWholeIdentitiesBesideTheCounts() {
        console("--json").ended(PROJECT, published(List.of(NOISY, LAZY), List.of(SILENT), FORGERS));
        assertThat(text.toString())
                .contains(
                        "\"rejected\":2,",
                        "\"whoWasRejected\":[\"" + NOISY + "\",\"" + LAZY + "\"]",
                        "\"whoWasSilent\":[\"" + SILENT + "\"]",
                        "\"whoForged\":[\"" + FORGER + "\"]");
    }

    @Test
    void eachEventHasItsTimeAndAPauseHasALineThatEndsIt() {
        Console console = console();
        console.joined(PROJECT, "digits");
        console.stopped(PROJECT, "the escrow is empty");
        console.resumed(PROJECT);
        console.ended(PROJECT, published(List.of(), List.of(), List.of()));
        console.stopped(PROJECT, "");
        assertThat(text.toString().lines())
                .allMatch(line -> line.matches(".{10} \\d\\d:\\d\\d:\\d\\d  \\S.*"))
                .map(line -> line.substring(0, 10).strip())
                .containsExactly("works for", "paused", "continues", "round 1", "complete");
    }
}
