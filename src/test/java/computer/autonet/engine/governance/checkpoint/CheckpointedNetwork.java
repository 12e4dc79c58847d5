package computer.autonet.engine.governance.checkpoint;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.audit.CertifiedLogs;
import computer.autonet.audit.KernelNetwork;
import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.client.NetworkClient;
import computer.autonet.codec.BatchCodec;
import computer.autonet.engine.sync.ProofSource;
import computer.autonet.engine.sync.StateServer;
import computer.autonet.port.journal.SnapshotStore;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.KeyUse;
import computer.autonet.protocol.committee.Batch;
import computer.autonet.protocol.committee.Certificate;
import computer.autonet.protocol.committee.CommitteeCommand;
import computer.autonet.protocol.committee.CommitteeState;
import computer.autonet.protocol.crypto.SignatureScheme;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.RulesFeature;
import computer.autonet.service.cloud.CheckpointFindings;
import computer.autonet.testkit.MemorySnapshot;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Three validators on one machine, which make a checkpoint when a test says so, and serve their snapshot. */
final class CheckpointedNetwork {
    static final List<SigningKey> VALIDATORS =
            Stream.of("a", "b", "c").map(KernelNetwork::key).toList();
    static final SigningKey PAYER = KernelNetwork.key("payer");
    static final SigningKey GUEST = KernelNetwork.key("guest");

    /** So many checkpoints make a newcomer download instead of replay. */
    static final int LONG_HISTORY = 70;

    final KernelNetwork kernels;
    final ProcessId committee;
    final Map<Hash, byte[]> blobs = new HashMap<>();
    final MemorySnapshot disk = new MemorySnapshot();
    final MeteredGateway gateway;
    final List<Certificate> checkpoints = new ArrayList<>();
    private final List<SigningKey> members = new ArrayList<>();
    private final Certifier certifier;

    CheckpointedNetwork() {
        this(RulesFeature.LATEST_VERSION);
    }

    /** A short {@code stamp-lead} makes entries name time marks after ten minutes. */
    CheckpointedNetwork(int rulesVersion) {
        SignatureScheme.hasten();
        kernels = new KernelNetwork(
                Stream.concat(VALIDATORS.stream(), Stream.of(PAYER, GUEST)).toList(),
                Law.FIRST.with(Parameter.RULES_VERSION, rulesVersion).with(Parameter.STAMP_LEAD, 600_000));
        committee = ProcessId.committee(kernels.genesis.networkId());
        gateway = gateway();
        certifier = new Certifier(gateway.client(), () -> members, () -> true, disk);
        VALIDATORS.forEach(this::enrol);
    }

    MeteredGateway gateway(SnapshotStore... sources) {
        var opened = new MeteredGateway(kernels, blobs);
        opened.serveStates(new StateServer(List.of(sources), new ProofSource())::answer);
        return opened;
    }

    void enrol(SigningKey member) {
        for (KeyUse use : List.of(KeyUse.VRF, KeyUse.CHAIN)) {
            kernels.submit(
                    member,
                    kernels.account(member),
                    AccountCommand.RegisterKey.derived(use, member, kernels.genesis.networkId(), 0));
        }
        kernels.submit(
                member,
                kernels.account(member),
                CommitteeCommand.Enrol.stake(committee, Amount.ofTokens(500), kernels.nowMillis));
        kernels.settle();
        members.add(member);
    }

    CommitteeState state() {
        return kernels.state(committee, CommitteeState.class);
    }

    /** Leaves the payment in flight. */
    void pay(int payee) {
        kernels.submit(
                PAYER,
                kernels.account(PAYER),
                new AccountCommand.Transfer(Hash.digest("payee " + payee), Amount.ofTokens(1)));
    }

    void openAccounts(int count) {
        IntStream.range(0, count).forEach(this::pay);
        kernels.settle();
    }

    /** Makes checkpoints, each with one payment in flight, and returns the last. */
    Certificate grow(int count) {
        for (int i = 0; i < count; i++) {
            certifyBy(certifier);
        }
        return checkpoints.get(checkpoints.size() - 1);
    }

    /** Requires that this machine makes the next checkpoint, and that it covers the latest payments. */
    void certifyBy(Certifier machine) {
        kernels.settle();
        kernels.nowMillis += 10_000;
        pay(0);
        long number = state().certification().number();
        for (int turn = 0; turn < 5 && state().certification().number() == number; turn++) {
            machine.turn();
        }
        machine.turn();
        assertThat(state().certification().number()).as("the next checkpoint").isEqualTo(number + 1);
        Certificate made = state().certification().last().orElseThrow().certificate();
        checkpoints.add(made);
        assertThat(lastBatch().logs())
                .containsEntry(kernels.account(PAYER), CertifiedLogs.headOf(kernels.process(kernels.account(PAYER))));
    }

    Batch lastBatch() {
        return BatchCodec.decode(Tables.at(
                blobs,
                state().certification()
                        .last()
                        .orElseThrow()
                        .certificate()
                        .batch()
                        .hash()));
    }

    static Certifier machine(MeteredGateway through, SnapshotStore store) {
        return new Certifier(through.client(), () -> VALIDATORS, () -> true, store);
    }

    /** Starts another machine with the validators' keys, and returns its bytes until it has signed a checkpoint. */
    long bytesToSign(MeteredGateway through, SnapshotStore store) {
        try (Certifier machine = machine(through, store)) {
            certifyBy(machine);
        }
        certifier.turn();
        return through.bytes;
    }

    static MemorySnapshot copy(MemorySnapshot original) {
        var copy = new MemorySnapshot();
        copy.write(original.rows());
        return copy;
    }

    /** A worker's light client, which has taken its first look. */
    final class Worker {
        final List<Hash> trusted = new ArrayList<>();
        final List<String> errors = new ArrayList<>();
        final List<String> warnings = new ArrayList<>();
        private final Runnable look;

        Worker(MeteredGateway through, Optional<Hash> known) {
            kernels.nowMillis++;
            var past = new CertifiedPast(
                    known, through::millis, new CheckpointFindings(trusted::add, errors::add, warnings::add));
            look = past.begin(new NetworkClient(through.api(), past.witness(), through));
            look.run();
        }

        boolean trustsNextCheckpoint() {
            Hash next = grow(1).id();
            look.run();
            return trusted.contains(next);
        }
    }
}
