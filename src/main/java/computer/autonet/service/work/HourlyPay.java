package computer.autonet.service.work;

import computer.autonet.base.Amount;
import computer.autonet.engine.market.SellerPolicy;
import computer.autonet.protocol.account.NetworkFee;
import computer.autonet.protocol.law.Law;
import java.math.BigDecimal;
import java.math.MathContext;

/**
 * What a machine earns in an hour if buyers keep it busy (SELL-08).
 *
 * @param rows of all-MiniLM-L6-v2 in that time
 * @param pay after the validators' fee
 */
record HourlyPay(long rows, Amount pay) {
    private static final int SECONDS = 3_600;

    /** A short timing is no more exact. */
    private static final MathContext DIGITS = new MathContext(2);

    static HourlyPay of(double rowsPerSecond, SellerPolicy policy, Law law) {
        long rows = BigDecimal.valueOf(rowsPerSecond * SECONDS).round(DIGITS).longValue();
        return new HourlyPay(rows, NetworkFee.of(law).net(policy.minPrice().share(rows, 1)));
    }

    void print(Console console) {
        console.say(
                "estimate",
                "this machine would earn about " + pay.toString() + " ATN an hour if buyers kept it busy (" + rows
                        + " rows of all-MiniLM-L6-v2)",
                event -> event.with("hourly pay", pay).with("hourly rows", rows));
    }
}
