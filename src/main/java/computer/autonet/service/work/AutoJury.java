package computer.autonet.service.work;

import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.LruMap;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.RefusedException;
import computer.autonet.client.Risk;
import computer.autonet.client.court.TrialProofs;
import computer.autonet.engine.challenge.ChallengeExaminer;
import computer.autonet.engine.challenge.ComputingJuror;
import computer.autonet.engine.challenge.Examination;
import computer.autonet.protocol.challenge.Challenge;
import computer.autonet.protocol.challenge.ChallengeOutcome;
import computer.autonet.protocol.court.CourtState;
import computer.autonet.protocol.court.Docket;
import computer.autonet.protocol.court.Juror;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.market.MarketRules;
import computer.autonet.protocol.trial.CourtTerms;
import computer.autonet.protocol.trial.TrialState;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Makes a machine's keys computing jurors of one court (SELL-06). Without a trial it only listens to the court's log. Its methods block. */
final class AutoJury implements AutoCloseable {
    private static final int MAX_VERDICTS = 64;

    /** Creates a juror's examiners, which give up after a time. */
    interface Examiners {
        List<ChallengeExaminer> of(SigningKey juror, Duration limit);
    }

    private record Contested(ProcessId subject, Challenge challenge) {}

    private final NetworkClient client;
    private final ProcessId court;
    private final MachineStakes stakes;
    private final JurorKeys keys;
    private final Examiners examiners;
    private final Runnable convicted;
    private final Map<Identity, ComputingJuror> jurors = new HashMap<>();

    /** A node's keys may fill a panel, and compute its answer once. */
    private final Map<Contested, Examination> verdicts = new LruMap<>(MAX_VERDICTS);

    /** The open trials against this machine's seller. */
    private final Set<ProcessId> accusations = new HashSet<>();

    private boolean needed;
    private boolean warned;
    private long nextLookMillis;
    private long nextRenewalMillis;

    /** @param convicted runs when the court has found an answer of this machine false */
    AutoJury(
            NetworkClient client,
            ProcessId court,
            MachineStakes stakes,
            ProjectWork work,
            Examiners examiners,
            Runnable convicted,
            Console console) {
        this.convicted = convicted;
        this.client = client.live().accept(Risk.ROUND_PHASE);
        this.court = court;
        this.stakes = stakes;
        this.keys = new JurorKeys(this.client, court, stakes, work, console);
        this.examiners = examiners;
    }

    /**
     * Does what is due.
     *
     * @param enlists whether keys that are not jurors should become ones
     */
    void turn(boolean enlists) {
        long now = client.timer().millis();
        if (keys.isClosed() || (!keys.takeChange() && enlists == needed && now < nextLookMillis)) {
            return;
        }
        needed = enlists;
        // Stands if this turn fails.
        nextLookMillis = now + JurorKeys.RETRY_MILLIS;
        keys.watch();
        CourtState.Founded state = TrialProofs.confirmTerms(client, court, read());
        boolean incomplete = enlists && enlistMissing(state, now);
        keys.prepareDraw(state);
        followAccusations(state);
        boolean sitting = attend(state, now);
        nextLookMillis = sitting ? now : incomplete ? keys.nextEnlistMillis() : nextRenewalMillis;
    }

    private CourtState.Founded read() {
        return await(client.state(court, CourtState.Founded.class))
                .filter(state -> state.terms().models() == 0)
                .orElseThrow(() -> new RefusedException(
                        "COURT_UNFIT",
                        court.brief() + " is not a court of computing jurors on this network",
                        "name another with --court, or none"));
    }

    /** Returns whether a key is not a juror yet. */
    private boolean enlistMissing(CourtState.Founded state, long now) {
        boolean incomplete = keys.enlistMissing(state, now, "by computation");
        if (!incomplete && !warned && state.jurors().size() <= state.terms().seats()) {
            warned = true;
            keys.say("it cannot rule on this machine's answers: a panel needs "
                    + state.terms().seats() + " other jurors; run a node with --auto and --court, or more workers");
        }
        return incomplete;
    }

    /** SELL-05: a faulty machine or a dishonest court would take one stake after another. A ruling may come long after the job. */
    private void followAccusations(CourtState.Founded state) {
        Hash seller = stakes.seller().identity().address();
        Set<ProcessId> open = state.trials().values().stream()
                // The first party is the challenger.
                .filter(docket -> docket.parties().indexOf(seller) > 0
                        && docket.challenge()
                                .filter(referred -> referred.subject().kind() == MarketRules.KIND)
                                .isPresent())
                .map(Docket::trial)
                .collect(Collectors.toSet());
        for (ProcessId trial : accusations) {
            if (!open.contains(trial)
                    && await(client.state(trial, TrialState.Opened.class))
                                    .orElseThrow()
                                    .ruling()
                            == ChallengeOutcome.FALSE.ruling()) {
                keys.say(
                        "it found an answer of this machine false; check the machine and the court, and restart to sell again");
                convicted.run();
            }
        }
        accusations.clear();
        accusations.addAll(open);
    }

    /** Returns whether a key has a seat in an open trial. */
    private boolean attend(CourtState.Founded state, long now) {
        boolean renews = now >= nextRenewalMillis;
        boolean sitting = false;
        for (SigningKey key : stakes.keys()) {
            Juror own = state.jurors().get(key.identity());
            boolean seated = own != null && !own.risked().isZero();
            if (own != null) {
                ComputingJuror juror = jurors.computeIfAbsent(key.identity(), absent -> juror(key, state.terms()));
                if (seated || renews) {
                    juror.turn();
                }
                if (!seated) {
                    juror.registerKey();
                }
            }
            sitting |= seated;
        }
        if (renews) {
            nextRenewalMillis = now + JurorKeys.RECHECK_MILLIS;
        }
        return sitting;
    }

    private ComputingJuror juror(SigningKey key, CourtTerms terms) {
        Duration limit = Duration.ofMillis(Math.min(terms.sealMillis(), terms.openMillis()) / 2);
        return new ComputingJuror(
                client,
                key,
                court,
                examiners.of(key, limit).stream().map(this::remembering).toList(),
                keys::say);
    }

    private ChallengeExaminer remembering(ChallengeExaminer examiner) {
        return new ChallengeExaminer() {
            @Override
            public Optional<Examination> examine(ProcessId subject, Challenge challenge) {
                return recalled(new Contested(subject, challenge), () -> examiner.examine(subject, challenge));
            }

            @Override
            public Optional<Examination> examine(
                    ProcessId subject, Challenge challenge, List<Bytes> evidence, Duration time) {
                return recalled(
                        new Contested(subject, challenge), () -> examiner.examine(subject, challenge, evidence, time));
            }
        };
    }

    private Optional<Examination> recalled(Contested contested, Supplier<Optional<Examination>> examination) {
        Optional<Examination> result =
                Optional.ofNullable(verdicts.get(contested)).or(examination);
        result.filter(found -> !found.provisional() && found.outcome() != ChallengeOutcome.UNDECIDED)
                .ifPresent(found -> verdicts.put(contested, found));
        return result;
    }

    /** An absent juror would be drawn and lose bonds. Any thread may call this. */
    void resign() {
        keys.close();
        keys.resign(read());
    }

    private <T> T await(CompletionStage<T> answer) {
        return client.timer().await(answer.toCompletableFuture());
    }

    @Override
    public void close() {
        keys.close();
    }
}
