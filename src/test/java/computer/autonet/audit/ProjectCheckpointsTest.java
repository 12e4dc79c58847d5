package computer.autonet.audit;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.CheckpointEntries;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.committee.Certificate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code verify --certificate} on the export that {@code train} writes. */
class ProjectCheckpointsTest extends GrowingHistory {
    private final ProcessId escrow = network.owned(Kind.ACCOUNT, scene.project.hash());

    private ExportFolder export(LogSource source) throws IOException {
        return new ExportFolder(new Exporter(source, line -> {})
                .writeProjects(Files.createTempDirectory(temp, "export"), List.of(scene.project))
                .path());
    }

    private static AuditReport against(ExportFolder folder, Certificate known) {
        return new Verifier(folder, Optional.of(known.id()), false).verify();
    }

    private static String problem(ExportFolder folder, Certificate known) {
        return against(folder, known).problem().orElseThrow().toString();
    }

    private static void fund(Scene scene, int tokens) {
        var payer = scene.keys.get(0);
        scene.network.submit(
                payer,
                scene.network.account(payer),
                new AccountCommand.Transfer(scene.project.hash(), Amount.ofTokens(tokens)));
        scene.network.settle();
    }

    private List<Certificate> certifyMany(int count) {
        return Stream.generate(this::certify).limit(count).toList();
    }

    @Test
    void audit25TheReportCountsTheEntriesThatTheNamedCheckpointFixes() throws IOException {
        Certificate first = certify();
        fund(scene, 1);
        Certificate second = certify();
        ExportFolder folder = export(network);

        AuditReport report = against(folder, second);
        assertThat(report.problem()).isEmpty();
        assertThat(report.certified().orElseThrow().entries()).isEqualTo(report.entries());
        assertThat(verify(folder.root()).certified()).isEqualTo(report.certified());
        AuditReport earlier = against(folder, first);
        assertThat(earlier.problem()).isEmpty();
        assertThat(earlier.notCovered())
                .contains("1 of " + report.entries() + " entries, which are not tied to checkpoint 1");
        assertThat(problem(folder, certify())).contains("it has no checkpoint", "numbers 1 to 2");
    }

    @Test
    void audit25ATruncatedOrForkedLogFailsWhicheverBatchesAreLeftOut() throws IOException {
        Certificate first = certify();
        fund(scene, 1);
        Certificate second = certify();
        Certificate third = certify();
        var other = new Scene();
        ExportFolder truncated = export(other.network);
        new CheckpointFile(truncated).write(List.of(first, second, third), network);
        assertThat(problem(truncated, third)).contains(escrow.toString(), "entries of this log");

        fund(other, 2);
        ExportFolder forked = export(other.network);
        var file = new CheckpointFile(forked);
        file.write(List.of(first, second, third), network);
        assertThat(problem(forked, third)).contains(escrow.toString(), "a different entry");
        file.write(List.of(first, third), network);
        assertThat(problem(forked, third)).contains("does not follow");
        file.write(List.of(third), network);
        assertThat(problem(forked, third)).contains("a batch is lost");
        network.blobs.remove(second.batch());
        file.write(List.of(first, second, third), network);
        assertThat(problem(forked, third)).contains("a batch is lost");
    }

    @Test
    void audit24ADamagedFileIsAFinding() throws IOException {
        Certificate known = certify();
        ExportFolder folder = export(network);
        Path file = folder.root().resolve(CheckpointFile.NAME);
        byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length - 1] ^= 1;
        Files.write(file, bytes);
        assertThat(problem(folder, known)).contains("does not match its hash");
        Files.write(file, Arrays.copyOf(bytes, 50));
        assertThat(problem(folder, known)).contains("ends within");
        Files.writeString(file, "zzzz");
        assertThat(problem(folder, known)).contains("length is damaged");
    }

    @Test
    void audit24ALongStretchWithoutCheckpointsEndsTheWindowOnlyAfterTheProjects() {
        ProcessId committee = ProcessId.committee(network.genesis.networkId());
        Bytes vote = network.entries(committee, 0).get(0);
        Certificate late = certify();
        List<Bytes> log = Stream.concat(
                        Stream.generate(() -> vote).limit(5_000), network.entries(committee, 0).stream())
                .toList();
        var stalled = new RelayedLogs(network) {
            @Override
            public List<Bytes> entries(ProcessId process, long fromSlot) {
                return log.subList((int) fromSlot, log.size());
            }

            @Override
            public List<Bytes> checkpointEntries(ProcessId process, long fromSlot, int most) {
                return entries(process, fromSlot, most).stream()
                        .map(entry -> CheckpointEntries.filter(process, entry))
                        .toList();
            }
        };

        assertThat(new CheckpointWindow(stalled, committee, 0, 0, network.nowMillis).read())
                .containsExactly(late);
        assertThat(new CheckpointWindow(stalled, committee, 0, -1, -1).read()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void audit24TheWindowHasAMarginOnBothSidesAndReadsNoEarlierHistory(boolean nodeFilters) {
        List<Certificate> before = certifyMany(CheckpointWindow.MARGIN + 6);
        ProcessId committee = ProcessId.committee(network.genesis.networkId());
        long slot = network.log(committee).size();
        long now = network.nowMillis;
        List<Certificate> after = certifyMany(CheckpointWindow.MARGIN + 1);
        var recent = new RelayedLogs(network) {
            @Override
            public List<Bytes> entries(ProcessId process, long fromSlot) {
                assertThat(fromSlot)
                        .as("five entries a checkpoint, and one page")
                        .isGreaterThanOrEqualTo(slot - 5 * CheckpointWindow.MARGIN - 16);
                return super.entries(process, fromSlot);
            }

            @Override
            public List<Bytes> checkpointEntries(ProcessId process, long fromSlot, int most) {
                return entries(process, fromSlot, most).stream()
                        .map(entry -> nodeFilters ? CheckpointEntries.filter(process, entry) : entry)
                        .toList();
            }
        };

        assertThat(new CheckpointWindow(recent, committee, slot, now, now).read())
                .isEqualTo(Stream.concat(before.stream().skip(6), after.stream().limit(CheckpointWindow.MARGIN))
                        .toList());
    }
}
