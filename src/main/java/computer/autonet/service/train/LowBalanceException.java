package computer.autonet.service.train;

import computer.autonet.base.Amount;
import computer.autonet.base.CodedException;

/** A launch ended before it signed anything. Unlike after a gateway's refusal with the same code, it is safe to launch again. */
public final class LowBalanceException extends CodedException {
    private static final long serialVersionUID = 1L;

    public LowBalanceException(Amount balance, Amount budget, Amount cost) {
        super(
                "INSUFFICIENT_FUNDS",
                "balance " + balance.brief() + " ATN, --budget " + budget,
                "lower the budget, or receive " + cost.minus(balance).briefUp() + " ATN first");
    }
}
