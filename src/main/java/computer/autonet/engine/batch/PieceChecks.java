package computer.autonet.engine.batch;

import computer.autonet.base.Hash;
import computer.autonet.protocol.law.Law;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.stream.Collectors;

/** The unfinished checks of a job, and the providers that must wait for them (BATCH-05). It reads no clock. */
final class PieceChecks {
    /** The most pieces that a provider gets between a sampled piece and its verdict. */
    static final int MAX_LAG = 10;

    /** {@code sequence} counts the provider's pieces up to this one. */
    record Check(Hash provider, long units, long sequence) {}

    private final long windowMillis;
    private final long share;
    private final List<Check> pending = new ArrayList<>();

    /** The units of the pieces that have no outcome yet. */
    private final Map<Check, Long> unanswered = new HashMap<>();

    private final Map<Hash, Long> sent = new HashMap<>();
    private long computedUnits;
    private long busyMillis;
    private long lastMillis = Long.MIN_VALUE;

    /** {@code share} is in millionths. */
    PieceChecks(long windowMillis, long share) {
        this.share = share;
        this.windowMillis = windowMillis;
    }

    /** Until it is ended, a piece holds its provider as a check would. Otherwise a hold would reveal the sample before the answer. */
    Check open(Hash provider, long units) {
        sent.merge(provider, 1L, Long::sum);
        Check open = begin(provider, 0);
        unanswered.put(open, units);
        return open;
    }

    Check begin(Hash provider, long units) {
        var check = new Check(provider, units, sent.getOrDefault(provider, 0L));
        pending.add(check);
        return check;
    }

    /** Measures this machine. The first result is left out, because it waited for the function to load. */
    void computed(long units, long begunMillis, long now) {
        if (lastMillis != Long.MIN_VALUE) {
            computedUnits += units;
            busyMillis += now - Math.max(begunMillis, lastMillis);
        }
        lastMillis = now;
    }

    void end(Check check) {
        pending.remove(check);
        unanswered.remove(check);
    }

    Set<Hash> held() {
        return pending.stream()
                .filter(check -> lag(check) >= MAX_LAG)
                .map(Check::provider)
                .collect(Collectors.toSet());
    }

    private long lag(Check check) {
        return sent.getOrDefault(check.provider, 0L) - check.sequence;
    }

    /** Whether one more check could end too late for a challenge. Until it is measured, this machine counts as a provider. */
    boolean areBehind(OptionalDouble providerRate) {
        return backlogMillis(providerRate) > windowMillis / 2.0;
    }

    /** Whether the checks are halfway to holding a provider, or to being behind. */
    boolean mayPause(OptionalDouble providerRate) {
        return backlogMillis(providerRate) > windowMillis / 4.0
                || pending.stream().anyMatch(check -> lag(check) >= MAX_LAG / 2);
    }

    /** An unanswered piece counts with its probability. Otherwise a pause would follow exactly the sampled requests. */
    private double backlogMillis(OptionalDouble providerRate) {
        long due = pending.stream()
                .filter(check -> !unanswered.containsKey(new Check(check.provider, 0, check.sequence)))
                .mapToLong(Check::units)
                .sum();
        double expected =
                unanswered.values().stream().mapToDouble(Long::doubleValue).sum() * share / Law.WHOLE;
        double rate = busyMillis > 0 ? (double) computedUnits / busyMillis : providerRate.orElse(Double.MAX_VALUE);
        return (due + expected) / rate;
    }
}
