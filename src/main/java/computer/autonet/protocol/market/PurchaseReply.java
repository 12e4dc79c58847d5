package computer.autonet.protocol.market;

import computer.autonet.base.Bytes;
import computer.autonet.protocol.account.Addressed;
import computer.autonet.protocol.process.Refusal;

/** The message that a process encloses in a {@link MarketCommand.Buy}, and gets back with the outcome (MARKET-10). */
public interface PurchaseReply extends Addressed {
    PurchaseReply answered(long request, MarketRequest answer, Bytes output);

    PurchaseReply refused(Refusal refusal);
}
