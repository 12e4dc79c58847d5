package computer.autonet.protocol.market;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.protocol.process.Command;
import java.util.Optional;

/**
 * A buyer's locked budget.
 *
 * @param agent who may use it besides the buyer
 * @param available what is neither spent nor reserved
 * @param open requests that are not yet settled
 * @param reply a {@link PurchaseReply} if a program paid; the lock is then in the market's own account
 */
public record MarketTab(
        Hash buyer,
        Hash agent,
        long lock,
        long untilMillis,
        Amount available,
        int open,
        boolean closing,
        Optional<Command> reply) {
    public boolean belongsTo(Hash party) {
        return buyer.equals(party) || agent.equals(party);
    }

    MarketTab with(Amount left, int moreOpen) {
        return new MarketTab(buyer, agent, lock, untilMillis, left, open + moreOpen, closing, reply);
    }

    MarketTab closed() {
        return new MarketTab(buyer, agent, lock, untilMillis, available, open, true, reply);
    }
}
