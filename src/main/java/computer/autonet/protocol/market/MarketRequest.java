package computer.autonet.protocol.market;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import java.util.Optional;

/**
 * A request that is not yet settled. Its input and output are only in the log.
 *
 * @param units reserved until it is answered, then charged
 * @param saltHash absent if input and output are not encrypted
 * @param dueMillis its deadline, less {@link MarketState#outageMillis}
 * @param answerSlot 0 until it is answered
 */
public record MarketRequest(
        long tab,
        Hash provider,
        int round,
        Amount price,
        int units,
        Optional<Hash> saltHash,
        long dueMillis,
        long answerSlot,
        boolean challenged) {
    public Amount cost() {
        return price.share(units, 1);
    }

    MarketRequest answered(int used, long slot) {
        return new MarketRequest(tab, provider, round, price, used, saltHash, dueMillis, slot, false);
    }

    MarketRequest contested() {
        return new MarketRequest(tab, provider, round, price, units, saltHash, dueMillis, answerSlot, true);
    }
}
