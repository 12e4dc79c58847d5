package computer.autonet.service.batch;

import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.client.Freshness;
import computer.autonet.client.market.MarketClient;
import computer.autonet.engine.batch.AnswerCache;
import computer.autonet.engine.batch.AnswerFolder;
import computer.autonet.engine.batch.BatchPolicy;
import computer.autonet.engine.batch.RowIdentity;
import computer.autonet.protocol.challenge.ChallengeOutcome;
import computer.autonet.protocol.market.MarketCommand;
import computer.autonet.protocol.market.MarketEvent;
import computer.autonet.protocol.market.MarketTerms;
import computer.autonet.protocol.process.Parcel;
import computer.autonet.protocol.process.Payload;
import computer.autonet.terminal.Session;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** Opens the cache of a purchase, and decides which of its answers the purchase may reuse (BATCH-14). */
final class BoughtAnswers {
    private record Conviction(ProcessId market, long request) {}

    private BoughtAnswers() {}

    /**
     * Answers are shared among the markets of one court, whose verdicts decide about them. Those of a market with members, which
     * sells a confidential model, are not kept.
     *
     * @param reuse empty if only equal rows within the job share their answer
     */
    static AnswerCache open(BatchPurchase purchase, JobMarkets markets, Optional<RowIdentity> reuse) {
        BatchOrder order = purchase.order();
        Optional<MarketTerms> terms = markets.named().map(MarketClient::terms);
        ProcessId court = terms.map(MarketTerms::court).orElseGet(markets::court);
        AnswerFolder folder = purchase.cache().bought(order.journals());
        boolean keeps = reuse.isPresent()
                && terms.map(known -> known.members().isEmpty()).orElse(true);
        var cache = new AnswerCache(
                keeps ? folder : folder.disabled(),
                reuse.orElseGet(() -> RowIdentity.of(court.hash())).within(court.toString()),
                origin -> BatchPolicy.satisfies(origin.share(), order.share())
                        && (order.providers().isEmpty() || order.providers().contains(origin.provider())),
                purchase.progress());
        Session session = purchase.session();
        cache.followConvictions(
                () -> session.await(session.client().at(Freshness.FIXED).process(court, 0, 1))
                        .nextSlot(),
                from -> markConvicted(session, court, from, cache));
        return cache;
    }

    /** A market forgets a provider that leaves, and its log is long. The court's log has only trials, and every verdict. */
    private static long markConvicted(Session session, ProcessId court, long from, AnswerCache cache) {
        var next = new AtomicLong(from);
        Set<Conviction> found = ConcurrentHashMap.newKeySet();
        session.awaitTransfer(session.client().entries(court, next::get, entry -> {
            next.set(entry.draft().slot() + 1);
            entry.draft().outbox().forEach(parcel -> conviction(parcel).ifPresent(found::add));
        }));
        found.forEach(conviction -> provider(session, conviction).ifPresent(cache::markFalse));
        return next.get();
    }

    private static Optional<Conviction> conviction(Parcel parcel) {
        return parcel.payload() instanceof Payload.Ask ask && ask.command() instanceof MarketCommand.Adjudge ruling
                ? ruling.verdict()
                        .filter(verdict -> verdict.outcome() == ChallengeOutcome.FALSE)
                        .map(verdict -> new Conviction(parcel.receiver(), ruling.request()))
                : Optional.empty();
    }

    private static Optional<Hash> provider(Session session, Conviction conviction) {
        return new MarketClient(session.client(), conviction.market)
                .entry(conviction.request)
                .flatMap(entry -> MarketClient.event(entry, MarketEvent.Asked.class))
                .map(asked -> asked.state().provider());
    }
}
