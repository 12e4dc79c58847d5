package computer.autonet.service.work;

import computer.autonet.base.Amount;
import computer.autonet.codec.KnownVersions;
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
public record HourlyPay(long rows, Amount pay) {
    private static final int SECONDS = 3_600;

    /** A short timing is no more exact. */
    private static final MathContext DIGITS = new MathContext(2);

    /** At the default price, on a new network. */
    public static HourlyPay byDefault(double rowsPerSecond) {
        return of(rowsPerSecond, SellerPolicy.BASE_PRICE, KnownVersions.latest());
    }

    static HourlyPay of(double rowsPerSecond, SellerPolicy policy, Law law) {
        return of(rowsPerSecond, policy.minPrice(), law);
    }

    private static HourlyPay of(double rowsPerSecond, Amount price, Law law) {
        long rows = BigDecimal.valueOf(rowsPerSecond * SECONDS).round(DIGITS).longValue();
        return new HourlyPay(rows, NetworkFee.of(law).net(price.share(rows, 1)));
    }

    void print(Console console) {
        console.say(
                "estimate",
                "this machine would earn about " + pay.toString() + " ATN an hour if buyers kept it busy (" + rows
                        + " rows of all-MiniLM-L6-v2)",
                event -> event.with("hourly pay", pay).with("hourly rows", rows));
    }
}
