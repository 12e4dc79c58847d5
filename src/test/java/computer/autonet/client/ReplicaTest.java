package computer.autonet.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.EntryCodec;
import computer.autonet.codec.MessageCodec;
import computer.autonet.codec.SealedEntry;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.process.Outcome;
import computer.autonet.testkit.FirstGenesis;
import computer.autonet.testkit.ManualLedger;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A state that is computed here from a log that somebody else sent. */
class ReplicaTest {
    private static final SigningKey ADA = Ed25519Key.ofSeed(Hash.digest("ada").toArray());
    private static final Genesis GENESIS = FirstGenesis.of(
            "replica-test",
            1,
            computer.autonet.base.Tables.copyOf(Map.of(ADA.identity(), Amount.parseTokens("1000"))),
            computer.autonet.base.Tables.empty(),
            ADA.identity(),
            List.of(ADA.identity()));
    private static final ProcessId ACCOUNT =
            ProcessId.owned(Kind.ACCOUNT, GENESIS.networkId(), ADA.identity().address());
    private static final long NOW = 1_700_000_000_000L;

    private final ManualLedger ledger = new ManualLedger(GENESIS);

    private SealedEntry transfer(long nonce) {
        var command = new AccountCommand.Transfer(Hash.digest("bob"), Amount.parseTokens("1"));
        var raw = MessageCodec.sign(ADA, GENESIS.networkId(), ACCOUNT, command, nonce, NOW + 60_000)
                .raw();
        assertThat(ledger.offer(raw)).isInstanceOf(Outcome.Record.class);
        ledger.settle();
        return ledger.log(ACCOUNT).get((int) nonce - 1);
    }

    @Test
    void work14AReplicaHasTheStateOfItsProcessAndTakesEachEntryOnce() {
        var replica = Replica.of(ACCOUNT, GENESIS);
        SealedEntry first = transfer(1);
        assertThat(replica.take(first)).isTrue();
        assertThat(replica.take(transfer(2))).isTrue();
        assertThat(replica.take(first)).isFalse();
        assertThat(replica.nextSlot()).isEqualTo(2);
        assertThat(replica.state()).isEqualTo(ledger.process(ACCOUNT).domain());
    }

    @Test
    void work14ALogThatDoesNotFollowIsRefused() {
        var replica = Replica.of(ACCOUNT, GENESIS);
        replica.take(transfer(1));
        SealedEntry second = transfer(2);
        SealedEntry other = EntryCodec.seal(ACCOUNT, second.draft(), Hash.digest("another log"));
        assertThatThrownBy(() -> replica.take(other)).hasMessageContaining("does not follow the one before");
        SealedEntry third = transfer(3);
        assertThatThrownBy(() -> replica.take(third)).isInstanceOf(IllegalStateException.class);
        assertThat(replica.take(second)).isTrue();
    }
}
