package computer.autonet.engine.buying;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.engine.batch.BatchPolicy;
import computer.autonet.engine.batch.ProviderQuote;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A market's providers as one buyer knows them: their offers, open pieces, speed and failures (BUY-03, BUY-04). It reads no clock. */
final class SellerBook {
    /** Covers a pause of the provider or the node, so that few rows are paid twice. */
    static final long LATE_MILLIS = 3_000;

    /** Stands for the expected time until an answer has measured the provider. */
    private static final long UNMEASURED_MILLIS = 10_000;

    private static final long SUSPECT_MILLIS = 60_000;

    /** The weight that earlier answers keep in a provider's speed. */
    private static final double MEMORY = 0.75;

    private static final class Seller {
        final List<SentPiece> open = new ArrayList<>();
        Amount room = Amount.ZERO;
        long answeredMillis;
        long suspectUntilMillis;
        double millis;
        double units;
    }

    private final BatchPolicy policy;
    private final double maxExpectedMillis;
    private final Map<Hash, Seller> sellers = new HashMap<>();
    private final Set<Hash> banned = new HashSet<>();
    private final Predicate<Hash> bannedElsewhere;
    private List<ProviderQuote> quotes = List.of();

    SellerBook(BatchPolicy policy, long answerMillis, Predicate<Hash> bannedElsewhere) {
        this.bannedElsewhere = bannedElsewhere;
        this.policy = policy;
        this.maxExpectedMillis = answerMillis / 4.0;
    }

    private Seller seller(Hash provider) {
        return sellers.computeIfAbsent(provider, key -> new Seller());
    }

    void update(List<ProviderQuote> current) {
        quotes = current.stream().filter(quote -> !quote.convicted()).toList();
        Set<Hash> listed = quotes.stream().map(ProviderQuote::provider).collect(Collectors.toSet());
        sellers.entrySet()
                .removeIf(each ->
                        !listed.contains(each.getKey()) && each.getValue().open.isEmpty());
        quotes.forEach(quote -> seller(quote.provider()).room = quote.room());
    }

    /** The providers within the price limit, best first. A suspect's price does not keep the others out. */
    List<ProviderQuote> usable(long now) {
        List<ProviderQuote> ranked = quotes.stream()
                .filter(quote -> !isBanned(quote.provider()))
                .sorted(Comparator.comparing((ProviderQuote quote) -> isSuspect(quote.provider(), now))
                        .thenComparing(ProviderQuote::price)
                        .thenComparing(quote -> openPieces(quote.provider())))
                .toList();
        return ranked.stream()
                .filter(quote -> policy.accepts(quote.price(), ranked.get(0).price()))
                .toList();
    }

    /** The lowest price of a provider that is not banned, whatever the limit. */
    Optional<Amount> lowestPrice() {
        return quotes.stream()
                .filter(quote -> !isBanned(quote.provider()))
                .map(ProviderQuote::price)
                .min(Comparator.naturalOrder());
    }

    /** Whether it has a late piece, or has just failed one. */
    boolean isSuspect(Hash provider, long now) {
        Seller seller = seller(provider);
        return now < seller.suspectUntilMillis || seller.open.stream().anyMatch(piece -> piece.late);
    }

    int openPieces(Hash provider) {
        return seller(provider).open.size();
    }

    Amount openCost(Hash provider) {
        return seller(provider).open.stream().map(SentPiece::reserved).reduce(Amount.ZERO, Amount::plus);
    }

    Amount room(Hash provider) {
        return seller(provider).room;
    }

    Stream<SentPiece> open() {
        return sellers.values().stream().flatMap(seller -> seller.open.stream());
    }

    void sent(SentPiece piece) {
        Seller seller = seller(piece.provider());
        seller.open.add(piece);
        seller.room = seller.room.minus(seller.room.min(piece.reserved()));
    }

    void ended(SentPiece piece, Amount cost) {
        Seller seller = seller(piece.provider());
        seller.open.remove(piece);
        seller.room = seller.room.plus(piece.reserved().minus(piece.reserved().min(cost)));
    }

    void answered(SentPiece piece, int units, long now) {
        Seller seller = seller(piece.provider());
        seller.answeredMillis = now;
        seller.suspectUntilMillis = 0;
        seller.millis = MEMORY * seller.millis + (now - piece.sentMillis);
        seller.units = MEMORY * seller.units + units;
    }

    /** The time counts from the provider's last answer, because one that answers other pieces is alive. */
    boolean isOverdue(SentPiece piece, long now) {
        Seller seller = seller(piece.provider());
        double expected = seller.units == 0 ? UNMEASURED_MILLIS : piece.units() * seller.millis / seller.units;
        return now - Math.max(piece.sentMillis, seller.answeredMillis)
                > LATE_MILLIS + 1.5 * Math.min(maxExpectedMillis, expected);
    }

    /** It gets nothing until the offers are read again. */
    void full(Hash provider) {
        seller(provider).room = Amount.ZERO;
    }

    void failed(Hash provider, long now) {
        seller(provider).suspectUntilMillis = now + SUSPECT_MILLIS;
    }

    void ban(Hash provider) {
        banned.add(provider);
    }

    boolean isBanned(Hash provider) {
        return banned.contains(provider) || bannedElsewhere.test(provider);
    }
}
