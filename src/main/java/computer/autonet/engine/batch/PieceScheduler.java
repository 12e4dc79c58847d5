package computer.autonet.engine.batch;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.protocol.market.MarketOffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;

/** Decides which provider gets which rows (BATCH-01, BATCH-02, BATCH-03, BATCH-04). It reads no clock, and sends nothing. */
final class PieceScheduler {
    /** Each open piece holds a thread and its payloads. */
    private static final int MAX_OPEN = 256;

    /** Bounds the buyer's memory. At 50,000 vectors of 384 numbers a second, it lets a piece travel for 1.7 s. */
    private static final long MAX_OPEN_BYTES = 128 << 20;

    /** How long unusually dear providers wait for rivals, in piece times. Else the first to join could take the budget. */
    private static final int ARRIVAL = 3;

    /** A request without an outcome. The price is zero if an earlier run pays for it. */
    record Piece(long id, Hash provider, RowRange rows, int units, Amount price, long askedMillis, long lateMillis) {
        Amount reserved() {
            return price.share(units, 1);
        }
    }

    /** Why nothing can be bought, although no piece is open. */
    enum Obstacle {
        NO_PROVIDER,
        PRICE,
        BUDGET,
        SMALL_STAKES,
        /** Ends by itself, when answers are settled or a provider has rested. */
        BUSY
    }

    private final RowSizes rows;
    private final PieceFormat.Sizes sizes;
    private final BatchPolicy policy;
    private final long longestMillis;
    private final long pieceMillis;
    private final long arrivalMillis;
    private final double unitsPerRow;
    private final RowRanges unassigned = new RowRanges();
    private final Map<Hash, List<Piece>> open = new LinkedHashMap<>();
    private final Set<Piece> repeated = new HashSet<>();
    private final Map<Hash, ProviderPace> paces = new HashMap<>();
    private final Map<Hash, Amount> rooms = new HashMap<>();
    private final Set<Hash> banned = new HashSet<>();
    private final FullProviders full = new FullProviders();
    private RowRanges done = new RowRanges();
    private List<ProviderQuote> quotes = List.of();
    private Amount available;
    private long rowLimit;
    private long firstMillis = Long.MAX_VALUE;
    private long nextId;
    private long openBytes;
    private long reservedUnits;
    private long chargedUnits;

    /** {@code answerMillis} is the market's deadline for a request. */
    PieceScheduler(RowSizes rows, PieceFormat.Sizes sizes, BatchPolicy policy, long answerMillis, long now) {
        this.rows = rows;
        this.sizes = sizes;
        this.policy = policy;
        longestMillis = answerMillis / 4;
        pieceMillis = Math.min(policy.pieceMillis(), longestMillis);
        unitsPerRow = (double) rows.units(rows.all()) / rows.count();
        arrivalMillis = now + ARRIVAL * policy.pieceMillis();
        available = policy.budget();
        limitTo(rows.count());
    }

    /** Sends only this many of the first rows. */
    void limitTo(long count) {
        rowLimit = count;
        release(rows.all());
    }

    /** Replaces the offers, which come cheapest first. */
    void quote(List<ProviderQuote> current) {
        quotes = current;
        long nextUnits =
                unassigned.size() == 0 ? 0 : rows.units(unassigned.first().first(1));
        full.update(current, nextUnits, provider -> openAt(provider).isEmpty());
        rooms.clear();
        current.forEach(quote -> rooms.put(quote.provider(), quote.room()));
    }

    /** Excludes providers, and buys every row outside {@code kept}. */
    void restart(Set<Hash> excluded, List<RowRange> kept) {
        banned.addAll(excluded);
        done = new RowRanges();
        kept.forEach(done::add);
        release(rows.all());
    }

    /** Waits for a request of an earlier run, instead of buying its rows again. */
    Piece adopt(Hash provider, RowRange range, long now) {
        return start(provider, range, Amount.ZERO, now, now + longestMillis);
    }

    /** The next piece to send, to a provider that is not {@code held}. */
    Optional<Piece> next(long now, Set<Hash> held) {
        if (unassigned.size() == 0 && policy.paysForSpeed()) {
            for (Piece piece : openPieces()) {
                if (now > piece.lateMillis && repeated.add(piece)) {
                    release(piece.rows);
                }
            }
        }
        if (unassigned.size() == 0
                || openBytes >= MAX_OPEN_BYTES
                || openPieces().size() >= MAX_OPEN) {
            return Optional.empty();
        }
        List<ProviderQuote> usable = usable(now);
        boolean anyPrice = policy.anyPrice() || now - pieceMillis >= firstMillis;
        firstMillis = usable.isEmpty() ? firstMillis : Math.min(firstMillis, now);
        double left = millisLeft(now).orElse(Double.MAX_VALUE);
        for (ProviderQuote quote : usable.stream()
                .sorted(Comparator.comparingInt(each -> openAt(each.provider()).size()))
                .toList()) {
            Hash provider = quote.provider();
            if (held.contains(provider)
                    || !(anyPrice || quote.price().equals(usable.get(0).price()))
                    || !needsWork(quote, now, left)) {
                continue;
            }
            double backlog = backlogMillis(provider, now);
            RowRange wanted = shared(wanted(pace(provider), left - backlog), usable.size());
            Optional<RowRange> range = affordable(quote, deterred(quote, wanted), usable);
            if (range.isPresent()) {
                double expected = pace(provider).isMeasured()
                        ? backlog + rows.units(range.get()) / pace(provider).rate()
                        : Math.min(policy.startMillis(), longestMillis);
                return Optional.of(start(
                        provider, range.get(), quote.price(), now, now + (long) (1.5 * expected) + pieceMillis / 2));
            }
        }
        return Optional.empty();
    }

    /**
     * A second piece travels while the first is computed. It leaves early, because a speed that includes a wait for the link is too
     * low, and would cause the next wait. A model that batches would compute both at once, and so gets it later.
     * A fast provider's pieces end sooner than they travel, so it gets as many as fill a quarter of a piece time.
     */
    private boolean needsWork(ProviderQuote quote, long now, double leftMillis) {
        int pieces = openAt(quote.provider()).size();
        if (!isWorking(quote.provider(), now) || pieces >= quote.capacity()) {
            return false;
        }
        double leadMillis = pieces > 1
                ? Math.min(pieceMillis / 4.0, leftMillis / 2)
                : sizes.batchRows() > 1 ? Math.min(pieceMillis / 2.0, leftMillis) : leftMillis;
        return pieces == 0
                || (pace(quote.provider()).isMeasured()
                        && (pieces < sizes.batchRows() / sizes.maxRows()
                                || backlogMillis(quote.provider(), now) < leadMillis));
    }

    /** Takes half of the provider's share of the remaining time, so that all end together. */
    private RowRange wanted(ProviderPace pace, double shareMillis) {
        RowRange free = unassigned.first().first(pace.rowLimit());
        if (!pace.isMeasured()) {
            return rows.fit(free.first(sizes.firstRows()), Long.MAX_VALUE, sizes);
        }
        double millis = Math.min((double) pieceMillis, Math.max(pieceMillis / 10.0, shareMillis / 2));
        RowRange timed = rows.fit(free, (long) (millis * pace.rate()), sizes);
        if (timed.size() >= sizes.batchRows()) {
            return timed.equals(free) ? timed : timed.first(timed.size() / sizes.batchRows() * sizes.batchRows());
        }
        // A partial batch is slower per row, so a full one may take longer than a piece should.
        double allowed = Math.min((double) longestMillis, Math.max(millis, shareMillis));
        return rows.fit(free.first(sizes.batchRows()), (long) (allowed * pace.rate() + unitsPerRow / 2), sizes);
    }

    /** Shortens a piece so that the open bytes suffice for two pieces at each provider. */
    private RowRange shared(RowRange range, int providers) {
        long bytes = MAX_OPEN_BYTES / (2L * providers);
        return bytes >= sizes.maxBytes() ? range : rows.fit(range, Long.MAX_VALUE, sizes.withMaxBytes((int) bytes));
    }

    /** Shortens a piece, but not below one batch, until the stake deters from falsifying it. */
    private RowRange deterred(ProviderQuote quote, RowRange range) {
        RowRange safe = rows.fit(range, MarketOffer.unitsFor(quote.maxPiece(), quote.price()), sizes);
        return safe.equals(range)
                ? range
                : range.first(Math.max(1, safe.size() / sizes.batchRows()) * sizes.batchRows());
    }

    /** The start of a range that the budget and the provider's stake cover. */
    private Optional<RowRange> affordable(ProviderQuote quote, RowRange range, List<ProviderQuote> usable) {
        Amount price = quote.price();
        Amount lowest = usable.get(0).price();
        long units = MarketOffer.unitsFor(available.min(rooms.getOrDefault(quote.provider(), Amount.ZERO)), price);
        long rest = Math.round(unassigned.size() * unitsPerRow);
        if (!price.equals(lowest)) {
            Amount needed = lowest.share(rest, 1).share(chargedUnits + 1, reservedUnits + 1);
            units = Math.min(units, MarketOffer.unitsFor(available.minus(available.min(needed)), price.minus(lowest)));
        }
        if (units < rows.units(openAt(quote.provider()).isEmpty() ? range.first(1) : range)) {
            return Optional.empty();
        }
        if (!available.covers(lowest.share(rest, 1))) {
            // A piece may reserve far more than it costs, and must leave budget for the other providers.
            Amount unspent = openPieces().stream().map(Piece::reserved).reduce(available, Amount::plus);
            units = Math.min(units, MarketOffer.unitsFor(unspent.share(1, usable.size()), price));
        }
        return Optional.of(rows.fit(range, units, sizes));
    }

    private Piece start(Hash provider, RowRange range, Amount price, long now, long lateMillis) {
        var piece = new Piece(nextId++, provider, range, Math.toIntExact(rows.units(range)), price, now, lateMillis);
        openAt(provider).add(piece);
        openBytes += rows.bytes(range);
        if (!banned.contains(provider)) {
            unassigned.remove(range);
        }
        available = available.minus(piece.reserved());
        rooms.computeIfPresent(provider, (key, room) -> room.minus(piece.reserved()));
        return piece;
    }

    void answered(Piece piece, int units, long now) {
        if (!piece.price.isZero()) {
            pace(piece.provider).answered(piece.units, piece.askedMillis, now);
        }
        reservedUnits += piece.units;
        chargedUnits += units;
        finish(piece, units);
    }

    /** The piece is one invalid row, which explains why larger pieces were declined. */
    void invalid(Piece piece) {
        paces.values().forEach(pace -> pace.limitRows(Long.MAX_VALUE));
        finish(piece, 0);
    }

    /** The market had no room for the piece. Its provider waits for the next quote. */
    void refused(Piece piece) {
        end(piece, 0);
        rooms.remove(piece.provider);
    }

    /** The piece was declined or missed. With {@code divisible}, a part of it may succeed. */
    void failed(Piece piece, boolean divisible, long now) {
        if (divisible && piece.rows.size() > 1) {
            pace(piece.provider).limitRows(piece.rows.size() / 2);
        } else {
            pace(piece.provider).failed(now, pieceMillis);
        }
        end(piece, 0);
    }

    private void finish(Piece piece, int units) {
        if (!banned.contains(piece.provider)) {
            done.add(piece.rows);
        }
        end(piece, units);
    }

    private void end(Piece piece, int units) {
        openAt(piece.provider).remove(piece);
        openBytes -= rows.bytes(piece.rows);
        repeated.remove(piece);
        Amount unspent = piece.price.share(piece.units - units, 1);
        available = available.plus(unspent);
        rooms.computeIfPresent(piece.provider, (key, room) -> room.plus(unspent));
        release(piece.rows);
    }

    /** Marks the rows of a range as unassigned, unless they are answered, awaited or beyond the limit. */
    private void release(RowRange range) {
        unassigned.add(range);
        if (rowLimit < rows.count()) {
            unassigned.remove(new RowRange(rowLimit, rows.count()));
        }
        done.overlapping(range).forEach(unassigned::remove);
        openPieces().stream()
                .filter(piece -> !repeated.contains(piece) && !banned.contains(piece.provider))
                .forEach(piece -> unassigned.remove(piece.rows));
    }

    long doneRows() {
        return done.size();
    }

    List<Piece> openPieces() {
        return open.values().stream().flatMap(List::stream).toList();
    }

    /** The mean speed of the measured providers, in units per millisecond. */
    OptionalDouble meanRate() {
        return paces.values().stream()
                .filter(ProviderPace::isMeasured)
                .mapToDouble(ProviderPace::rate)
                .average();
    }

    /** The time left to show to a person. Empty until half of the providers that answer have shown their real speed. */
    OptionalDouble forecastMillis(long now) {
        long measured = paces.values().stream().filter(ProviderPace::isMeasured).count();
        long steady = paces.values().stream().filter(ProviderPace::isSteady).count();
        return 2 * steady < measured || openPieces().isEmpty() ? OptionalDouble.empty() : millisLeft(now);
    }

    /** Empty until a speed is known. */
    private OptionalDouble millisLeft(long now) {
        double mean = meanRate().orElse(0);
        double rate = 0;
        double units = unassigned.size() * unitsPerRow;
        for (ProviderQuote quote : usable(now)) {
            if (isWorking(quote.provider(), now)) {
                double own = pace(quote.provider()).isMeasured()
                        ? pace(quote.provider()).rate()
                        : mean;
                rate += own;
                units += backlogMillis(quote.provider(), now) * own;
            }
        }
        return rate == 0 ? OptionalDouble.empty() : OptionalDouble.of(units / rate);
    }

    /** Call it only if rows are missing and no piece is open. */
    Obstacle obstacle(long now) {
        List<ProviderQuote> usable = usable(now);
        if (usable.isEmpty()) {
            return reliable(now).isEmpty() ? Obstacle.NO_PROVIDER : Obstacle.PRICE;
        }
        long units = rows.units(unassigned.first().first(1));
        if (!available.covers(usable.get(0).price().share(units, 1))) {
            return Obstacle.BUDGET;
        }
        return usable.stream()
                        .anyMatch(quote -> quote.maxRoom().covers(quote.price().share(units, 1)))
                ? Obstacle.BUSY
                : Obstacle.SMALL_STAKES;
    }

    /** The providers within the price limit. */
    List<ProviderQuote> usable(long now) {
        return withinLimit(reliable(now));
    }

    /** The lowest price of a provider that could get rows, whatever the limit. */
    Optional<Amount> lowestPrice(long now) {
        return reliable(now).stream().map(ProviderQuote::price).findFirst();
    }

    private List<ProviderQuote> withinLimit(List<ProviderQuote> some) {
        return some.stream()
                .filter(quote -> policy.accepts(
                        quote.price(), policy.paysForSpeed() ? some.get(0).price() : full.availablePrice(some)))
                .toList();
    }

    private List<ProviderQuote> reliable(long now) {
        return quotes.stream()
                .filter(quote -> !quote.convicted()
                        && !banned.contains(quote.provider())
                        && !pace(quote.provider()).isSuspended(now))
                .filter(quote -> now >= arrivalMillis
                        || policy.usualPrice()
                                .map(usual -> policy.accepts(quote.price(), usual))
                                .orElse(true))
                .toList();
    }

    private boolean isWorking(Hash provider, long now) {
        return !pace(provider).isResting(now) && openAt(provider).stream().allMatch(piece -> now <= piece.lateMillis);
    }

    private double backlogMillis(Hash provider, long now) {
        List<Piece> pieces = openAt(provider);
        ProviderPace pace = pace(provider);
        if (pieces.isEmpty() || !pace.isMeasured()) {
            return 0;
        }
        return Math.max(
                0,
                pieces.stream().mapToLong(Piece::units).sum() / pace.rate()
                        - (now - pace.begun(pieces.get(0).askedMillis)));
    }

    private List<Piece> openAt(Hash provider) {
        return open.computeIfAbsent(provider, key -> new ArrayList<>());
    }

    private ProviderPace pace(Hash provider) {
        return paces.computeIfAbsent(provider, key -> new ProviderPace());
    }
}
