package computer.autonet.engine.challenge;

import computer.autonet.base.Amount;
import computer.autonet.base.Causes;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.client.Freshness;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.NetworkInfo;
import computer.autonet.client.RefusedException;
import computer.autonet.client.Risk;
import computer.autonet.codec.RefusalWording;
import computer.autonet.protocol.account.Backed;
import computer.autonet.protocol.account.Backing;
import computer.autonet.protocol.challenge.Challenge;
import computer.autonet.protocol.court.CourtCommand;
import computer.autonet.protocol.court.CourtEvent;
import computer.autonet.protocol.court.CourtState;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.process.Payload;
import computer.autonet.protocol.process.Receipt;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.protocol.trial.CourtTerms;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;

/** Files a challenge at a court, and waits until it is admitted or refused. Its methods block. */
public record ChallengeFiler(NetworkClient client, SigningKey key) {
    private static final long POLL_MILLIS = 200;
    private static final long PATIENCE_MILLIS = 120_000;

    /** An admitted challenge. The fees go to the jurors, whatever they find. */
    public record Filed(ProcessId trial, Amount fees) {}

    /**
     * The bond of a challenge: the fees of the first panel.
     *
     * @throws RefusedException if the challenger's balance does not cover it
     */
    public Amount requireBond(ProcessId court) {
        CourtTerms terms = await(client.at(Freshness.FIXED).state(court, CourtState.Founded.class))
                .orElseThrow(() ->
                        new RefusedException(Code.NO_SUCH_PROCESS.name(), "there is no " + court, "see court list"))
                .terms();
        Amount fees = terms.fee().share(terms.seats(), 1);
        Amount balance = await(live().account(key.identity().address())).state().balance();
        if (!balance.covers(fees)) {
            throw new RefusedException(
                    Code.INSUFFICIENT_FUNDS.name(),
                    "balance " + balance.brief() + " ATN, and a challenge needs a bond of " + fees.briefUp(),
                    "add " + fees.minus(balance).briefUp() + " ATN and retry");
        }
        return fees;
    }

    /**
     * Locks the bond and files the challenge.
     *
     * @throws RefusedException with the refusal of the court or the subject; the bond is then released
     */
    public Filed file(ProcessId court, ProcessId subject, Challenge challenge) {
        Amount fees = requireBond(court);
        NetworkInfo network = await(client.network());
        var next = new AtomicLong(await(live().process(court, 0, 1)).nextSlot());
        Receipt locked = await(client.submit(
                key,
                network.owned(Kind.ACCOUNT, key.identity().address()),
                CourtCommand.lock(
                        court,
                        CourtCommand.Claim.PURPOSE,
                        fees,
                        network.nowMillis(),
                        new CourtCommand.FileChallenge(subject, challenge))));
        var answer = new Answer(locked);
        long end = client.timer().millis() + PATIENCE_MILLIS;
        while (!answer.trial.isDone()) {
            if (client.timer().millis() > end) {
                throw new RefusedException(
                        "CHALLENGE_PENDING",
                        "the bond is locked, and the court has not answered yet",
                        "do not file again; look for the trial with court show " + court.brief());
            }
            await(CompletableFuture.runAsync(() -> {}, client.timer().after(POLL_MILLIS)));
            await(live().entries(court, next::get, entry -> {
                next.set(entry.draft().slot() + 1);
                answer.take(entry.draft());
            }));
        }
        return new Filed(await(answer.trial), fees);
    }

    private NetworkClient live() {
        return client.live().accept(Risk.RECEIPT);
    }

    /** Follows one filing through the court's log. */
    private static final class Answer {
        final CompletableFuture<ProcessId> trial = new CompletableFuture<>();
        private final Receipt locked;
        private Optional<Backing> bond = Optional.empty();

        Answer(Receipt locked) {
            this.locked = locked;
        }

        void take(Draft entry) {
            if (!(entry.input() instanceof Input.FromProcess from)) {
                return;
            }
            Command command = from.payload().command();
            if (from.source().equals(locked.process())
                    && from.slot() == locked.slot()
                    && command instanceof Backed filing) {
                bond = filing.backing();
                entry.bounced().ifPresent(this::refuse);
            } else if (bond.isPresent()
                    && command instanceof Challenge challenge
                    && challenge.fees().equals(bond)) {
                if (from.payload() instanceof Payload.Bounce bounce) {
                    refuse(bounce.refusal());
                }
                entry.events().stream()
                        .filter(CourtEvent.Claimed.class::isInstance)
                        .forEach(claimed -> trial.complete(
                                ((CourtEvent.Claimed) claimed).docket().trial()));
            }
        }

        private void refuse(Refusal refusal) {
            trial.completeExceptionally(new RefusedException(
                    refusal.code().name(),
                    RefusalWording.plain(refusal.detail()),
                    RefusalWording.plain(refusal.remedy())));
        }
    }

    private <T> T await(CompletionStage<T> answer) {
        try {
            return client.timer().await(answer.toCompletableFuture());
        } catch (CompletionException e) {
            throw Causes.of(e) instanceof RefusedException refused ? refused : e;
        }
    }
}
