package computer.autonet.protocol.market;

import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.protocol.crypto.HybridKey;
import computer.autonet.protocol.process.Refusal;
import java.math.BigInteger;
import java.util.Optional;

/**
 * What a provider sells.
 *
 * @param price per unit: one input, or one token of a language model
 * @param capacity the most unanswered requests
 * @param round the project's round whose model it runs
 * @param key the X-Wing public key to which buyers encrypt
 */
public record MarketOffer(Amount price, int capacity, int round, Bytes key) {
    /** How many units an amount pays for at a price above zero. */
    public static int unitsFor(Amount amount, Amount price) {
        return amount.units()
                .divide(price.units())
                .min(BigInteger.valueOf(Integer.MAX_VALUE))
                .intValue();
    }

    /** Why this cannot be a price. Any number of units must have a cost that is an amount. */
    public static Optional<Refusal> unfit(Amount price) {
        return price.isZero() || price.units().bitLength() > Amount.MAX_BITS - Integer.SIZE
                ? MarketRules.invalid("the price is " + price + " ATN", "ask for more than 0 and less than 79 billion")
                : Optional.empty();
    }

    /** Why no market accepts this offer. */
    public Optional<Refusal> unfit() {

        if (capacity < 1 || capacity > MarketRules.MAX_CAPACITY) {
            return MarketRules.invalid("the capacity is " + capacity, "choose 1 to " + MarketRules.MAX_CAPACITY);
        }
        return round >= 1 && HybridKey.isPublicKey(key)
                ? unfit(price)
                : MarketRules.invalid(
                        "the offer lacks a round or a key", "name a published round and an X-Wing public key");
    }
}
