package computer.autonet.engine.challenge;

import computer.autonet.base.Amount;
import computer.autonet.base.Causes;
import computer.autonet.base.ProcessId;
import computer.autonet.client.Freshness;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.RefusedException;
import computer.autonet.client.Risk;
import computer.autonet.client.court.CourtFiling;
import computer.autonet.protocol.challenge.Challenge;
import computer.autonet.protocol.court.CourtCommand;
import computer.autonet.protocol.court.CourtState;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.trial.CourtTerms;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;

/** Files a challenge at a court, and waits until it is admitted or refused. Its methods block. */
public record ChallengeFiler(NetworkClient client, SigningKey key) {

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
        var request = new CourtCommand.FileChallenge(subject, challenge);
        return new Filed(new CourtFiling(client, key, court).file(request, fees, "CHALLENGE_PENDING"), fees);
    }

    private NetworkClient live() {
        return client.live().accept(Risk.RECEIPT);
    }

    private <T> T await(CompletionStage<T> answer) {
        try {
            return client.timer().await(answer.toCompletableFuture());
        } catch (CompletionException e) {
            throw Causes.of(e) instanceof RefusedException refused ? refused : e;
        }
    }
}
