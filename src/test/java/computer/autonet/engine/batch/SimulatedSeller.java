package computer.autonet.engine.batch;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.codec.KnownVersions;
import computer.autonet.engine.market.StakeNeed;
import computer.autonet.gateway.AccountQuotas;
import computer.autonet.port.market.Pieces;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.account.Backing;
import computer.autonet.protocol.crypto.HybridKey;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.market.MarketCommand;
import computer.autonet.protocol.market.MarketEvent;
import computer.autonet.protocol.market.MarketOffer;
import computer.autonet.protocol.market.MarketProvider;
import computer.autonet.protocol.market.MarketRules;
import computer.autonet.protocol.market.MarketStakes;
import computer.autonet.protocol.market.MarketState;
import computer.autonet.protocol.market.MarketTerms;
import computer.autonet.protocol.market.RowRoot;
import computer.autonet.protocol.market.SoldFunction;
import computer.autonet.protocol.process.Context;
import computer.autonet.protocol.process.Decision;
import computer.autonet.protocol.process.Origin;
import computer.autonet.protocol.storage.Claim;
import computer.autonet.protocol.storage.Zones;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * One fast provider and one buyer on virtual time, with the real market rules, scheduler, stake policy and default quotas. Modelled are
 * the link, the two accounts, and the node's sweep, which deletes settled payloads once a minute. Nothing is signed or computed.
 */
final class SimulatedSeller implements RowSizes {
    private static final int INPUT_BYTES = 75;
    private static final int ANSWER_BYTES = 1_551;
    private static final long ONE_WAY_MILLIS = 200;

    /** What a worker leaves of an invitation's grant for one training project and its seat as a juror (SELL-03, SELL-06). */
    private static final Amount KEPT = Amount.ofTokens(160);

    private static final Identity BUYER = new Identity(Hash.digest("buyer"));
    private static final Identity SELLER = new Identity(Hash.digest("seller"));
    private static final ProcessId MARKET = new ProcessId(MarketRules.KIND, Hash.digest("market"));
    private static final Bytes KEY = HybridKey.ofSeed(new byte[32]).publicKey();
    private static final Bytes ENVELOPE = HybridKey.encapsulate(KEY, new byte[HybridKey.ENTROPY_SIZE])
            .orElseThrow()
            .ciphertext();

    private record Due(long millis, long order, Runnable action) {}

    /** The rows sold in each minute. */
    final List<Long> rowsPerMinute = new ArrayList<>(List.of(0L));

    long mostStoredBytes;
    int mostUnsettled;

    private final Law law = KnownVersions.latest();
    private final Genesis genesis = new Genesis("pace", law, 1, new TreeMap<>(), Tables.empty(), BUYER, List.of());
    private final MarketRules rules = new MarketRules();
    private final StakeNeed need = new StakeNeed(SELLER.address());
    private final PriorityQueue<Due> agenda =
            new PriorityQueue<>(Comparator.comparingLong(Due::millis).thenComparingLong(Due::order));
    private final NavigableMap<Long, List<Claim>> payloads = new TreeMap<>();
    private final AccountQuotas quotas;
    private final PieceScheduler scheduler;
    private final int rowsPerSecond;
    private final long tab;
    private MarketState state = rules.initial(MARKET, genesis);
    private Amount holdings;
    private Amount budget = Amount.ofTokens(100_000);
    private long now;
    private long slot;
    private long scheduled;
    private long busyUntilMicros;
    private long storedBytes;
    private long settledThrough;

    SimulatedSeller(int rowsPerSecond, int pieceRows, Amount grant) {
        this.rowsPerSecond = rowsPerSecond;
        this.holdings = grant;
        Config node = ConfigFactory.parseResources("application.conf").getConfig("autonet.blobs");
        quotas = new AccountQuotas(
                owner -> CompletableFuture.completedFuture(account(owner)),
                () -> Instant.ofEpochMilli(now),
                node.getBytes("per-atn"),
                node.getBytes("payloads-per-atn"));
        var function = SoldFunction.of(BlobId.of(new byte[1]), List.of());
        var terms = MarketTerms.ofFunction(
                function,
                new ProcessId(Kind.COURT, Hash.digest("court")),
                BUYER.address(),
                Amount.ZERO,
                180_000,
                600_000);
        apply(accountOf(BUYER), new MarketCommand.Found(BUYER, terms, Optional.empty()));
        var offer = new MarketOffer(SimulatedJob.PRICE, 16, 1, KEY);
        apply(accountOf(SELLER), new MarketCommand.Join(offer, lock(SELLER, terms.requiredStake(law))));
        tab = slot;
        apply(accountOf(BUYER), new MarketCommand.OpenTab(BUYER.address(), lock(BUYER, budget)));
        var policy = new BatchPolicy(
                budget,
                Optional.empty(),
                BatchPolicy.Market.FUNCTION,
                Optional.of(SimulatedJob.PRICE),
                OptionalLong.of(0),
                false,
                10_000,
                0);
        scheduler = new PieceScheduler(
                this,
                new PieceFormat.Sizes(4, 1, pieceRows, Pieces.MAX_ROWS, FramedPieces.MAX_EXACT_BYTES),
                policy,
                terms.answerMillis(),
                0);
        quote();
        every(10_000, this::review);
        every(60_000, this::sweep);
    }

    /** Fails if the market refuses a command, or the node an upload. */
    SimulatedSeller run(int minutes) {
        while (rowsPerMinute.size() <= minutes) {
            long deadline = rules.deadlineMillis(state).orElse(Long.MAX_VALUE);
            if (deadline <= agenda.element().millis) {
                now = Math.max(now, deadline);
                record(rules.onDeadline(state, context(new Origin.Clock())));
            } else {
                now = agenda.element().millis;
                agenda.remove().action.run();
            }
            for (var next = scheduler.next(now, Set.of()); next.isPresent(); next = scheduler.next(now, Set.of())) {
                send(next.get());
            }
        }
        rowsPerMinute.remove(minutes);
        return this;
    }

    MarketProvider provider() {
        return Tables.at(state.providers(), SELLER.address());
    }

    private void quote() {
        MarketProvider own = provider();
        // The intervals of a job.
        at(now + (own.room().isZero() ? 250 : 1_250), this::quote);
        scheduler.quote(List.of(new ProviderQuote(
                SELLER.address(),
                own.offer().price(),
                own.offer().capacity(),
                own.room(),
                own.stake().share(1, 2),
                MarketStakes.maxPieceCost(own.stake(), law),
                false)));
    }

    private void review() {
        need.raises().stream()
                .filter(amount -> holdings.covers(KEPT.plus(provider().stake()).plus(amount)))
                .findFirst()
                .ifPresent(amount -> apply(accountOf(SELLER), new MarketCommand.Raise(lock(SELLER, amount))));
    }

    private void sweep() {
        Map<Long, List<Claim>> settled = payloads.headMap(settledThrough, true);
        settled.values().stream().flatMap(List::stream).forEach(claim -> {
            quotas.deleted(claim.blob());
            storedBytes -= claim.size();
        });
        settled.clear();
        rowsPerMinute.add(0L);
    }

    private void send(PieceScheduler.Piece piece) {
        if (!provider().room().covers(piece.reserved())) {
            scheduler.refused(piece);
            return;
        }
        long request = slot;
        Claim input = upload(BUYER, (long) piece.units() * INPUT_BYTES);
        apply(
                new Origin.Signer(BUYER),
                new MarketCommand.Ask(
                        tab,
                        SELLER.address(),
                        1,
                        piece.price(),
                        piece.units(),
                        ENVELOPE,
                        Bytes.EMPTY,
                        input.blob().hash(),
                        Bytes.EMPTY,
                        Optional.of(input.blob()),
                        true));
        busyUntilMicros =
                Math.max(busyUntilMicros, 1_000 * (now + ONE_WAY_MILLIS)) + 1_000_000L * piece.units() / rowsPerSecond;
        at(busyUntilMicros / 1_000 + 2 * ONE_WAY_MILLIS, () -> {
            Claim output = upload(SELLER, (long) piece.units() * ANSWER_BYTES);
            payloads.put(request, List.of(input, output));
            var root = new RowRoot(output.blob().hash(), piece.units());
            apply(
                    new Origin.Signer(SELLER),
                    new MarketCommand.Answer(
                            request, piece.units(), Bytes.EMPTY, Optional.of(output.blob()), Optional.of(root)));
            scheduler.answered(piece, piece.units(), now);
            int minute = rowsPerMinute.size() - 1;
            rowsPerMinute.set(minute, rowsPerMinute.get(minute) + piece.units());
            mostUnsettled = Math.max(mostUnsettled, provider().open());
        });
    }

    private Claim upload(Identity owner, long bytes) {
        var claim = new Claim(
                owner,
                Optional.empty(),
                new BlobId(Hash.digest("payload " + slot)),
                bytes,
                Optional.empty(),
                0,
                Optional.empty(),
                now,
                Bytes.EMPTY,
                List.of(),
                Zones.ANY,
                true);
        quotas.takeTemporary(claim).toCompletableFuture().join();
        storedBytes += bytes;
        mostStoredBytes = Math.max(mostStoredBytes, storedBytes);
        return claim;
    }

    private void apply(Origin origin, MarketCommand command) {
        Decision<MarketEvent> decision = rules.decide(state, command, context(origin));
        if (!(decision instanceof Decision.Accepted<MarketEvent> accepted)) {
            throw new AssertionError(decision + " after " + now + " ms");
        }
        record(accepted);
    }

    private void record(Decision.Accepted<MarketEvent> entry) {
        slot++;
        for (MarketEvent event : entry.events()) {
            state = rules.evolve(state, event);
            need.observe(event);
            if (event instanceof MarketEvent.Settled settled) {
                settledThrough = settled.through();
            }
        }
        entry.outbox().stream()
                .flatMap(sent -> sent.payload().command() instanceof AccountCommand.Pay pay
                        ? pay.payments().stream()
                        : Stream.empty())
                .forEach(payment -> {
                    budget = budget.minus(payment.amount());
                    holdings = payment.owner().equals(SELLER.address()) ? holdings.plus(payment.amount()) : holdings;
                });
    }

    private AccountState account(Hash owner) {
        Amount total = owner.equals(SELLER.address()) ? holdings : budget;
        return new AccountState(
                Optional.of(owner),
                total,
                Tables.empty(),
                0,
                Tables.empty(),
                1,
                Tables.empty(),
                Tables.empty(),
                List.of());
    }

    private Optional<Backing> lock(Identity owner, Amount amount) {
        return Optional.of(
                new Backing(owner.address(), slot, "inference", Asset.ATN, amount, Long.MAX_VALUE, Tables.empty()));
    }

    private Origin accountOf(Identity owner) {
        return new Origin.Process(ProcessId.owned(Kind.ACCOUNT, genesis.networkId(), owner.address()), slot, 0, now);
    }

    private Context context(Origin origin) {
        return new Context(MARKET, origin, slot, now, genesis, law, Set.of());
    }

    private void at(long millis, Runnable action) {
        agenda.add(new Due(millis, scheduled++, action));
    }

    private void every(long millis, Runnable action) {
        at(now + millis, () -> {
            action.run();
            every(millis, action);
        });
    }

    @Override
    public long count() {
        return 9_000_000_000L;
    }

    @Override
    public long units(RowRange range) {
        return range.size();
    }

    @Override
    public long bytes(RowRange range) {
        return range.size() * ANSWER_BYTES;
    }
}
