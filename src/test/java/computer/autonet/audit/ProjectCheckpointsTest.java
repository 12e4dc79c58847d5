package computer.autonet.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.CheckpointEntries;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.committee.Certificate;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** {@code verify --certificate} on the export that {@code train} writes. */
class ProjectCheckpointsTest extends GrowingHistory {
    private final ProcessId escrow = network.owned(Kind.ACCOUNT, scene.project.hash());

    private ExportFolder export(LogSource source) throws IOException {
        return export(source, scene.project);
    }

    private ExportFolder export(LogSource source, ProcessId project) throws IOException {
        return new ExportFolder(new Exporter(source, line -> {})
                .cachingCheckpointsIn(temp.resolve("cache"))
                .writeProjects(Files.createTempDirectory(temp, "export"), List.of(project))
                .path());
    }

    private void replaceCheckpoints(ExportFolder folder, List<Certificate> checkpoints) {
        var file = new CheckpointFile(folder);
        file.clear();
        try (var out = file.append()) {
            checkpoints.forEach(checkpoint -> out.add(checkpoint, network.blob(checkpoint.batch())));
        }
    }

    private static List<Certificate> checkpoints(ExportFolder folder) {
        List<Certificate> all = new ArrayList<>();
        new CheckpointFile(folder).read((checkpoint, batch) -> batch.isPresent() && all.add(checkpoint));
        return all;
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
        replaceCheckpoints(truncated, List.of(first, second, third));
        assertThat(problem(truncated, third)).contains(escrow.toString(), "entries of this log");

        fund(other, 2);
        ExportFolder forked = export(other.network);
        replaceCheckpoints(forked, List.of(first, second, third));
        assertThat(problem(forked, third)).contains(escrow.toString(), "a different entry");
        replaceCheckpoints(forked, List.of(first, third));
        assertThat(problem(forked, third)).contains("does not follow");
        replaceCheckpoints(forked, List.of(third));
        assertThat(problem(forked, third)).contains("a batch is lost");
        network.blobs.remove(second.batch());
        replaceCheckpoints(forked, List.of(first, second, third));
        assertThat(problem(forked, third)).contains("a batch is lost");
        network.blobs.remove(first.batch());
        replaceCheckpoints(forked, List.of(first, second, third));
        assertThat(problem(forked, second))
                .as("passed off as older than the project")
                .contains("a batch is lost");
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
    void audit24AnExportPassesWithEveryCheckpointThatWasMadeBeforeIt() throws IOException {
        List<Certificate> all = new ArrayList<>(certifyMany(20));
        ProcessId project = found(newModel());
        all.addAll(certifyMany(20));
        ExportFolder folder = export(network, project);
        for (Certificate noted : all) {
            AuditReport report = against(folder, noted);
            assertThat(report.problem()).isEmpty();
            assertThat(report.certified().orElseThrow().entries())
                    .isEqualTo(noted.number() > 20 ? report.entries() : 0);
        }
    }

    @Test
    void audit25AnExportWithoutTheEarlierCheckpointsCannotBeComparedWithThem() throws IOException {
        List<Certificate> all = certifyMany(3);
        ProcessId project = found(newModel());
        ExportFolder folder = export(network, project);
        replaceCheckpoints(folder, all.subList(1, 3));
        assertThat(against(folder, all.get(1)).problem()).isEmpty();
        assertThatThrownBy(() -> against(folder, all.get(0)))
                .isInstanceOf(ExportException.class)
                .hasMessageContainingAll("cannot compare", all.get(0).id().toHex(), "2 to 3");
        Files.delete(folder.log(project));
        assertThat(problem(folder, all.get(0))).contains(project.toString());
    }

    @Test
    void audit25AnExportWithNewerRulesCannotPassAsOneOfAnEarlierRelease() throws IOException {
        var newer = new Scene(Law.FIRST.with(Parameter.RULES_VERSION, 5));
        var validators = new Certifying(newer);
        Certificate first = validators.certify();
        newer.network.nowMillis += 10_000;
        Certificate second = validators.certify();
        ExportFolder folder = export(newer.network, newer.project);
        network.blobs.putAll(newer.network.blobs);
        replaceCheckpoints(folder, List.of(second));
        assertThat(problem(folder, first)).contains("it has no checkpoint", "numbers 2 to 2");
    }

    @Test
    void audit24ABoundedNumberOfBatchesIsRequestedAtOnce() throws IOException {
        List<Certificate> all = certifyMany(CheckpointHistory.PARALLEL_REQUESTS + 3);
        var counting = new RelayedLogs(network) {
            int open;
            int most;

            @Override
            public Supplier<Optional<byte[]>> requestBlob(BlobId id) {
                most = Math.max(most, ++open);
                return () -> {
                    open--;
                    return blob(id);
                };
            }
        };
        assertThat(checkpoints(export(counting))).isEqualTo(all);
        assertThat(counting.most).isEqualTo(CheckpointHistory.PARALLEL_REQUESTS);
    }

    @Test
    void audit24AFailedDownloadLeavesAValidExportAndContinuesFromTheCache() throws IOException {
        List<Certificate> all = certifyMany(3);
        var outage = new IllegalStateException("no answer");
        var paged = new RelayedLogs(network) {
            boolean failing = true;

            @Override
            public List<Bytes> checkpointEntries(ProcessId process, long fromSlot, int most) {
                return entries(process, 0).stream()
                        .flatMap(entry -> Stream.concat(Stream.of(entry), Stream.generate(() -> Bytes.EMPTY))
                                .limit(CheckpointEntries.MAX_ENTRIES))
                        .skip(fromSlot)
                        .limit(most)
                        .toList();
            }

            @Override
            public Optional<byte[]> blob(BlobId id) {
                if (failing && id.equals(all.get(2).batch())) {
                    throw outage;
                }
                return super.blob(id);
            }
        };
        List<RuntimeException> failures = new ArrayList<>();
        var partial = new ExportFolder(new Exporter(paged, line -> {})
                .cachingCheckpointsIn(temp.resolve("cache"))
                .onCheckpointFailure(failures::add)
                .writeProjects(temp.resolve("partial"), List.of(scene.project))
                .path());
        assertThat(failures).containsExactly(outage);
        assertThat(against(partial, all.get(1)).problem()).isEmpty();

        paged.failing = false;
        all.subList(0, 2).forEach(cached -> network.blobs.remove(cached.batch()));
        assertThat(checkpoints(export(paged))).isEqualTo(all);
    }

    @Test
    void audit24AnExportDownloadsOnlyTheBatchesThatItsCacheLacks() throws IOException {
        List<Certificate> all = new ArrayList<>(certifyMany(3));
        byte[] late = network.blobs.remove(all.get(1).batch());
        export(network);
        network.blobs.put(all.get(1).batch(), late);
        network.blobs.remove(all.get(0).batch());
        all.add(certify());
        assertThat(checkpoints(export(network))).isEqualTo(all);
    }

    @Test
    void audit24ACacheThatIsDamagedOrFromAnotherHistoryIsReplaced() throws IOException {
        var other = new Scene();
        new Certifying(other).certify();
        export(other.network);
        List<Certificate> all = certifyMany(3);
        assertThat(checkpoints(export(network))).isEqualTo(all);
        Path cached = new CheckpointCache(temp.resolve("cache"), network.genesis.networkId())
                .file()
                .path();
        byte[] bytes = Files.readAllBytes(cached);
        for (int length : List.of(0, bytes.length - 1)) {
            Files.write(cached, Arrays.copyOf(bytes, length));
            assertThat(checkpoints(export(network))).isEqualTo(all);
            assertThat(cached).hasBinaryContent(bytes);
        }
    }

    @Test
    void audit24ACheckpointIsFoundAfterMoreThanAPageOfFilteredEntries() throws IOException {
        Certificate late = certify();
        var stalled = new RelayedLogs(network) {
            @Override
            public List<Bytes> checkpointEntries(ProcessId process, long fromSlot, int most) {
                return Stream.concat(
                                Stream.generate(() -> Bytes.EMPTY).limit(5_000),
                                entries(process, 0).stream().map(entry -> CheckpointEntries.filter(process, entry)))
                        .skip(fromSlot)
                        .limit(most)
                        .toList();
            }
        };
        assertThat(checkpoints(export(stalled))).containsExactly(late);
    }
}
