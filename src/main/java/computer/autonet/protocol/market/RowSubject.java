package computer.autonet.protocol.market;

import static java.nio.charset.StandardCharsets.UTF_8;

import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import java.nio.ByteBuffer;

/** Names what computed a row, so that a signed row cannot be passed off as another model's (MARKET-33). */
public final class RowSubject {
    private RowSubject() {}

    /** The id of the market's function, or else {@link #ofProject}. */
    public static Hash of(MarketTerms terms, int round) {
        return terms.function()
                .map(function -> function.description().hash())
                .orElseGet(() -> ofProject(terms.project(), round));
    }

    public static Hash ofProject(ProcessId project, int round) {
        return Hash.digest(
                "autonet/market/round/1".getBytes(UTF_8),
                project.hash().toArray(),
                ByteBuffer.allocate(Integer.BYTES).putInt(round).array());
    }
}
