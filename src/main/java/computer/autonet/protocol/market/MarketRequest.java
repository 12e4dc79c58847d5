package computer.autonet.protocol.market;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import java.util.Optional;

/**
 * A request that is not yet settled. Only the log has or names its input and output.
 *
 * @param units reserved until it is answered, then charged
 * @param saltHash absent if input and output are not encrypted
 * @param dueMillis its deadline, less {@link MarketState#outageMillis}
 * @param answerSlot 0 until it is answered
 * @param acceptsBlob whether its answer may be a blob
 * @param commitsRows whether its answer must have a {@link RowRoot}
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
        boolean challenged,
        boolean acceptsBlob,
        boolean commitsRows) {

    public Amount cost() {
        return price.share(units, 1);
    }

    MarketRequest answered(int used, long slot) {
        return new MarketRequest(
                tab, provider, round, price, used, saltHash, dueMillis, slot, false, acceptsBlob, commitsRows);
    }

    MarketRequest contested() {
        return new MarketRequest(
                tab, provider, round, price, units, saltHash, dueMillis, answerSlot, true, acceptsBlob, commitsRows);
    }
}
