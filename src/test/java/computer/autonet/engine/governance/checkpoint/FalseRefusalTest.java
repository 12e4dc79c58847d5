package computer.autonet.engine.governance.checkpoint;

import static computer.autonet.engine.governance.checkpoint.CheckpointedNetwork.GUEST;
import static computer.autonet.engine.governance.checkpoint.CheckpointedNetwork.PAYER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.HostPort;
import computer.autonet.base.ProcessId;
import computer.autonet.client.Intent;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.RefusedException;
import computer.autonet.client.Timer;
import computer.autonet.client.UnreachableException;
import computer.autonet.codec.EntryCodec;
import computer.autonet.codec.MessageCodec;
import computer.autonet.codec.SealedEntry;
import computer.autonet.engine.sync.ProofSource;
import computer.autonet.engine.sync.StateServer;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.committee.CommitteeCommand;
import computer.autonet.protocol.committee.CommitteeState;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.message.Message;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Receipt;
import computer.autonet.terminal.Session;
import computer.autonet.v1.GetNonceRequest;
import computer.autonet.v1.GetNonceResponse;
import computer.autonet.v1.SubmitRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** WORK-01: a payment is made once whatever the gateway says, and programs can still share a key. */
class FalseRefusalTest {
    private final CheckpointedNetwork network = new CheckpointedNetwork();
    private final ProcessId account = network.kernels.account(GUEST);
    private final Amount funds = balance();
    private final Gateway gateway = new Gateway();
    private final NetworkClient client = gateway.client();
    private final List<Message> sent = new ArrayList<>();

    private final class Gateway extends MeteredGateway {
        /** Reported for every message, after it was offered to the process. */
        Optional<String> refusal = Optional.empty();

        /** Shown as the message of the account's entries. */
        Optional<Bytes> forged = Optional.empty();

        boolean hidesNonce;
        Runnable beforeNextSubmit = () -> {};
        Runnable duringPause = () -> network.grow(1);
        int pauses;
        int nonceQueries;

        Gateway() {
            super(network.kernels, network.blobs);
        }

        @Override
        @SuppressWarnings("unchecked") // the request's type determines the answer's
        protected <T extends com.google.protobuf.Message> CompletionStage<T> call(
                Object request, Supplier<Optional<T>> act) {
            nonceQueries += request instanceof GetNonceRequest ? 1 : 0;
            if (hidesNonce && request instanceof GetNonceRequest) {
                return CompletableFuture.completedFuture(
                        (T) GetNonceResponse.newBuilder().setNextNonce(1).build());
            }
            if (!(request instanceof SubmitRequest)) {
                return super.call(request, act);
            }
            beforeNextSubmit.run();
            beforeNextSubmit = () -> {};
            network.kernels.nowMillis++;
            CompletionStage<T> honest = super.call(request, act);
            return refusal.isEmpty()
                    ? honest
                    : CompletableFuture.failedFuture(new RefusedException(refusal.get(), "refused", "sign again"));
        }

        @Override
        protected Optional<Bytes> entry(ProcessId process, long slot) {
            return super.entry(process, slot)
                    .map(stored ->
                            process.equals(account) && forged.isPresent() ? forge(stored, forged.get()) : stored);
        }

        /** Only the pause between two looks for a checkpoint ends; no timeout does. */
        @Override
        public Executor after(long millis) {
            return millis > 1_000
                    ? super.after(millis)
                    : task -> {
                        pauses++;
                        duringPause.run();
                        task.run();
                    };
        }
    }

    @BeforeEach
    void recordMessages() {
        client.beforeSending(sent::add);
    }

    private Bytes forge(Bytes stored, Bytes message) {
        SealedEntry entry = EntryCodec.read(account, stored);
        Draft real = entry.draft();
        var input = ((MessageCodec.Accepted) MessageCodec.parse(message)).input();
        var draft = new Draft(
                real.slot(),
                real.epoch(),
                real.timestampMillis(),
                real.law(),
                input,
                real.events(),
                real.bounced(),
                0,
                real.outbox(),
                real.mark());
        return EntryCodec.seal(account, draft, entry.previous()).stored();
    }

    private static AccountCommand transfer(long tokens) {
        return new AccountCommand.Transfer(Hash.digest("payee"), Amount.ofTokens(tokens));
    }

    private Receipt pay(long tokens, Intent intent) {
        return client.submit(GUEST, account, transfer(tokens), intent)
                .toCompletableFuture()
                .join();
    }

    private Receipt pay(long tokens) {
        return pay(tokens, new Intent());
    }

    private void rivalPays() {
        network.kernels.submit(GUEST, account, transfer(1));
    }

    private Bytes rival(SigningKey key, ProcessId target, long nonce, long lifeMillis) {
        return MessageCodec.sign(
                        key,
                        network.kernels.genesis.networkId(),
                        target,
                        transfer(1),
                        nonce,
                        gateway.millis() + lifeMillis)
                .raw();
    }

    private Amount balance() {
        return network.kernels.state(account, AccountState.class).balance();
    }

    private void assertSpent(long tokens) {
        assertThat(funds.minus(balance())).isEqualTo(Amount.ofTokens(tokens));
    }

    private void assertUnknown(String why) {
        assertThatThrownBy(() -> pay(10))
                .hasCauseInstanceOf(UnreachableException.class)
                .hasMessageContainingAll("may have been applied", why);
    }

    @ParameterizedTest
    @ValueSource(strings = {"NONCE_USED", "NONCE_GAP", "EXPIRED", "EXPIRES_TOO_LATE"})
    void aRefusedPaymentThatIsInTheLogHasSucceeded(String code) {
        gateway.refusal = Optional.of(code);
        assertThat(pay(10).entryHash())
                .isEqualTo(network.kernels.process(account).head());
        assertSpent(10);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void paymentsInQuickSuccessionAskForNoNonce(boolean trustsCheckpoint) {
        if (trustsCheckpoint) {
            client.trustCheckpoint(network.grow(1).id());
        }
        int first = trustsCheckpoint ? 2 : 1;
        for (int i = 0; i < 20; i++) {
            network.kernels.nowMillis += 9_000;
            pay(1);
        }
        assertThat(gateway.nonceQueries).isEqualTo(first);

        network.kernels.nowMillis += 10_000;
        pay(1);
        assertThat(gateway.nonceQueries).isEqualTo(first + 1);
        assertSpent(21);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void programsThatTakeTurnsWithAKeyCollideAtMostOnceAndAwaitNoCheckpoint(boolean trustsCheckpoint) {
        if (trustsCheckpoint) {
            client.trustCheckpoint(network.grow(1).id());
        }
        for (int i = 0; i < 5; i++) {
            pay(10);
            rivalPays();
        }
        assertThat(sent).hasSize(trustsCheckpoint ? 5 : 6);
        assertThat(gateway.pauses).isZero();
        assertSpent(55);
    }

    @Test
    void aFalseRefusalOfARememberedNonceRepeatsNoPayment() {
        pay(1);
        gateway.refusal = Optional.of("NONCE_USED");
        pay(10);
        pay(100);
        assertThat(sent).extracting(Message::nonce).containsExactly(1L, 2L, 3L);
        assertSpent(111);
    }

    @Test
    void aHiddenPaymentIsSignedAgainOnlyWithItsNonceAndForFiveMinutes() {
        gateway.refusal = Optional.of("NONCE_USED");
        gateway.hidesNonce = true;
        assertUnknown("keeps answering");
        gateway.beforeNextSubmit = () -> network.kernels.nowMillis += 300_000;
        assertUnknown("too long");
        assertThat(sent).hasSize(6).allMatch(message -> message.nonce() == 1);
        assertSpent(10);
    }

    @ParameterizedTest
    @ValueSource(strings = {"sender", "target", "nonce", "expiry", "network", "signature"})
    void aMessageWithSomethingWrongProvesNoCollision(String wrong) {
        gateway.refusal = Optional.of("NONCE_USED");
        gateway.forged = Optional.of(
                switch (wrong) {
                    case "sender" -> rival(PAYER, account, 1, 60_000);
                    case "target" -> rival(GUEST, network.kernels.account(PAYER), 1, 60_000);
                    case "nonce" -> rival(GUEST, account, 2, 60_000);
                    case "expiry" -> rival(GUEST, account, 1, -1);
                    case "network" ->
                        MessageCodec.sign(
                                        GUEST, Hash.digest("other"), account, transfer(1), 1, gateway.millis() + 60_000)
                                .raw();
                    default -> {
                        byte[] raw = rival(GUEST, account, 1, 60_000).toArray();
                        raw[10] ^= 1;
                        yield Bytes.of(raw);
                    }
                });
        assertUnknown("does not show");
        assertSpent(10);
    }

    @Test
    void theClientsOwnRefusedCommandProvesNoCollision() {
        assertThatThrownBy(() -> pay(1_000_000)).hasMessageContaining("INSUFFICIENT_FUNDS");
        gateway.refusal = Optional.of("NONCE_USED");
        gateway.forged = Optional.of(sent.get(0).raw());
        assertUnknown("got no receipt");
        assertSpent(10);
    }

    @Test
    void withoutACheckpointTheOtherSignedMessageProvesACollision() {
        gateway.beforeNextSubmit = () -> {
            for (int i = 0; i < 30; i++) {
                rivalPays();
            }
        };
        pay(10);
        assertSpent(40);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 40})
    void withACheckpointACollisionWaitsForTheNextOne(int checkpointsSince) {
        client.trustCheckpoint(network.grow(1).id());
        network.grow(checkpointsSince);
        gateway.serveStates(new StateServer(List.of(network.disk), new ProofSource())::answer);
        gateway.beforeNextSubmit = () -> {
            network.kernels.nowMillis++;
            rivalPays();
            rivalPays();
        };
        pay(10);
        assertThat(gateway.pauses).isOne();
        assertSpent(12);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void whileTheValidatorsAreAwayTheOtherSignedMessageProvesACollision(boolean returned) {
        client.trustCheckpoint(network.grow(1).id());
        for (boolean present : returned ? List.of(false, true) : List.of(false)) {
            CheckpointedNetwork.VALIDATORS.forEach(
                    key -> network.kernels.submit(key, network.committee, new CommitteeCommand.Attend(present)));
        }
        gateway.beforeNextSubmit = this::rivalPays;
        pay(10);
        assertThat(gateway.pauses).isEqualTo(returned ? 1 : 0);
        assertSpent(11);
    }

    @ParameterizedTest
    @ValueSource(strings = {"nothing", "network", "target", "signature"})
    void aDepartureWithSomethingWrongDoesNotCount(String wrong) {
        network.grow(1);
        Bytes template = gateway.entry(account, pay(1).slot()).orElseThrow();
        var departed = new DepartedValidators(network.kernels.genesis);
        for (SigningKey validator : CheckpointedNetwork.VALIDATORS) {
            byte[] raw = MessageCodec.sign(
                            validator,
                            wrong.equals("network") ? Hash.digest("other") : network.kernels.genesis.networkId(),
                            wrong.equals("target") ? ProcessId.committee(Hash.digest("other")) : network.committee,
                            new CommitteeCommand.Attend(false),
                            1,
                            gateway.millis() + 60_000)
                    .raw()
                    .toArray();
            if (wrong.equals("signature")) {
                raw[10] ^= 1;
            }
            departed.take(EntryCodec.read(account, forge(template, Bytes.of(raw))));
        }
        assertThat(departed.leaveTooFewOf(network.kernels
                        .state(network.committee, CommitteeState.class)
                        .members()))
                .isEqualTo(wrong.equals("nothing"));
    }

    @Test
    void aCheckpointExposesASignedMessageThatWasNotApplied() {
        client.trustCheckpoint(network.grow(1).id());
        gateway.refusal = Optional.of("NONCE_USED");
        gateway.forged = Optional.of(rival(GUEST, account, 1, 60_000));
        assertUnknown("differs from the checkpoint");
        assertSpent(10);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aGatewayGainsNothingByWithholdingCheckpointsOrShowingAnotherHistory(boolean withholds) {
        client.trustCheckpoint(withholds ? network.grow(1).id() : Hash.digest("another history"));
        gateway.duringPause = () -> {
            network.grow(withholds ? 0 : 1);
            network.kernels.nowMillis += 60_000;
        };
        gateway.beforeNextSubmit = this::rivalPays;
        assertUnknown("no trusted checkpoint");
        assertThat(sent).hasSize(1);
    }

    /** Gives up each wait after 9 ms of real time. */
    private record Impatient(Timer clock) implements Timer {
        @Override
        public long millis() {
            return clock.millis();
        }

        @Override
        public Executor after(long millis) {
            return clock.after(millis);
        }

        @Override
        public <T> CompletableFuture<T> within(long millis, CompletableFuture<T> answer) {
            return clock.within(millis, answer);
        }

        @Override
        public <T> T await(CompletableFuture<T> answer) {
            return MACHINE.await(MACHINE.within(9, answer.copy()));
        }
    }

    @Test
    void aSessionsTimeoutDoesNotEndTheWaitForACheckpoint() {
        try (var session = new Session(
                gateway.api(), new HostPort("localhost", 0), Duration.ofMillis(9), new Impatient(gateway), () -> {})) {
            session.client().trustCheckpoint(network.grow(1).id());
            gateway.beforeNextSubmit = this::rivalPays;
            session.submit(GUEST, transfer(10));
        }
        assertSpent(11);
    }

    @Test
    void programsThatTakeTurnsAndValidatorsWaitForNoCheckpoint() {
        client.trustCheckpoint(network.grow(1).id());
        pay(10);
        rivalPays();
        pay(10);
        SigningKey validator = CheckpointedNetwork.VALIDATORS.get(0);
        gateway.beforeNextSubmit =
                () -> network.kernels.submit(validator, network.committee, new CommitteeCommand.Attend(false));
        assertThat(client.submit(validator, network.committee, new CommitteeCommand.Attend(true)))
                .isCompleted();
        assertThat(gateway.pauses).isZero();
        assertSpent(21);
    }

    @Test
    void aResumedPaymentFindsACollisionThatWasCertifiedLongAgo() {
        assertThatThrownBy(() -> pay(1_000_000)).hasMessageContaining("INSUFFICIENT_FUNDS");
        network.kernels.nowMillis += 400_000;
        rivalPays();
        client.trustCheckpoint(network.grow(3).id());
        client.resume(GUEST, account, List.of(Intent.Attempt.of(sent.get(0))));
        pay(10);
        assertThat(gateway.pauses).isZero();
        assertSpent(11);
    }

    @Test
    void anotherCommandOfTheClientMayComeBetweenTwoAlternatives() {
        client.trustCheckpoint(network.grow(1).id());
        var intent = new Intent();
        assertThatThrownBy(() -> pay(1_000_000, intent)).hasMessageContaining("INSUFFICIENT_FUNDS");
        pay(1);
        pay(10, intent);
        assertThat(gateway.pauses).isZero();
        assertSpent(11);
    }

    @Test
    void atMostOneAlternativeIsPaid() {
        var intent = new Intent();
        gateway.refusal = Optional.of("NO_CAPACITY");
        assertThatThrownBy(() -> pay(10, intent)).hasMessageContaining("NO_CAPACITY");
        assertThatThrownBy(() -> pay(20, intent)).hasMessageContaining("may have been applied");
        assertSpent(10);
    }
}
