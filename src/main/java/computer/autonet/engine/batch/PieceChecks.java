package computer.autonet.engine.batch;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The unfinished checks of a job, and the providers that must wait for them (BATCH-05). A piece is <em>cleared</em> once the rows
 * that were drawn from it, and from its provider's earlier answers, have their verdicts. It reads no clock.
 */
final class PieceChecks {
    private record Answer(long request, Amount cost) {}

    private static final class Account {
        final Deque<Answer> uncleared = new ArrayDeque<>();

        /** The cost of those answers and of the open pieces. */
        Amount exposed = Amount.ZERO;

        Amount maxPiece = Amount.ZERO;
    }

    private final long windowMillis;
    private final double share;
    private final Map<Hash, Account> accounts = new HashMap<>();
    private final Map<Long, Integer> pending = new HashMap<>();
    private final Set<Long> cleared = new HashSet<>();
    private long openUnits;
    private long pendingUnits;
    private long computedUnits;
    private long busyMillis;
    private long lastMillis = Long.MIN_VALUE;

    /** {@code share} is the part of each piece that will be drawn, from 0 to 1. */
    PieceChecks(long windowMillis, double share) {
        this.share = share;
        this.windowMillis = windowMillis;
    }

    private Account account(Hash provider) {
        return accounts.computeIfAbsent(provider, key -> new Account());
    }

    void quote(List<ProviderQuote> quotes) {
        quotes.forEach(quote -> account(quote.provider()).maxPiece = quote.maxPiece());
    }

    /** MARKET-22: the probability of a check at which it does not pay to falsify what costs this much; 0 if no stake is known to deter. */
    double deterrent(Hash provider, Amount cost) {
        Amount maxPiece = account(provider).maxPiece;
        return maxPiece.isZero()
                ? 0
                : cost.units().doubleValue() / maxPiece.units().doubleValue();
    }

    void open(PieceScheduler.Piece piece) {
        Account account = account(piece.provider());
        account.exposed = account.exposed.plus(piece.reserved());
        openUnits += piece.units();
    }

    /** The piece has an outcome. */
    void close(PieceScheduler.Piece piece) {
        Account account = account(piece.provider());
        account.exposed = account.exposed.minus(piece.reserved());
        openUnits -= piece.units();
    }

    /** Call it after {@link #begin} for the rows that are drawn at once. */
    void answered(Hash provider, long request, Amount cost) {
        Account account = account(provider);
        account.uncleared.add(new Answer(request, cost));
        account.exposed = account.exposed.plus(cost);
        clear(account);
    }

    void begin(long request, long units) {
        pending.merge(request, 1, Integer::sum);
        pendingUnits += units;
    }

    void end(Hash provider, long request, long units) {
        pending.computeIfPresent(request, (key, count) -> count == 1 ? null : count - 1);
        pendingUnits -= units;
        clear(account(provider));
    }

    private void clear(Account account) {
        while (!account.uncleared.isEmpty() && !pending.containsKey(account.uncleared.getFirst().request)) {
            Answer answer = account.uncleared.removeFirst();
            account.exposed = account.exposed.minus(answer.cost);
            cleared.add(answer.request);
        }
    }

    boolean isCleared(long request) {
        return cleared.contains(request);
    }

    /** Measures this machine. The first result is left out, because it waited for the function to load. */
    void computed(long units, long begunMillis, long now) {
        if (lastMillis != Long.MIN_VALUE) {
            computedUnits += units;
            busyMillis += now - Math.max(begunMillis, lastMillis);
        }
        lastMillis = now;
    }

    /** The time that the checks have taken. */
    long busyMillis() {
        return busyMillis;
    }

    /** The units that this machine checks in a second; 0 until it is measured. */
    double unitsPerSecond() {
        return 1e3 * computedUnits / Math.max(1, busyMillis);
    }

    /** The providers whose open and uncleared pieces cost as much as MARKET-22 allows. */
    Set<Hash> held() {
        return accounts.entrySet().stream()
                .filter(entry -> deterrent(entry.getKey(), entry.getValue().exposed) >= 1)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /** Whether one more check could end too late for a challenge. Until it is measured, this machine counts as a provider. */
    boolean areBehind(OptionalDouble providerRate) {
        double rate = busyMillis > 0 ? (double) computedUnits / busyMillis : providerRate.orElse(Double.MAX_VALUE);
        return (pendingUnits + openUnits * share) / rate > windowMillis / 2.0;
    }
}
