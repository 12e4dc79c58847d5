package computer.autonet.ml.data;

import java.io.InputStream;
import java.util.function.Supplier;
import org.apache.commons.io.input.ProxyInputStream;

/** Counts bytes or characters against a limit. */
public final class SizeBudget {
    private final long limit;
    private final Supplier<DataException> refusal;
    private long spent;

    public SizeBudget(long limit, Supplier<DataException> refusal) {
        this.limit = limit;
        this.refusal = refusal;
    }

    public static SizeBudget of(String subject, long limit, String unit, String remedy) {
        return new SizeBudget(limit, () -> DataLimits.exceeded(subject, limit, unit, remedy));
    }

    /** Throws if the limit is passed. A negative amount is an unsigned size that overflowed. */
    public void spend(long amount) {
        if (amount < 0 || amount > limit - spent) {
            throw refusal.get();
        }
        spent += amount;
    }

    public void reset() {
        spent = 0;
    }

    /** A stream that spends every byte read from {@code in}. */
    public InputStream meter(InputStream in) {
        return new ProxyInputStream(in) {
            @Override
            protected void afterRead(int count) {
                spend(Math.max(0, count));
            }
        };
    }
}
