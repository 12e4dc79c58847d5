package computer.autonet.engine.batch;

import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.client.market.RequestOutcome;
import computer.autonet.protocol.market.MarketTerms;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** What a job needs from its market. The methods block, and are thread-safe. */
public interface PieceMarket {
    /**
     * The active providers, cheapest first, before the entry at {@code nextSlot}.
     *
     * @param busySellers those that serve other jobs at the same court, while this market has long had no provider; otherwise 0
     */
    record Quotes(List<ProviderQuote> providers, long nextSlot, int busySellers) {
        public Quotes(List<ProviderQuote> providers, long nextSlot) {
            this(providers, nextSlot, 0);
        }
    }

    MarketTerms terms();

    Quotes quotes();

    /** Passes the request's salt hash to {@code journal} before anything is sent. If it throws, the request may still be paid. */
    RequestOutcome buy(Hash provider, Amount price, Bytes request, int units, Consumer<Hash> journal);

    /** Finds earlier requests by their salt hashes. Each supplier waits for an outcome. */
    Map<Hash, Supplier<RequestOutcome>> recover(long fromSlot, Set<Hash> saltHashes);

    /**
     * Challenges the answer to a request, and returns the trial.
     *
     * @param row the false row, counted from 0 in its piece; empty if the answer is unreadable, malformed or overcharged
     * @throws RefusedException with WRONG_PHASE after the challenge window
     */
    ProcessId challenge(long request, OptionalInt row);

    /** Gives jurors the evidence for an earlier run's challenge, if its trial is still open. */
    void followChallenge(long request);

    /** Whether an answer's challenge window has ended. */
    boolean isSettled(long request);

    /** The command with which the user can challenge it. */
    String challengeCommand(long request);
}
