package computer.autonet.engine.buying;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;

/** What a {@link RowBuyer} needs from its server. The methods are thread-safe. */
public interface BuyerHost {
    /** The tab could not pay this much, although the budget can. It blocks. */
    void refillTab(Amount needed);

    /** Rows have no provider. It is called about once a second while that lasts, and blocks. */
    void attractProviders();

    /** The answer to this request has arrived, so nodes need not keep its payloads for long. */
    void received(long request);

    /** This provider has given a false or unreadable answer. */
    void foundFalse(Hash provider);

    /** Whether the server has had a false answer from this provider, at any market or in a batch. It does not block. */
    boolean isFalse(Hash provider);

    void report(String line);
}
