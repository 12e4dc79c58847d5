package computer.autonet.client.market;

import computer.autonet.base.Bytes;
import computer.autonet.base.Changes;
import computer.autonet.base.Hash;
import computer.autonet.base.LruMap;
import computer.autonet.base.ProcessId;
import computer.autonet.client.Freshness;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.RefusedException;
import computer.autonet.protocol.court.CourtState;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.market.MarketRules;
import computer.autonet.protocol.market.MarketStakes;
import computer.autonet.protocol.market.MarketState;
import computer.autonet.protocol.market.MarketTerms;
import computer.autonet.protocol.market.SoldFunction;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.trial.CourtTerms;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Follows the open markets of one court (MARKET-21). After its first call it reads only those that changed. It blocks; for one thread. */
public final class MarketDirectory {
    /** By how much the times and the minimum stake of a market may exceed those that a buyer would choose. */
    private static final int TOLERANCE = 2;

    /** Leaves time for a piece that waits behind another on a slow machine. */
    private static final long ANSWER_MILLIS = 180_000;

    private static final long WINDOW_MILLIS = 600_000;
    private static final int MAX_FOREIGN = 4_096;

    /** A market with its state when it was last read. */
    public record Listed(MarketClient market, MarketState state) {
        public MarketTerms terms() {
            return state.terms().orElseThrow();
        }

        /** Listings are live, so call this before staking or paying. */
        public void confirmTerms() {
            market.confirmTerms(state);
        }
    }

    private final NetworkClient client;
    private final ProcessId court;
    private final Map<ProcessId, Listed> open = new TreeMap<>();
    private final Set<ProcessId> stale = new TreeSet<>();

    /** The markets of other courts. Terms never change, so these are read once. */
    private final Set<ProcessId> foreign = Collections.newSetFromMap(new LruMap<>(MAX_FOREIGN));

    private Bytes cursor = Bytes.EMPTY;

    public MarketDirectory(NetworkClient client, ProcessId court) {
        this.client = client;
        this.court = court;
    }

    /** The markets in which a tab can pay for requests. Those in {@code except} are neither read nor returned. */
    public List<Listed> funded(Set<ProcessId> except) {
        long now = refresh(except);
        return open.values().stream()
                .filter(listed ->
                        !except.contains(listed.market().id()) && listed.state().fundedUntilMillis() > now)
                .toList();
    }

    /**
     * The terms with which a buyer creates a market for a function.
     *
     * @throws RefusedException if the court is missing or takes no challenges
     */
    public MarketTerms defaultTerms(SoldFunction function, Hash founder) {
        Law law = MarketClient.await(client, client.law());
        CourtTerms jury = MarketClient.await(client, client.at(Freshness.FIXED).state(court, CourtState.Founded.class))
                .orElseThrow(() ->
                        new RefusedException(Code.NO_SUCH_PROCESS.name(), "there is no " + court, "see court list"))
                .terms();
        if (jury.models() > 0) {
            throw new RefusedException(
                    "COURT_UNFIT",
                    "language models judge at " + court.brief(),
                    "choose a court created without --models");
        }
        return MarketTerms.ofFunction(
                        function, court, founder, MarketStakes.deterrent(jury, law), ANSWER_MILLIS, WINDOW_MILLIS)
                .withEconomyIfEnacted(law);
    }

    /** The open markets that a buyer can use instead of creating one with these terms; those with most active providers first. */
    public List<Listed> matching(MarketTerms wanted) {
        MarketTerms asCreated = wanted.withEconomyIfEnacted(MarketClient.await(client, client.law()));
        refresh(Set.of());
        return open.values().stream()
                .filter(listed -> isAcceptable(listed.terms(), asCreated))
                .sorted(Comparator.comparingInt(
                        listed -> -listed.state().ranking().size()))
                .toList();
    }

    /** The number of providers that are active at the court's funded markets, apart from those in {@code except}. */
    public int busySellers(Set<ProcessId> except) {
        return (int) funded(except).stream()
                .flatMap(listed -> listed.state().ranking().stream())
                .map(Map.Entry::getKey)
                .distinct()
                .count();
    }

    /** Anyone can create a market for the same function, with terms that prevent challenges or keep providers away. */
    private static boolean isAcceptable(MarketTerms found, MarketTerms wanted) {
        return found.project().equals(wanted.project())
                && found.function()
                        .map(SoldFunction::blobs)
                        .equals(wanted.function().map(SoldFunction::blobs))
                && found.members().equals(wanted.members())
                && found.blobPayloads() == wanted.blobPayloads()
                && found.economy().equals(wanted.economy())
                && found.royalty() <= wanted.royalty()
                && found.minStake().covers(wanted.minStake())
                && wanted.minStake().share(TOLERANCE, 1).covers(found.minStake())
                && isNear(found.answerMillis(), wanted.answerMillis())
                && isNear(found.windowMillis(), wanted.windowMillis());
    }

    private static boolean isNear(long found, long wanted) {
        return found >= wanted && found <= TOLERANCE * wanted;
    }

    /** Returns the network's time. */
    private long refresh(Set<ProcessId> except) {
        markChanges();
        long now = MarketClient.await(client, client.network()).nowMillis();
        for (ProcessId id : List.copyOf(stale)) {
            if (foreign.contains(id) || (!except.contains(id) && read(id))) {
                stale.remove(id);
            }
        }
        open.values().removeIf(listed -> listed.state().openUntilMillis() <= now);
        return now;
    }

    private void markChanges() {
        if (!cursor.isEmpty()) {
            Changes changes = MarketClient.await(client, client.changes(cursor, MarketRules.KIND));
            if (!changes.everything()) {
                stale.addAll(changes.revisions().keySet());
                cursor = changes.cursor();
                return;
            }
        }
        // The cursor is taken first, so that no change falls between it and the listing.
        Bytes next = MarketClient.await(client, client.changeCursor());
        stale.addAll(MarketClient.await(client, client.openMarkets()));
        stale.addAll(open.keySet());
        cursor = next;
    }

    /** False if the market must be read again. One that refuses must not hide the others. */
    private boolean read(ProcessId id) {
        var market = new MarketClient(client, id);
        try {
            var listed = new Listed(market, market.state());
            if (listed.terms().court().equals(court)) {
                open.put(id, listed);
            } else {
                foreign.add(id);
            }
            return true;
        } catch (RefusedException e) {
            return e.is(Code.NO_SUCH_PROCESS);
        }
    }
}
