package computer.autonet.audit.bridge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.audit.KernelNetwork;
import computer.autonet.audit.LogCursor;
import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.MerkleTree;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.bridge.AnchorRoots;
import computer.autonet.protocol.bridge.AnchorStatus;
import computer.autonet.protocol.bridge.Attestation;
import computer.autonet.protocol.bridge.BridgeCommand;
import computer.autonet.protocol.bridge.BridgeContracts;
import computer.autonet.protocol.bridge.BridgeMembers;
import computer.autonet.protocol.bridge.BridgeRules;
import computer.autonet.protocol.bridge.BridgeState;
import computer.autonet.protocol.bridge.BridgeTerms;
import computer.autonet.protocol.bridge.BridgeWithdrawal;
import computer.autonet.protocol.bridge.ChainEvent;
import computer.autonet.protocol.bridge.FinalRound;
import computer.autonet.protocol.bridge.SignerSet;
import computer.autonet.protocol.crypto.Secp256k1Key;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.ProcessState;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** BRIDGE-19, with one signer and random traffic. */
class PrunedBridgeTest {
    private static final SigningKey USER = KernelNetwork.key("user");
    private static final Secp256k1Key SIGNER =
            Secp256k1Key.ofSeed(Hash.digest("signer").toArray());
    private static final Bytes ADDRESS = SIGNER.ethereumAddress();
    private static final Hash ANY = Hash.digest("any");
    private static final Amount ONE = Amount.ofTokens(1);
    private static final int EPOCHS = 45;

    private static final class Run {
        final KernelNetwork network;
        final ProcessId bridge;
        final BridgeLog log;

        Run(int version, long seed) {
            network = new KernelNetwork(List.of(USER), Law.FIRST.with(Parameter.RULES_VERSION, version));
            bridge = ProcessId.created(BridgeRules.KIND, network.account(USER), 0, 0);
            log = new BridgeLog(network, bridge);
            var terms = new BridgeTerms(
                    new BridgeContracts(1, 0, ADDRESS, ADDRESS, ADDRESS, ADDRESS, ADDRESS, ADDRESS),
                    ANY,
                    Amount.ofTokens(100),
                    ONE,
                    1,
                    1_000,
                    1,
                    ANY);
            List<Bytes> keys = List.of(ADDRESS);
            network.submit(
                    USER,
                    network.account(USER),
                    BridgeCommand.Found.create(
                            USER.identity(), terms, new BridgeMembers(SignerSet.of(0, keys, ONE), keys, keys)));
            network.settle();
            report(new ChainEvent.Deposited(0, bridge.hash(), Amount.ofTokens(99_900)));
            withdraw();
            vote(round(1));
            var random = new SplittableRandom(seed);
            for (int epoch = 1; epoch <= EPOCHS; epoch++) {
                if (random.nextBoolean()) {
                    withdraw();
                } else {
                    vote(round(epoch + 1));
                }
                long leaves = state().leafCount();
                report(
                        new ChainEvent.Anchored(epoch, sign(leaves), 9),
                        new ChainEvent.StatusChanged(epoch, AnchorStatus.FINAL),
                        new ChainEvent.Claimed(leaves - 1),
                        new ChainEvent.Deposited(epoch, ANY, ONE));
            }
        }

        BridgeState state() {
            return network.state(bridge, BridgeState.class);
        }

        void withdraw() {
            network.submit(USER, network.account(USER), BridgeCommand.Withdraw.transfer(bridge, ADDRESS, ONE));
            network.settle();
        }

        void vote(Attestation statement) {
            network.submit(
                    USER, bridge, BridgeCommand.Attest.signed(bridge, state(), statement, SIGNER, USER.identity()));
            network.settle();
        }

        void report(ChainEvent... events) {
            vote(new Attestation.Events(state().nextEvent(), List.of(events)));
        }

        /** The root comes from all leaves in the log, and the process checks it against what it has kept. */
        Hash sign(long leaves) {
            network.elapse(1_000);
            Hash root =
                    MerkleTree.of(log.read().leaves().subList(0, (int) leaves)).root();
            var checkpoint = new Attestation.Checkpoint(
                    new AnchorRoots(state().lastEpoch() + 1, state().lastCheckpoint(), ANY, ANY, root, ANY), leaves);
            vote(checkpoint);
            return checkpoint.digest(state());
        }
    }

    private static Attestation round(int number) {
        return new Attestation.FinalRounds(
                List.of(new FinalRound(ANY, number, new BlobId(ANY), new BlobId(ANY), ONE, Amount.ZERO)));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void bridge19SettledRowsLeaveTheStateAndNothingIsPaidTwice(long seed) {
        var run = new Run(4, seed);
        assertThat(run.state().deposits()).hasSize(32);
        assertThat(run.state().checkpoints()).hasSize(32);
        assertThat(run.state().withdrawals().size() + run.state().rounds().size())
                .isEqualTo(32);
        assertThat(run.state().withdrawals()).as("unclaimed").containsKey(0L);
        run.report(new ChainEvent.Claimed(0));
        assertThat(run.state().withdrawals()).doesNotContainKey(0L);

        for (long repeated : List.of(1L, 32L)) {
            assertThatThrownBy(() -> run.report(new ChainEvent.Deposited(repeated, ANY, ONE)))
                    .hasMessageContaining("INVALID_ARGUMENT");
        }
        assertThatThrownBy(() -> run.vote(round(1))).hasMessageContaining("WRONG_PHASE");
        assertThatThrownBy(() -> run.sign(1)).hasMessageContaining("WRONG_PHASE");
        assertThat(run.network
                        .state(run.network.owned(Kind.ACCOUNT, ANY), AccountState.class)
                        .balance())
                .isEqualTo(Amount.ofTokens(EPOCHS));

        ProcessState<?> certified = new LogCursor(run.network, run.network.genesis, run.bridge)
                .advance(Long.MAX_VALUE, (before, entry) -> {});
        run.withdraw();
        run.sign(EPOCHS + 3);
        run.sign(EPOCHS + 2);
        BridgeState audited = run.log.completed(certified);
        assertThat(audited.deposits()).hasSize(EPOCHS + 1);
        assertThat(audited.leaves()).hasSize(EPOCHS + 2);
        assertThat(audited.withdrawals().values()).allMatch(BridgeWithdrawal::claimed);
    }

    @Test
    void bridge19Version3KeepsEveryRow() {
        var run = new Run(3, 1);
        assertThat(run.state()).isEqualTo(run.log.read());
        assertThat(run.state().checkpoints()).hasSize(EPOCHS);
    }
}
