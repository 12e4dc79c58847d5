package computer.autonet.protocol.market;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import java.util.Optional;

/**
 * A challenged answer for which the provider's stake is still liable.
 *
 * @param answer absent if the trial began before rules version 3
 */
public record MarketTrial(Hash provider, Hash buyer, Hash challenger, Amount cost, Optional<ContestedAnswer> answer) {
    /** A trial that cannot be repeated. */
    public MarketTrial(Hash provider, Hash buyer, Hash challenger, Amount cost) {
        this(provider, buyer, challenger, cost, Optional.empty());
    }

    /** Whether the last trial had no ruling, and the answer awaits another challenge. */
    public boolean isReopened() {
        return answer.filter(ContestedAnswer::reopened).isPresent();
    }

    MarketTrial with(ContestedAnswer next) {
        return new MarketTrial(provider, buyer, challenger, cost, Optional.of(next));
    }
}
