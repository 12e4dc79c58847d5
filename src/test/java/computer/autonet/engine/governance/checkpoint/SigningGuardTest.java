package computer.autonet.engine.governance.checkpoint;

import static computer.autonet.engine.governance.checkpoint.CheckpointedNetwork.GUEST;
import static computer.autonet.engine.governance.checkpoint.CheckpointedNetwork.PAYER;
import static computer.autonet.engine.governance.checkpoint.CheckpointedNetwork.VALIDATORS;
import static computer.autonet.engine.governance.checkpoint.CheckpointedNetwork.machine;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.adapter.journal.SnapshotDatabase;
import computer.autonet.audit.CertifiedLogs;
import computer.autonet.audit.KernelNetwork;
import computer.autonet.audit.TimeMarks;
import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.BatchCodec;
import computer.autonet.codec.EntryCodec;
import computer.autonet.codec.SealedEntry;
import computer.autonet.engine.sync.CommitteeFeed;
import computer.autonet.port.file.Folders;
import computer.autonet.port.journal.SnapshotStore;
import computer.autonet.protocol.account.AccountEvent;
import computer.autonet.protocol.committee.Batch;
import computer.autonet.protocol.committee.Candidate;
import computer.autonet.protocol.committee.Certificate;
import computer.autonet.protocol.committee.Certification;
import computer.autonet.protocol.committee.CertifiedHeads;
import computer.autonet.protocol.committee.CommitteeCommand;
import computer.autonet.protocol.crypto.DerivedKeys;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.process.Event;
import computer.autonet.service.cloud.CheckpointFindings;
import computer.autonet.testkit.MemorySnapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a validator refuses to sign, and that it still signs on an honest network. All networks here have one id. */
class SigningGuardTest {
    private final CheckpointedNetwork network = new CheckpointedNetwork();
    private final KernelNetwork kernels = network.kernels;
    private final Hash networkId = kernels.genesis.networkId();

    @TempDir
    Path folder;

    private SnapshotDatabase disk() {
        return new SnapshotDatabase(folder.resolve("certified"));
    }

    private static Certificate invented(long number, Hash parent, String name) {
        Hash root = Hash.digest(name);
        return new Certificate(number, parent, root, root, Certificate.NO_WITHDRAWALS, 1, BlobId.of(root.toArray()));
    }

    /** Gives a machine something to certify and enough turns, and stops it. */
    private static Certification run(CheckpointedNetwork on, Certifier machine) {
        on.kernels.nowMillis += 10_000;
        on.pay(1);
        try (machine) {
            IntStream.range(0, 6).forEach(turn -> machine.turn());
        }
        return on.state().certification();
    }

    /** The log then shows approvals that no machine has given. */
    private void agree(Certificate checkpoint, List<SigningKey> validators) {
        kernels.submit(
                validators.get(0), network.committee, new CommitteeCommand.Propose(checkpoint, kernels.nowMillis));
        validators.stream()
                .skip(1)
                .forEach(key ->
                        kernels.submit(key, network.committee, new CommitteeCommand.Approve(checkpoint.id(), 0)));
    }

    private static CertifiedPast lightClient(MeteredGateway gateway, Optional<Hash> known) {
        return new CertifiedPast(known, gateway::millis, new CheckpointFindings(id -> {}, error -> {}, warning -> {}));
    }

    private Certifier worker(MeteredGateway gateway, Optional<Hash> known, List<SigningKey> keys, SnapshotStore disk) {
        kernels.nowMillis++;
        CertifiedPast past = lightClient(gateway, known);
        past.begin(gateway.client()).run();
        return new Certifier(gateway.client(), () -> keys, () -> true, disk).trusting(past, Optional.empty());
    }

    private List<SigningKey> replaceAllValidators() {
        VALIDATORS.forEach(key -> kernels.submit(key, network.committee, new CommitteeCommand.Leave()));
        List<SigningKey> strangers = List.of(PAYER, GUEST);
        strangers.forEach(network::enrol);
        return strangers;
    }

    @Test
    void cert20AnApprovalInTheLogDoesNotReplaceTheExamination() {
        agree(invented(1, Certificate.NO_PARENT, "false"), VALIDATORS);
        Candidate open = run(network, machine(network.gateway(), disk())).open().orElseThrow();
        assertThat(open.agreed()).isTrue();
        assertThat(open.signatures()).isEmpty();
    }

    @Test
    void cert20ARestartWithoutTheSnapshotSignsNoSecondCheckpointOfANumberButTheNext() throws IOException {
        network.bytesToSign(network.gateway(), disk());
        Folders.delete(folder.resolve("certified"));
        var fork = new CheckpointedNetwork();
        Candidate open = run(fork, machine(fork.gateway(), disk())).open().orElseThrow();
        assertThat(open.agreed()).isTrue();
        assertThat(open.signatures()).isEmpty();

        try (Certifier others = machine(fork.gateway(), new MemorySnapshot())) {
            others.turn();
        }
        fork.bytesToSign(fork.gateway(), disk());
        assertThat(fork.state().certification().number()).isEqualTo(3);
    }

    @Test
    void cert20NothingIsSignedUntilItCanBeSaved() throws IOException {
        try (Certifier earlier = machine(network.gateway(), new MemorySnapshot())) {
            earlier.turn();
        }
        Path inTheWay = Files.createDirectories(folder.resolve("certified.signed/lock"));
        Candidate open = run(network, machine(network.gateway(), disk())).open().orElseThrow();
        assertThat(open.signatures()).isEmpty();
        Files.delete(inTheWay);
        assertThat(run(network, machine(network.gateway(), disk())).last()).isPresent();
    }

    /** Each call is a new start. */
    private void sign(GatewayTrust gateway, long number, String name, long epoch) {
        try (var disk = disk()) {
            new SigningGuard(disk.signingRecords(), networkId, gateway)
                    .saveSignature(invented(number, Certificate.NO_PARENT, name), epoch);
        }
    }

    private void assertRefused(GatewayTrust gateway, long number, long epoch) {
        assertThatThrownBy(() -> sign(gateway, number, "other", epoch)).hasMessageStartingWith("ALREADY_SIGNED");
    }

    @Test
    void cert20ANodeRepeatsASignatureAndGoesBackOnlyAfterARestore() throws IOException {
        GatewayTrust node = GatewayTrust.OWN_NODE;
        sign(node, 5, "first", 1);
        sign(node, 5, "first", 1);
        assertRefused(node, 5, 2);
        assertRefused(node, 4, 2);
        sign(node, 3, "restored", kernels.nowMillis);
        assertRefused(node, 3, kernels.nowMillis + 1);

        Files.writeString(folder.resolve("certified.signed").resolve(networkId.toHex()), "");
        assertThatThrownBy(() -> sign(node, 9, "later", 1)).hasMessageStartingWith("SIGNING_RECORD_UNUSABLE");
    }

    @Test
    void cert20AWorkerBelievesARestoreOnlyWithANewlyNamedCheckpoint() {
        var past = Optional.of(lightClient(network.gateway(), Optional.empty()));
        var before = new GatewayTrust(past, Optional.of(Hash.digest("before")));
        var after = new GatewayTrust(past, Optional.of(Hash.digest("after")));
        sign(before, 5, "first", 1);
        assertRefused(before, 3, kernels.nowMillis);
        assertRefused(new GatewayTrust(past, Optional.empty()), 3, kernels.nowMillis);
        assertRefused(after, 3, 1);
        sign(after, 3, "restored", kernels.nowMillis);
        assertRefused(after, 3, 2 * kernels.nowMillis);
    }

    @Test
    void cert21AWorkerBuildsOnlyOnAHistoryThatHasItsCheckpoint() {
        Optional<Hash> foreign = Optional.of(Hash.digest("of another history"));
        for (int number = 1; number <= 2; number++) {
            Certification before = network.state().certification();
            assertThat(run(network, worker(network.gateway(), foreign, VALIDATORS, new MemorySnapshot())))
                    .isEqualTo(before);
            network.certifyBy(worker(network.gateway(), Optional.empty(), VALIDATORS, new MemorySnapshot()));
        }
        Optional<Hash> first = Optional.of(network.checkpoints.get(0).id());
        network.certifyBy(worker(network.gateway(), first, VALIDATORS, new MemorySnapshot()));
    }

    @Test
    void cert21UnknownValidatorsAreFollowedByReplayAlsoFromASnapshotOfTheirs() {
        Optional<Hash> known = Optional.of(network.grow(2).id());
        List<SigningKey> strangers = replaceAllValidators();
        network.grow(8);
        assertThat(new SnapshotUpdate(network.disk).committed()).isGreaterThan(2);
        for (var disk : List.of(new MemorySnapshot(), CheckpointedNetwork.copy(network.disk))) {
            Certifier worker = worker(network.gateway(), known, strangers, disk);
            network.certifyBy(worker);
            network.certifyBy(worker);
        }
    }

    @Test
    void cert21EveryUntrustedDownloadIsReplayedAndHoldsTheSeats() {
        Optional<Hash> known = Optional.of(network.grow(2).id());
        List<SigningKey> strangers = replaceAllValidators();
        network.grow(8);
        MeteredGateway gateway = network.gateway(network.disk);
        kernels.nowMillis++;
        CertifiedPast past = lightClient(gateway, known);
        Runnable look = past.begin(gateway.client());
        look.run();
        var feed = new CommitteeFeed();
        try (var worker = new Certifier(
                        gateway.client(), () -> strangers, () -> true, CheckpointedNetwork.copy(network.disk))
                .trusting(past, Optional.empty())
                .sharing(feed)) {
            network.certifyBy(worker);
            assertThat(feed.caughtUp()).isDone();

            network.grow(CheckpointedNetwork.LONG_HISTORY);
            look.run();
            worker.turn();
            assertThat(feed.caughtUp()).isNotDone();
            network.certifyBy(worker);
            assertThat(feed.caughtUp()).isDone();
        }
    }

    @Test
    void cert21AWorkerDoesNotBuildOnMoneyThatUnknownValidatorsInvented() {
        Certificate known = network.grow(1);
        List<SigningKey> strangers = replaceAllValidators();
        network.pay(7);
        kernels.settle();
        ProcessId payee = kernels.owned(Kind.ACCOUNT, Hash.digest("payee 7"));
        SealedEntry real = kernels.log(payee).get(0);
        List<Event> million = List.of(new AccountEvent.Credited(Amount.ofTokens(1_000_000), Asset.ATN));
        Bytes forged = EntryCodec.seal(
                        payee,
                        ThreeMembers.changed(real.draft(), real.draft().timestampMillis(), million),
                        real.previous())
                .stored();
        var lying = new MeteredGateway(kernels, network.blobs) {
            @Override
            protected Optional<Bytes> entry(ProcessId process, long slot) {
                return super.entry(process, slot).map(stored -> process.equals(payee) ? forged : stored);
            }
        };
        var logs = new CertifiedLogs(kernels.genesis, new NetworkLogs(lying.client()), new TimeMarks(), 1);
        logs.follow(network.lastBatch());
        kernels.nowMillis += 10_000;
        Batch batch = logs.next(2, kernels.nowMillis, network.state().beacon(), any -> false)
                .batch();
        BlobId blob = ThreeMembers.get(lying.client().putBlob(PAYER, BatchCodec.encode(batch)));
        Certificate invalid = CertifiedHeads.next(logs.heads(), batch, known.id(), blob);
        agree(invalid, strangers);
        for (SigningKey key : strangers) {
            byte[] signature = DerivedKeys.chain(key, kernels.account(key), 0)
                    .signDigest(invalid.id().toArray());
            kernels.submit(key, network.committee, new CommitteeCommand.Sign(invalid.id(), Bytes.of(signature)));
        }

        Certification before = network.state().certification();
        var disk = new MemorySnapshot();
        for (int start = 0; start < 2; start++) {
            assertThat(run(network, worker(lying, Optional.of(known.id()), strangers, disk)))
                    .isEqualTo(before);
        }
        assertThat(run(network, worker(lying, Optional.of(invalid.id()), strangers, disk))
                        .number())
                .as("once its user vouches for that checkpoint")
                .isEqualTo(4);
    }
}
