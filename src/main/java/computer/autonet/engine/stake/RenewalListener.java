package computer.autonet.engine.stake;

import computer.autonet.base.Amount;
import java.time.Instant;
import java.util.function.Consumer;

/** Receives what the owner of a stake should know about its renewal. Called on any thread. */
public interface RenewalListener {
    void renewed(Amount amount, long untilMillis);

    /** The renewal is tried again later. */
    void failed(String cause);

    /** Reports both as lines of text. */
    static RenewalListener printing(Consumer<String> lines) {
        return new RenewalListener() {
            @Override
            public void renewed(Amount amount, long untilMillis) {
                lines.accept("renewed the stake of " + amount + " ATN until " + Instant.ofEpochMilli(untilMillis));
            }

            @Override
            public void failed(String cause) {
                lines.accept("the stake is not renewed yet: " + cause);
            }
        };
    }
}
