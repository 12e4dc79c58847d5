package computer.autonet.engine.stake;

import computer.autonet.base.Amount;
import computer.autonet.client.NetworkInfo;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.law.Law;
import java.time.Instant;
import java.util.function.Consumer;

/** Receives what the owner of a stake should know about its renewal. Called on any thread. */
public interface RenewalListener {
    /** Called before the stake is locked again. */
    default void locking(AccountCommand.Lock stake, NetworkInfo network, Law law) {}

    void renewed(Amount amount, long untilMillis);

    /** The renewal is tried again later. */
    void failed(String cause);

    /** Reports both as lines of text. */
    static RenewalListener printing(Consumer<String> lines) {
        return new RenewalListener() {
            @Override
            public void renewed(Amount amount, long untilMillis) {
                lines.accept(
                        "renewed the stake of " + amount.brief() + " ATN until " + Instant.ofEpochMilli(untilMillis));
            }

            @Override
            public void failed(String cause) {
                lines.accept("the stake is not renewed yet: " + cause);
            }
        };
    }
}
