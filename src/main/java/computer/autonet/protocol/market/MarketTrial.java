package computer.autonet.protocol.market;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.protocol.challenge.ChallengeOutcome;
import computer.autonet.protocol.challenge.ChallengeVerdict;
import java.util.Optional;

/**
 * A challenged answer for which the provider's stake is still liable.
 *
 * @param answer absent if the trial began before rules version 3
 * @param fees what the challenger gets back if the answer is unavailable; absent in a market without blob payloads
 */
public record MarketTrial(
        Hash provider,
        Hash buyer,
        Hash challenger,
        Amount cost,
        Optional<ContestedAnswer> answer,
        Optional<Amount> fees) {

    /** Whether the last trial had no ruling, and the answer awaits another challenge. */
    public boolean isReopened() {
        return answer.filter(ContestedAnswer::reopened).isPresent();
    }

    MarketTrial with(ContestedAnswer next) {
        return new MarketTrial(provider, buyer, challenger, cost, Optional.of(next), fees);
    }

    /** MARKET-20. */
    boolean isWithheld(ChallengeVerdict verdict) {
        return fees.isPresent() && verdict.outcome() == ChallengeOutcome.UNAVAILABLE;
    }
}
