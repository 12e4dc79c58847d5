package computer.autonet.adapter.chain;

import computer.autonet.port.ChainException;
import computer.autonet.port.ChainException.Reason;
import java.math.BigInteger;

/**
 * What a transaction may cost.
 *
 * @param tipWei the least that each unit of gas pays the block's maker
 * @param ceilingWei what each unit of gas may cost at most, tip included
 * @param limitPercent gas limit in percent of the estimate, to which a fixed headroom is added
 */
public record GasPolicy(BigInteger tipWei, BigInteger ceilingWei, int limitPercent) {
    private static final BigInteger GWEI = BigInteger.valueOf(1_000_000_000);
    /**
     * Two new words of storage: a call may write a checkpoint anew that, in the second of the estimate, was only changed.
     * A word costs 22,100 gas on Osaka, and about 98,000 under EIP-8037.
     */
    private static final BigInteger HEADROOM = BigInteger.valueOf(200_000);

    /** The most gas of one transaction (EIP-7825). */
    static final BigInteger MAX_LIMIT = BigInteger.ONE.shiftLeft(24);

    /** By default, go-ethereum's RPC refuses a transaction whose fee could exceed one ether. */
    private static final BigInteger RPC_FEE_CAP_WEI = BigInteger.TEN.pow(18);

    private static final BigInteger HUNDRED = BigInteger.valueOf(100);
    /** Nodes take a replacement that pays a tenth more; an eighth is safely above. */
    private static final BigInteger RAISE_PERCENT = BigInteger.valueOf(113);

    /** One gwei of tip, at most 200 gwei, a quarter more gas than estimated. */
    public static final GasPolicy USUAL = new GasPolicy(GWEI, GWEI.multiply(BigInteger.valueOf(200)), 125);

    /** The price for each unit of gas. */
    record Fee(BigInteger tipWei, BigInteger maxWei) {}

    /** CHAIN-12. Nodes refuse a tip below their minimum, which their suggestion covers. */
    GasPolicy tippingAtLeast(BigInteger suggestedWei) {
        return new GasPolicy(tipWei.max(suggestedWei), ceilingWei, limitPercent);
    }

    /** Lowers the ceiling to the usual fee cap of nodes, unless the chain's price is above that cap anyway. */
    GasPolicy cappedFor(BigInteger gasLimit, BigInteger baseFeeWei) {
        BigInteger capWei = RPC_FEE_CAP_WEI.divide(gasLimit);
        return baseFeeWei.add(tipWei).compareTo(capWei) > 0
                ? this
                : new GasPolicy(tipWei, ceilingWei.min(capWei), limitPercent);
    }

    /**
     * A fee that survives the base fee's doubling, as far as the ceiling allows.
     *
     * @throws ChainException with {@link Reason#FEE_TOO_HIGH} when not even today's base fee fits under the ceiling
     */
    Fee feeFor(BigInteger baseFeeWei) {
        BigInteger needed = baseFeeWei.add(tipWei);
        if (needed.compareTo(ceilingWei) > 0) {
            throw new ChainException(
                    Reason.FEE_TOO_HIGH,
                    "the chain asks " + needed + " wei for each unit of gas, the policy allows " + ceilingWei,
                    "wait until the chain is less busy, or raise the ceiling of the gas policy");
        }
        return new Fee(tipWei, baseFeeWei.shiftLeft(1).add(tipWei).min(ceilingWei));
    }

    /**
     * A fee with which a node replaces a waiting transaction, and which today's base fee does not outgrow at once; the
     * same where the ceiling is reached.
     */
    Fee replacing(Fee fee, BigInteger baseFeeWei) {
        BigInteger raised = raised(fee.maxWei());
        if (raised.compareTo(ceilingWei) > 0) {
            // No node holds a transaction whose tip or fee it refused, so a corrected one need not outbid it.
            boolean refusable =
                    fee.tipWei().compareTo(tipWei) < 0 || fee.maxWei().compareTo(ceilingWei) > 0;
            return refusable ? new Fee(tipWei.min(ceilingWei), ceilingWei) : fee;
        }
        BigInteger max = raised.max(baseFeeWei.shiftLeft(1).add(tipWei).min(ceilingWei));
        return new Fee(raised(fee.tipWei()).max(tipWei).min(max), max);
    }

    /** What is not used is not paid, so that too much costs nothing and too little everything. */
    BigInteger limitFor(BigInteger estimate) {
        if (estimate.compareTo(MAX_LIMIT) > 0) {
            throw new ChainException(
                    Reason.REQUEST_REFUSED,
                    "the call needs " + estimate + " gas, and a transaction may use " + MAX_LIMIT,
                    "split it into smaller calls");
        }
        return estimate.multiply(BigInteger.valueOf(limitPercent))
                .divide(HUNDRED)
                .add(HEADROOM)
                .min(MAX_LIMIT);
    }

    private static BigInteger raised(BigInteger wei) {
        return wei.multiply(RAISE_PERCENT).divide(HUNDRED).add(BigInteger.ONE);
    }
}
