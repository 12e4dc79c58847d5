package computer.autonet.engine.batch;

import computer.autonet.client.RefusedException;
import computer.autonet.protocol.law.Unit;
import computer.autonet.protocol.market.MarketTerms;
import computer.autonet.support.Activity;
import computer.autonet.support.ProgressScope;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.function.Consumer;

/** Reports a running job's progress, cost and time left, and says once what slows it down. */
final class BatchStatus implements AutoCloseable {
    private static final long INTERVAL_MILLIS = 1_000;

    private final PieceBuyer.Job job;
    private final MarketTerms terms;
    private final PieceScheduler scheduler;
    private final Consumer<Activity> listener = ProgressScope.listener();
    private final Set<String> said = new HashSet<>();
    private long shownMillis;

    BatchStatus(PieceBuyer.Job job, MarketTerms terms, PieceScheduler scheduler) {
        this.job = job;
        this.terms = terms;
        this.scheduler = scheduler;
        shownMillis = job.clock().getAsLong();
    }

    void show(List<ProviderQuote> quotes, long now) {
        if (now - shownMillis < INTERVAL_MILLIS) {
            return;
        }
        shownMillis = now;
        List<ProviderQuote> usable = scheduler.usable(now);
        if (job.policy().canWiden()
                && !usable.isEmpty()
                && !job.policy()
                        .accepts(
                                quotes.get(quotes.size() - 1).price(),
                                usable.get(0).price())) {
            sayOnce("note: providers that ask twice the lowest price or more get no rows; --max-price includes them");
        }
        if (job.policy().challenges() && usable.stream().anyMatch(this::isUndeterred)) {
            sayOnce(
                    "warning: a provider's stake is small for its price, so lying may pay for it; raise --check, or choose others with --provider");
        }
        long done = scheduler.doneRows();
        long count = job.rows().count();
        Optional<Duration> left = scheduler.forecastMillis(now).stream()
                .mapToObj(millis -> Duration.ofMillis((long) millis))
                .findFirst();
        String text = String.format(
                Locale.ROOT,
                "%s: %,d of %,d rows, %s ATN, %d provider%s",
                done == count ? "checking" : "buying",
                done,
                count,
                job.journal().cost().brief(),
                usable.size(),
                usable.size() == 1 ? "" : "s");
        listener.accept(new Activity(
                text + left.map(Activity::clause).orElse(""), OptionalDouble.of((double) done / count), left));
    }

    void showConvicted(List<ProviderQuote> quotes) {
        for (ProviderQuote quote : quotes) {
            if (quote.convicted() && !job.journal().banned().contains(quote.provider())) {
                sayOnce("note: a court has convicted provider "
                        + quote.provider().brief() + " of a false answer, so it gets no rows");
            }
        }
    }

    private boolean isUndeterred(ProviderQuote quote) {
        return scheduler.openPieces().stream()
                .anyMatch(piece -> piece.provider().equals(quote.provider())
                        && !quote.maxPiece().covers(piece.reserved()));
    }

    void waitForLowerPrice(RefusedException refusal) {
        sayOnce("waiting for cheaper providers: " + refusal.detail() + "; " + refusal.remedy());
    }

    void waitForDisk(RefusedException refusal) {
        if (said.add(refusal.code())) {
            job.progress()
                    .accept("waiting for disk space, for up to " + Unit.TIME.write(terms.lockMillis()) + ": "
                            + refusal.detail()
                            + "; the node deletes the answers that this job has stored once they are settled");
        }
    }

    void waitFor(boolean room, int busySellers) {
        if (busySellers > 0) {
            sayOnce("no seller has taken this job yet, and " + BusySellers.describe(busySellers)
                    + "; a worker with --auto makes room within about five minutes");
        }
        sayOnce(
                room
                        ? "waiting for a provider with room; an answer holds part of its stake for at least "
                                + Unit.TIME.write(terms.answerMillis() + terms.windowMillis())
                        : "waiting for providers");
    }

    private void sayOnce(String line) {
        if (said.add(line)) {
            job.progress().accept(line);
        }
    }

    @Override
    public void close() {
        listener.accept(Activity.NONE);
    }
}
