package computer.autonet.audit;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.BatchCodec;
import computer.autonet.codec.CodecException;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.committee.Batch;
import computer.autonet.protocol.committee.Certificate;
import computer.autonet.protocol.committee.CertifiedHeads;
import computer.autonet.protocol.committee.CommitteeCommand;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.testkit.Mutations;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** AUDIT-10: an export that leaves something out holds in itself, and does not agree with the network's certificates. */
class CertificatesInExportsTest {
    @TempDir
    Path temp;

    private final Scene scene = new Scene();
    private final KernelNetwork network = scene.network;
    private final ProcessId committee = ProcessId.committee(network.genesis.networkId());
    private final Certifying members = new Certifying(scene);

    /** One who was paid and never did anything. */
    private final ProcessId paid = network.owned(Kind.ACCOUNT, Hash.digest("paid"));

    private Path folder = Path.of("");

    @BeforeEach
    void payAndCertify() {
        network.submit(
                scene.keys.get(0),
                network.account(scene.keys.get(0)),
                new AccountCommand.Transfer(Hash.digest("paid"), Amount.ofTokens(5)));
        network.settle();
        members.certify();
    }

    private void export(LogSource source) {
        folder = temp.resolve("export-" + temp.toFile().list().length);
        new Exporter(source, line -> {}).write(folder);
    }

    private AuditReport verify(Optional<Hash> known) {
        return new Verifier(new ExportFolder(folder), known, false).verify();
    }

    /** Takes a log out of an export, and out of what the export says of itself. */
    private void leaveOut(ProcessId process) throws IOException {
        Files.delete(folder.resolve("log").resolve(process.toString().replace(':', '-')));
        Path manifest = folder.resolve("manifest.json");
        String text = Files.readString(manifest);
        String without = text.replaceAll("(?s)\\{\\s*\"process\": \"" + process + "\".*?\\},?\\s*", "");
        assertThat(without).isNotEqualTo(text);
        Files.writeString(manifest, without.replaceAll("(?s)\\},\\s*\\]", "}]"));
    }

    @Test
    void audit10AWholeExportAgreesWithItsCertificates() {
        network.nowMillis += 10_000;
        network.submit(
                scene.keys.get(1),
                network.account(scene.keys.get(1)),
                new AccountCommand.Transfer(Hash.digest("paid"), Amount.ofTokens(1)));
        network.settle();
        Certificate newest = members.certify();
        export(network);
        AuditReport report = verify(Optional.of(newest.id()));
        assertThat(report.problem()).isEmpty();
        assertThat(report.certified().orElseThrow().number()).isEqualTo(2);
        assertThat(report.certified().orElseThrow().entries())
                .as("all but the acts that made the second certificate")
                .isEqualTo(report.entries() - 5);
        assertThat(verify(Optional.of(Hash.digest("another")))
                        .problem()
                        .orElseThrow()
                        .what())
                .contains("it has no checkpoint");
    }

    @Test
    void audit11ABackupHasTheBatchOfACertificateThatIsBeingSignedAndAllThatItCovers() {
        ProcessId late = network.owned(Kind.ACCOUNT, Hash.digest("late"));
        network.nowMillis += 10_000;
        network.submit(
                scene.keys.get(1),
                network.account(scene.keys.get(1)),
                new AccountCommand.Transfer(Hash.digest("late"), Amount.ofTokens(1)));
        network.settle();
        Certificate next = members.certify(() -> export(listedBefore(late)));
        Backup backup = Backup.open(folder);
        assertThat(backup.processes()).contains(late);
        assertThat(new ExportFolder(folder).hasBlob(next.batch())).isTrue();
    }

    @Test
    void audit11AProposalOfRubbishKeepsNobodyFromTakingABackup() {
        network.nowMillis += 10_000;
        var made = members.logs.next(
                members.state().certification().number(),
                network.nowMillis,
                members.state().beacon(),
                any -> true);
        byte[] rubbish = {-1, -1, -1};
        network.blobs.put(BlobId.of(rubbish), rubbish);
        Certificate next = CertifiedHeads.next(
                members.logs.heads(),
                made.batch(),
                members.state().certification().parent(),
                BlobId.of(rubbish));
        network.submit(members.proposer(), committee, new CommitteeCommand.Propose(next, network.nowMillis));
        assertThat(members.state().certification().open()).isPresent();
        export(network);
        assertThat(verify(Optional.empty()).problem()).isEmpty();
    }

    /** A member chooses the bytes of its batch, and neither the others nor a backup may fail by them. */
    @Test
    void cert09AChangedBatchIsRefusedOrSaysOfLogsWhatIsTrue() {
        network.nowMillis += 10_000;
        network.submit(
                scene.keys.get(1),
                network.account(scene.keys.get(1)),
                new AccountCommand.Transfer(Hash.digest("paid"), Amount.ofTokens(1)));
        network.settle();
        Batch honest = members.logs
                .next(
                        members.state().certification().number(),
                        network.nowMillis,
                        members.state().beacon(),
                        any -> true)
                .batch();
        List<Batch> read = Mutations.of(BatchCodec.encode(honest), 2_000)
                .flatMap(this::following)
                .toList();
        assertThat(read).hasSizeGreaterThan(200);
        assertThat(read)
                .filteredOn(
                        batch -> members.logs.check(batch, any -> true).part().isPresent())
                .isNotEmpty()
                .allSatisfy(batch -> {
                    assertThat(honest.logs()).containsAllEntriesOf(batch.logs());
                    assertThat(batch.network()).isEqualTo(honest.network());
                });
        Law invented = honest.law().with(Parameter.SILENCE_CHARGE, 0);
        var lying = new Batch(
                honest.network(), honest.number(), honest.atMillis(), honest.beacon(), invented, honest.logs());
        assertThat(members.logs.check(lying, any -> true).part()).isEmpty();
        assertThat(members.logs.check(honest, any -> true).part()).isPresent();
    }

    private Stream<Batch> following(byte[] bytes) {
        try {
            Batch batch = BatchCodec.decode(bytes);
            CertifiedHeads.next(
                    members.logs.heads(), batch, members.state().certification().parent(), BlobId.of(bytes));
            return Stream.of(batch);
        } catch (CodecException | IllegalArgumentException refused) {
            return Stream.empty();
        }
    }

    /** The network, to an exporter that has asked for its processes before there was this one. */
    private LogSource listedBefore(ProcessId late) {
        return new LogSource() {
            @Override
            public String genesisJson() {
                return network.genesisJson();
            }

            @Override
            public List<ProcessId> processes() {
                return network.processes().stream()
                        .filter(process -> !process.equals(late))
                        .toList();
            }

            @Override
            public List<Bytes> entries(ProcessId process, long fromSlot) {
                return network.entries(process, fromSlot);
            }

            @Override
            public Optional<byte[]> blob(BlobId id) {
                return network.blob(id);
            }
        };
    }

    @Test
    void audit10APaidAccountThatIsLeftOutIsMissed() throws IOException {
        export(network);
        leaveOut(paid);
        assertThat(verify(Optional.empty()).problem())
                .contains(new Finding(
                        paid.toString(), -1, "the validators signed 1 entries of this log, but 0 are present"));
    }

    /** It holds in itself; only who knows a certificate of the network can tell. */
    @Test
    void audit10AnotherHistoryLacksTheCertificatesOfThisOne() {
        export(new Scene().network);
        assertThat(verify(Optional.empty()).problem()).isEmpty();
        Hash known = members.state()
                .certification()
                .last()
                .orElseThrow()
                .certificate()
                .id();
        assertThat(verify(Optional.of(known)).problem()).isPresent();
    }
}
