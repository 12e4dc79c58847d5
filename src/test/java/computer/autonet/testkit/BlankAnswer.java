package computer.autonet.testkit;

import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Tables;
import computer.autonet.protocol.market.MarketCommand;
import computer.autonet.protocol.market.MarketState;
import computer.autonet.protocol.market.RowRoot;
import java.util.Optional;

/** Answers that the rules accept for a pending request, and that no buyer can read. */
public final class BlankAnswer {
    private BlankAnswer() {}

    public static MarketCommand.Answer to(MarketState state, long request, int units) {
        return to(state, request, units, Optional.empty());
    }

    public static MarketCommand.Answer to(MarketState state, long request, int units, Optional<BlobId> blob) {
        Optional<RowRoot> rows = Optional.of(new RowRoot(Hash.digest("no rows"), 1))
                .filter(root -> Tables.at(state.pending(), request).commitsRows());
        return new MarketCommand.Answer(request, units, Bytes.EMPTY, blob, rows);
    }
}
