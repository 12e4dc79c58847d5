package computer.autonet.engine.market;

import computer.autonet.base.Bytes;
import computer.autonet.base.Causes;
import computer.autonet.base.ProcessId;
import computer.autonet.client.Freshness;
import computer.autonet.client.RefusedException;
import computer.autonet.client.Timer;
import computer.autonet.client.market.JuryDisclosure;
import computer.autonet.client.market.JuryDisclosure.Progress;
import computer.autonet.client.market.LoggedAnswer;
import computer.autonet.client.market.LoggedRequest;
import computer.autonet.client.market.MarketClient;
import computer.autonet.engine.challenge.ChallengeFiler;
import computer.autonet.protocol.court.CourtState;
import computer.autonet.protocol.court.Docket;
import computer.autonet.protocol.crypto.Salt;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.market.MarketCommand.ChallengeAnswer;
import computer.autonet.protocol.market.RequestSecret;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.RulesFeature;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Files a buyer's challenges at one market, and gives each panel its evidence in the background until it is closed (MARKET-37).
 * Thread-safe; methods block.
 */
public final class AnswerChallenges implements AutoCloseable {
    private static final long POLL_MILLIS = 1_000;

    /** Once a panel has its evidence, only an appeal can need another disclosure. */
    private static final long IDLE_POLL_MILLIS = 5_000;

    /** A draw takes seconds, unless workers must first supply the validators of its beacon. */
    private static final long MAX_WAIT_MILLIS = 180_000;

    /** For a juror that registers its encryption key only when it is drawn. */
    private static final long LATE_KEY_MILLIS = 15_000;

    private final MarketClient market;
    private final SigningKey key;
    private final Consumer<String> log;
    private final Timer timer;
    private final Map<ProcessId, Follower> trials = new ConcurrentHashMap<>();
    private volatile boolean closed;

    public AnswerChallenges(MarketClient market, SigningKey key, Consumer<String> log) {
        this.market = market;
        this.key = key;
        this.log = log;
        this.timer = market.client().timer();
    }

    /**
     * Files a challenge in private. Before rules version 7 it publishes the request instead.
     *
     * @param opening with the request's salt, as {@code MarketBuyer.challenge} gives it
     * @param row the false row, counted from 0. The whole answer is challenged without one, or if the answer's root does not prove it
     * @throws RefusedException with the refusal of the court or the market, or INVALID_ARGUMENT if the answer has no such row
     */
    public ChallengeFiler.Filed file(ChallengeAnswer opening, OptionalInt row) {
        // The logged request decides first, so that a gateway that shows an older law cannot have it published.
        boolean confidential = !opening.salt().isEmpty()
                && (LoggedRequest.read(market, opening.request()).state().commitsRows()
                        || RulesFeature.ROW_COMMITMENTS.isEnacted(
                                market.await(market.client().law())));
        ChallengeAnswer challenge = confidential
                ? new ChallengeAnswer(
                        opening.request(), opening.answerSlot(), Bytes.EMPTY, provable(opening, row), Optional.empty())
                : opening;
        ChallengeFiler.Filed filed =
                new ChallengeFiler(market.client(), key).file(market.terms().court(), market.id(), challenge);
        if (confidential) {
            follow(filed.trial());
        } else if (!opening.salt().isEmpty()) {
            log.accept("the challenge has made request " + opening.request()
                    + " and its answer public, because private ones need rules version 7");
        }
        return filed;
    }

    private int provable(ChallengeAnswer opening, OptionalInt row) {
        if (row.isEmpty()) {
            return ChallengeAnswer.WHOLE;
        }
        LoggedAnswer answer = LoggedAnswer.read(market, opening);
        var secret = new RequestSecret(Salt.of(opening.salt().toArray()));
        if (answer.evidence(secret, row.getAsInt()).isPresent()) {
            return row.getAsInt() + 1;
        }
        if (answer.evidence(secret, 0).isPresent()) {
            throw new RefusedException(
                    Code.INVALID_ARGUMENT.name(),
                    "request " + opening.request() + " has no row " + row.getAsInt(),
                    "name a row from 0 to " + (answer.rows().orElseThrow().count() - 1));
        }
        return ChallengeAnswer.WHOLE;
    }

    /** Follows this key's private challenge of a request, if its trial is open, and returns that trial. */
    public Optional<ProcessId> resume(long request) {
        Optional<ProcessId> open = market
                .await(market.client().at(Freshness.NEXT).state(market.terms().court(), CourtState.Founded.class))
                .stream()
                .flatMap(court -> court.trials().values().stream())
                .filter(docket -> docket.parties().indexOf(key.identity().address()) == 0
                        && JuryDisclosure.challengeOf(docket, market.id())
                                .filter(challenge -> challenge.request() == request)
                                .isPresent())
                .map(Docket::trial)
                .findFirst();
        open.ifPresent(this::follow);
        return open;
    }

    private void follow(ProcessId trial) {
        var follower = new Follower(trial);
        if (trials.putIfAbsent(trial, follower) == null) {
            follower.after(0);
        }
    }

    private final class Follower {
        private final ProcessId trial;
        private final JuryDisclosure disclosure;
        private volatile Progress progress = Progress.WAITING;
        private volatile long sinceMillis;
        private volatile String failure = "";

        Follower(ProcessId trial) {
            this.trial = trial;
            this.disclosure = new JuryDisclosure(market, key, trial);
        }

        void after(long millis) {
            timer.after(millis).execute(() -> timer.blocking().execute(this::step));
        }

        private void step() {
            if (closed) {
                return;
            }
            try {
                Progress next = disclosure.step();
                if (next != progress) {
                    sinceMillis = timer.millis();
                    progress = next;
                    if (next == Progress.NO_PANEL) {
                        log.accept("the court has too few jurors for " + trial.brief() + ", so it will have no ruling");
                    } else if (next == Progress.MISSED) {
                        log.accept("the time to show the jurors of " + trial.brief() + " the evidence has passed"
                                + failure + "; if it ends without a ruling, challenge the answer again");
                    }
                }
                failure = "";
            } catch (RuntimeException e) {
                failure = " (" + Causes.of(e).getMessage() + ")";
            }
            if (progress == Progress.OVER) {
                trials.remove(trial);
            } else {
                after(isDue() ? POLL_MILLIS : IDLE_POLL_MILLIS);
            }
        }

        boolean isDue() {
            return progress == Progress.WAITING
                    || (progress == Progress.SHOWN_TO_MOST && timer.millis() < sinceMillis + LATE_KEY_MILLIS);
        }
    }

    /** Waits up to three minutes until every panel is drawn and has its evidence, and says what is left to do otherwise. */
    @Override
    public void close() {
        long end = timer.millis() + MAX_WAIT_MILLIS;
        trials.values().stream()
                .filter(Follower::isDue)
                .forEach(due -> log.accept("waiting to show the jurors of " + due.trial.brief() + " the evidence"));
        while (!closed
                && !Thread.currentThread().isInterrupted()
                && timer.millis() < end
                && trials.values().stream().anyMatch(Follower::isDue)) {
            market.await(CompletableFuture.runAsync(() -> {}, timer.after(POLL_MILLIS / 5)));
        }
        closed = true;
        trials.values().stream()
                .filter(follower -> follower.progress == Progress.WAITING)
                .forEach(due -> log.accept("the jurors of " + due.trial.brief() + " lack the evidence" + due.failure
                        + "; once jury show lists them, run jury disclose " + due.trial.brief()));
        trials.clear();
    }
}
