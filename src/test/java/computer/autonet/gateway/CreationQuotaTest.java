package computer.autonet.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.KindCodec;
import computer.autonet.codec.MessageCodec;
import computer.autonet.process.host.ProcessView;
import computer.autonet.process.host.Question;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.constitution.ConstitutionGuard;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.message.DataItem;
import computer.autonet.protocol.message.Tag;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class CreationQuotaTest {
    private static MessageCodec.Accepted item(String signer, Optional<Hash> target) {
        Bytes raw = DataItem.sign(
                        Ed25519Key.ofSeed(Hash.digest(signer).toArray()),
                        target,
                        Optional.empty(),
                        List.of(new Tag("Data-Protocol", "ao")),
                        Bytes.EMPTY)
                .raw();
        return (MessageCodec.Accepted) MessageCodec.parse(raw);
    }

    private static MessageCodec.Accepted act(String signer, AccountCommand command) {
        SigningKey key = Settlers.key(signer);
        var account = ProcessId.owned(
                Kind.ACCOUNT, Settlers.GENESIS.networkId(), key.identity().address());
        return (MessageCodec.Accepted)
                MessageCodec.parse(MessageCodec.sign(key, Settlers.GENESIS.networkId(), account, command, 1, 60_000)
                        .raw());
    }

    @Test
    void gate23KeysThatOwnNothingBeginOnlySoManyLogsInAnHour() {
        var now = new AtomicLong(10_000_000);
        var log = new ScriptedLog();
        // Accounts as the network began: alice's has ATN, and a stranger's is empty.
        log.query = id -> CompletableFuture.completedFuture(ProcessView.of(
                KindCodec.of(id.kind())
                        .kernel(Settlers.GENESIS, new ConstitutionGuard())
                        .initial(id),
                Question.STATE));
        log.begun = id -> id.hash().equals(Hash.digest("there"));
        var foundings = new CreationQuota(log, Settlers.GENESIS.networkId(), () -> Instant.ofEpochMilli(now.get()));
        MessageCodec.Accepted stranger = item("stranger", Optional.empty());
        for (int i = 0; i < CreationQuota.FREE_PER_HOUR; i++) {
            foundings.admit(stranger).toCompletableFuture().join();
        }
        assertThatThrownBy(() -> foundings.admit(stranger).toCompletableFuture().join())
                .hasMessageContaining("NO_QUOTA");
        assertThat(foundings.admit(item("stranger", Optional.of(Hash.digest("there")))))
                .isCompleted();
        assertThatThrownBy(() -> foundings
                        .admit(act("stranger", new AccountCommand.Accept(List.of())))
                        .toCompletableFuture()
                        .join())
                .as("the log of its own account")
                .hasMessageContaining("NO_QUOTA");
        assertThat(foundings.admit(act("ada", new AccountCommand.Accept(List.of()))))
                .as("whoever has ATN")
                .isCompleted();
        now.addAndGet(3_600_000);
        assertThat(foundings.admit(stranger)).isCompleted();
    }
}
