package computer.autonet.protocol.account;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.RulesFeature;
import java.util.ArrayList;
import java.util.List;

/**
 * The share of earnings that is withheld for the validators (FEE-01). A process saves the rate when it is created, and keeps it.
 * Refunds, stakes and fines bear no fee.
 *
 * @param millionths of each earning
 */
public record NetworkFee(long millionths) {
    public static final NetworkFee NONE = new NetworkFee(0);

    /** The rate for a process that is created under this law. */
    public static NetworkFee of(Law law) {
        return RulesFeature.NETWORK_FEE.isEnacted(law) ? new NetworkFee(law.get(Parameter.NETWORK_FEE)) : NONE;
    }

    /** ACC-25: what an account pays the validators for each process that it creates. */
    public static Amount creationPrice(Law law) {
        return RulesFeature.CREATION_PRICE.isEnacted(law) ? law.amount(Parameter.CREATION_PRICE) : Amount.ZERO;
    }

    /** The owner of the account that collects the fees: the {@code committee} process. */
    public static Hash collector(Genesis genesis) {
        return ProcessId.committee(genesis.networkId()).hash();
    }

    /** The fee on one earning, rounded down. */
    public Amount on(Amount earning) {
        return earning.share(millionths, Law.WHOLE);
    }

    /** What the earner receives. */
    public Amount net(Amount earning) {
        return earning.minus(on(earning));
    }

    /** The net payments in the same order, then one payment of all fees unless they are zero. The total is unchanged. */
    public List<Payment> withhold(List<Payment> earnings, Genesis genesis) {
        List<Payment> payments = new ArrayList<>();
        Amount fees = Amount.ZERO;
        for (Payment earning : earnings) {
            payments.add(new Payment(earning.owner(), net(earning.amount())));
            fees = fees.plus(on(earning.amount()));
        }
        if (!fees.isZero()) {
            payments.add(new Payment(collector(genesis), fees));
        }
        return payments;
    }
}
