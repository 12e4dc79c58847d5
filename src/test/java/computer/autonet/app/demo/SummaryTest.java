package computer.autonet.app.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import computer.autonet.audit.ExportException;
import computer.autonet.audit.KernelNetwork;
import computer.autonet.audit.RelayedLogs;
import computer.autonet.cli.progress.Screen;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The table that ends a demo for people, line by line. */
class SummaryTest {
    private static DemoResult.Participant participant(String id, String behaviour, String earned, String slashed) {
        return new DemoResult.Participant(
                id,
                "a".repeat(64),
                id.replaceFirst("-.*", ""),
                behaviour,
                new BigDecimal(earned),
                new BigDecimal(slashed),
                "nothing");
    }

    private static DemoResult result() {
        List<DemoResult.Round> rounds = IntStream.rangeClosed(1, 6)
                .mapToObj(round -> new DemoResult.Round(
                        round, 1, 0.90 + round / 100.0, 0.3, 3, 1, 0, BigDecimal.TEN, "model" + round, 1_000, 2_000))
                .toList();
        return new DemoResult(
                rounds,
                0.96,
                0.965,
                List.of(
                        participant("proposer-1", "honest", "600", "0"),
                        participant("solver-4", "silent", "12.34567", "100.5")),
                3,
                new DemoResult.Ledger(new BigDecimal("1012345.5"), new BigDecimal("1012345.5")),
                new DemoResult.Log(31, 120, 456, "demo folder/export-1"),
                "project:" + "b".repeat(64),
                "c".repeat(64),
                12.34);
    }

    @Test
    void itTellsAccuraciesParticipantsMoneyLogAndHowToCheckAndUseThem() {
        var bytes = new ByteArrayOutputStream();
        new Summary(new PrintStream(bytes, true, StandardCharsets.UTF_8))
                .print(result(), "autonet demo --data-dir 'demo folder'", "my images", false);
        assertThat(bytes.toString(StandardCharsets.UTF_8).lines())
                .containsExactly(
                        "",
                        "accuracy    1:  91.00%   2:  92.00%   3:  93.00%   4:  94.00%   5:  95.00%",
                        "            6:  96.00%",
                        "final     96.00%",
                        "central   96.50%  (trained in one place, on as many examples as all honest solvers together)",
                        "",
                        "participant      behaviour    earned ATN  slashed ATN      net ATN",
                        "proposer-1       honest         600.0000       0.0000     600.0000",
                        "solver-4         silent          12.3457     100.5000     -88.1543",
                        "",
                        "published model  model6",
                        "ledger           issued 1012345.5 ATN = held 1012345.5 ATN",
                        "log              31 processes, 120 messages, 456 entries; replayed and found right",
                        "time             12.3 s",
                        "committee        3 seats; a party with a third of all stake, on 9 identities, would decide 25% of rounds alone",
                        "",
                        "check the log    autonet verify 'demo folder/export-1'",
                        "query the model  autonet demo --data-dir 'demo folder' --serve --gateway-port 9090",
                        "                 autonet infer --gateway 127.0.0.1:9090 --project " + "b".repeat(64)
                                + " --input 'my images':0-9");
    }

    @Test
    void itSaysBelowThePayThatDataIsPrivate() {
        var bytes = new ByteArrayOutputStream();
        new Summary(new PrintStream(bytes, true, StandardCharsets.UTF_8))
                .print(result(), "autonet demo", "digits", true);
        assertThat(bytes.toString(StandardCharsets.UTF_8).lines())
                .containsSequence(
                        "solver-4         silent          12.3457     100.5000     -88.1543",
                        "",
                        "solvers' data    private, so nobody checks the training: it counts and earns less");
    }

    @Test
    void whoWasPaidWhatIsToldAlsoWhereTheDiskIsFullWhenTheLogIsWritten(@TempDir Path folder) throws IOException {
        Path full = Path.of("/dev/full");
        assumeTrue(Files.exists(full), "there is no " + full);
        Path export = folder.resolve("export");
        var filling = new RelayedLogs(new KernelNetwork(List.of(KernelNetwork.key("owner")))) {
            @Override
            public String genesisJson() {
                try {
                    Files.createSymbolicLink(export.resolve("genesis.json"), full);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
                return super.genesisJson();
            }
        };
        var bytes = new ByteArrayOutputStream();
        var screen = new Screen(new PrintStream(bytes, true, StandardCharsets.UTF_8), false, () -> {});
        assertThatThrownBy(() -> Demo.export(filling, export, result().participants(), screen))
                .isInstanceOf(ExportException.class)
                .hasMessageContaining("cannot be written: the disk is full; free some space");
        Files.delete(export.resolve("genesis.json"));
        assertThat(bytes.toString(StandardCharsets.UTF_8).lines())
                .containsExactly(
                        "  proposer-1 earned 600 ATN, charged 0 ATN",
                        "  solver-4 earned 12.34567 ATN, charged 100.5 ATN");
    }
}
