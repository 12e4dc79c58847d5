package computer.autonet.engine.governance.checkpoint;

import static computer.autonet.engine.governance.checkpoint.CheckpointedNetwork.GUEST;
import static computer.autonet.engine.governance.checkpoint.CheckpointedNetwork.PAYER;
import static computer.autonet.engine.governance.checkpoint.CheckpointedNetwork.VALIDATORS;
import static computer.autonet.engine.governance.checkpoint.CheckpointedNetwork.copy;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import computer.autonet.adapter.work.WorkFolder;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.codec.Ids;
import computer.autonet.codec.StateCodec;
import computer.autonet.codec.ValidatorsProof;
import computer.autonet.engine.sync.CommitteeStart;
import computer.autonet.engine.sync.ProofSource;
import computer.autonet.engine.sync.StateServer;
import computer.autonet.engine.work.SoftmaxTrainer;
import computer.autonet.engine.work.WorkEngine;
import computer.autonet.protocol.committee.CommitteeCommand;
import computer.autonet.protocol.process.ProcessState;
import computer.autonet.testkit.MemorySnapshot;
import computer.autonet.v1.CertifiedValidators;
import computer.autonet.v1.GetCertifiedStateRequest;
import computer.autonet.v1.GetCertifiedStateResponse;
import computer.autonet.v1.StateSnapshot;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Workers that start from a proof of the validator set, and from checkpoints of various ages. */
class WorkerSyncTest {
    private static final long MONTH_MILLIS = Duration.ofDays(31).toMillis();

    private final CheckpointedNetwork network = new CheckpointedNetwork();

    @Test
    void sync06AWorkerSkipsTheHistoryBeforeAndAfterItsCheckpoint() {
        Hash old = network.grow(35).id();
        Hash last = network.grow(45).id();
        for (Optional<Hash> known : List.of(Optional.of(last), Optional.of(old), Optional.<Hash>empty())) {
            MeteredGateway gateway = network.gateway(new MemorySnapshot(), network.disk);
            assertThat(network.new Worker(gateway, known).trustsNextCheckpoint())
                    .isTrue();
            assertThat(gateway.committeeEntries)
                    .isLessThan(network.kernels.log(network.committee).size() / 2);
        }
        var stranger = network.new Worker(network.gateway(network.disk), Optional.of(Hash.digest("another history")));
        assertThat(stranger.trustsNextCheckpoint()).isFalse();
        assertThat(stranger.errors).singleElement().asString().contains("its history lacks checkpoint");
    }

    @Test
    void sync06AWorkerDoesNotSkipToValidatorsThatItsOwnDoNotVouchFor() {
        Hash known = network.grow(1).id();
        network.grow(30);
        network.enrol(GUEST);
        network.enrol(PAYER);
        VALIDATORS.forEach(key -> network.kernels.submit(key, network.committee, new CommitteeCommand.Leave()));
        network.grow(3);
        assertThat(network.new Worker(network.gateway(network.disk), Optional.of(known)).trustsNextCheckpoint())
                .isFalse();
    }

    @Test
    void sync06AProofWithAChangedByteIsRefusedAndTheNextSourceIsTried() {
        network.grow(2);
        GetCertifiedStateResponse real = new StateServer(List.of(network.disk, network.disk), new ProofSource())
                .answer(GetCertifiedStateRequest.getDefaultInstance());
        ProcessState<?> certified = ValidatorsProof.decode(network.committee, Ids.bytes(real.getValidators()))
                .state();
        for (int at = 0; at < real.getValidators().size(); at += 31) {
            byte[] changed = real.getValidators().toByteArray();
            changed[at] ^= 1;
            MeteredGateway gateway = network.gateway();
            gateway.serveStates(request -> request.getSource() > 0
                    ? real
                    : real.toBuilder()
                            .setValidators(ByteString.copyFrom(changed))
                            .build());
            CommitteeStart start = gateway.await(
                            CommitteeStart.fetch(gateway.client(), network.kernels.genesis, Optional.empty())
                                    .toCompletableFuture())
                    .orElseThrow();
            assertThat(StateCodec.encode(start.state())).as("byte %d", at).isEqualTo(StateCodec.encode(certified));
        }
    }

    @Test
    void sync06RowsOfTheOmittedTablesDoNotEnterTheProvenState() throws IOException {
        network.grow(2);
        ByteString real = new StateServer(List.of(network.disk), new ProofSource())
                .answer(GetCertifiedStateRequest.getDefaultInstance())
                .getValidators();
        var full = StateSnapshot.parseFrom(
                StateCodec.encode(network.kernels.process(network.committee)).toArray());
        var padded = CertifiedValidators.newBuilder().mergeFrom(real);
        padded.setState(StateSnapshot.newBuilder()
                .mergeFrom(padded.getState())
                .addNonces(full.getNonces(0))
                .addOlderNonces(full.getNonces(1))
                .addApplied(full.getApplied(0))
                .addReceived(full.getReceived(0))
                .addSent(full.getReceived(0))
                .build()
                .toByteString());

        var proof = ValidatorsProof.decode(
                network.committee, Ids.bytes(padded.build().toByteString()));

        assertThat(StateCodec.encode(proof.state()))
                .isEqualTo(Ids.bytes(CertifiedValidators.parseFrom(real).getState()));
    }

    @Test
    void sync05ALostOldBatchDoesNotStopALightClient() {
        Hash known = network.grow(1).id();
        network.enrol(GUEST);
        network.blobs.remove(network.grow(1).batch().hash());
        assertThat(network.new Worker(network.gateway(), Optional.of(known)).trustsNextCheckpoint())
                .isTrue();
    }

    @Test
    void sync07Sync08AValidatorEnrolsAfterCatchingUpAndItsCertifierSharesTheWatch(@TempDir Path folder) {
        network.grow(10);
        MeteredGateway gateway = network.gateway(network.disk);
        NetworkClient client = gateway.client();
        Deque<Runnable> tasks = new ArrayDeque<>();
        Runnable work = () -> {
            do {
                while (!tasks.isEmpty()) {
                    tasks.remove().run();
                }
                network.kernels.settle();
                gateway.deliver();
            } while (!tasks.isEmpty());
        };
        try (var engine = new WorkEngine(
                        client,
                        new SoftmaxTrainer(tasks::add),
                        new WorkFolder(folder),
                        tasks::add,
                        () -> true,
                        (who, role, event) -> {});
                var certifier = new Certifier(client, engine::members, () -> true, new MemorySnapshot())
                        .sharing(engine.committee())) {
            engine.validator(GUEST, network.committee);
            work.run();
            assertThat(gateway.committeeEntries)
                    .as("the engine starts at the last checkpoint")
                    .isBetween(1L, 10L);
            assertThat(network.state().members()).doesNotContainKey(GUEST.identity());

            certifier.turn();
            work.run();
            assertThat(network.state().members()).containsKey(GUEST.identity());

            long requests = gateway.rows;
            certifier.turn();
            assertThat(gateway.rows).isEqualTo(requests);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 4})
    void sync10AnOldCheckpointOfOtherValidatorsWarnsAndUnderVersion4NeedsConfirmation(int version) {
        var changed = new CheckpointedNetwork(version);
        Optional<Hash> old = Optional.of(changed.grow(1).id());
        changed.enrol(GUEST);
        Hash newest = changed.grow(1).id();
        changed.kernels.elapse(Duration.ofDays(13).toMillis());
        var inTime = changed.new Worker(changed.gateway(changed.disk), old);
        assertThat(inTime.errors).isEmpty();
        assertThat(inTime.warnings).isEmpty();

        changed.kernels.elapse(Duration.ofDays(2).toMillis());
        var late = changed.new Worker(changed.gateway(changed.disk), old);
        var confirmed = changed.new Worker(changed.gateway(changed.disk), Optional.of(newest));
        assertThat(version == 4 ? late.errors : late.warnings)
                .singleElement()
                .asString()
                .contains("15 days old", "--certificate", newest.toString());
        assertThat(late.trustsNextCheckpoint()).isEqualTo(version == 3);
        assertThat(confirmed.trustsNextCheckpoint()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void sync10TheLogShowsAStaleCheckpointThatTheGatewaysAnswerHides(boolean servesProofs) {
        Optional<Hash> old = Optional.of(network.grow(1).id());
        ProcessState<?> unchanged = network.kernels.process(network.committee);
        network.enrol(GUEST);
        network.grow(3);
        network.kernels.elapse(MONTH_MILLIS);
        var hiding = new MeteredGateway(network.kernels, network.blobs) {
            @Override
            protected Optional<ProcessState<?>> state(ProcessId process) {
                return process.equals(unchanged.id()) ? Optional.of(unchanged) : super.state(process);
            }
        };
        hiding.serveStates(
                new StateServer(servesProofs ? List.of(network.disk) : List.of(), new ProofSource())::answer);

        var worker = network.new Worker(hiding, old);

        assertThat(worker.errors).singleElement().asString().contains("31 days old");
        assertThat(worker.trustsNextCheckpoint()).isFalse();
    }

    @Test
    void sync10AValidatorThatJoinsAfterTheConnectionMakesNoCheckpointStale() {
        Optional<Hash> last = Optional.of(network.grow(2).id());
        network.kernels.elapse(MONTH_MILLIS);
        var worker = network.new Worker(network.gateway(network.disk), last);
        network.enrol(GUEST);
        assertThat(worker.trustsNextCheckpoint()).isTrue();
        assertThat(worker.errors).isEmpty();
    }

    @Test
    void sync10AnIdleMonthLocksNobodyOut() {
        Optional<Hash> earlier = Optional.of(network.grow(1).id());
        Optional<Hash> last = Optional.of(network.grow(2).id());
        var running = network.new Worker(network.gateway(network.disk), last);
        network.kernels.submit(VALIDATORS.get(2), network.committee, new CommitteeCommand.Attend(false));
        network.kernels.elapse(MONTH_MILLIS);
        var returning = network.new Worker(network.gateway(network.disk), earlier);
        network.bytesToSign(network.gateway(), copy(network.disk));
        network.enrol(GUEST);
        for (var worker : List.of(running, returning)) {
            assertThat(worker.trustsNextCheckpoint()).isTrue();
            assertThat(worker.warnings).isEmpty();
        }
    }
}
