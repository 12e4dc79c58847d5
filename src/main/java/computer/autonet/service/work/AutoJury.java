package computer.autonet.service.work;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.LruMap;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.NetworkInfo;
import computer.autonet.client.RefusedException;
import computer.autonet.client.Risk;
import computer.autonet.client.TrialProofs;
import computer.autonet.engine.challenge.ChallengeExaminer;
import computer.autonet.engine.challenge.ComputingJuror;
import computer.autonet.engine.challenge.Examination;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.challenge.Challenge;
import computer.autonet.protocol.challenge.ChallengeOutcome;
import computer.autonet.protocol.court.CourtCommand;
import computer.autonet.protocol.court.CourtState;
import computer.autonet.protocol.court.Docket;
import computer.autonet.protocol.court.Juror;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.law.Parameter;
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
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Makes a machine's keys computing jurors of one court (SELL-06). Without a trial it only listens to the court's log. Its methods block. */
final class AutoJury implements AutoCloseable {
    /** For renewals of stakes, which no entry announces. */
    private static final long RECHECK_MILLIS = 10 * 60_000;

    private static final long ENLIST_PAUSE_MILLIS = 60_000;
    private static final int MAX_VERDICTS = 64;

    /** Creates a juror's examiners, which give up after a time. */
    interface Examiners {
        List<ChallengeExaminer> of(SigningKey juror, Duration limit);
    }

    private record Contested(ProcessId subject, Challenge challenge) {}

    private final NetworkClient client;
    private final ProcessId court;
    private final MachineStakes stakes;
    private final ProjectWork work;
    private final Examiners examiners;
    private final Runnable convicted;
    private final Console console;
    private final Map<Identity, ComputingJuror> jurors = new HashMap<>();

    /** A node's keys may fill a panel, and compute its answer once. */
    private final Map<Contested, Examination> verdicts = new LruMap<>(MAX_VERDICTS);

    /** The open trials against this machine's seller. */
    private final Set<ProcessId> accusations = new HashSet<>();

    private final AtomicBoolean changed = new AtomicBoolean();
    private volatile @Nullable ResumingWatch watch;
    private volatile boolean stopped;
    private boolean needed;
    private boolean warned;
    private long nextLookMillis;
    private long nextRenewalMillis;
    private long nextEnlistMillis;
    private long preparedTrial;
    private String said = "";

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
        this.work = work;
        this.examiners = examiners;
        this.console = console;
    }

    /**
     * Does what is due.
     *
     * @param enlists whether keys that are not jurors should become ones
     */
    void turn(boolean enlists) {
        long now = client.timer().millis();
        if (stopped || (!changed.getAndSet(false) && enlists == needed && now < nextLookMillis)) {
            return;
        }
        needed = enlists;
        // Stands if this turn fails.
        nextLookMillis = now + ENLIST_PAUSE_MILLIS / 6;
        if (watch == null) {
            long next = await(client.process(court, 0, 1)).nextSlot();
            watch = new ResumingWatch(client, court, next, entry -> changed.set(true), why -> changed.set(true));
        }
        CourtState.Founded state = TrialProofs.confirmTerms(client, court, read());
        boolean incomplete = enlists && enlistMissing(state, now);
        prepareDraw(state);
        followAccusations(state);
        boolean sitting = attend(state, now);
        nextLookMillis = sitting ? now : incomplete ? nextEnlistMillis : nextRenewalMillis;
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
        List<SigningKey> missing = stakes.keys().stream()
                .filter(key -> !state.jurors().containsKey(key.identity()))
                .toList();
        if (!missing.isEmpty() && now >= nextEnlistMillis) {
            nextEnlistMillis = now + ENLIST_PAUSE_MILLIS;
            TrialProofs.lackOfTime(client, state.terms()).ifPresent(refusal -> {
                throw refusal;
            });
            Amount locked = missing.stream()
                    .map(key -> enlist(key, state.terms().bond()))
                    .reduce(Amount.ZERO, Amount::plus);
            say(
                    locked.isZero()
                            ? "--max-stake or the balance leaves no juror's stake beside the stake for training"
                            : "locked " + locked.brief() + " ATN to judge by computation; a trial risks "
                                    + state.terms().bond().brief() + " ATN");
        } else if (missing.isEmpty()
                && !warned
                && state.jurors().size() <= state.terms().seats()) {
            warned = true;
            say("it cannot rule on this machine's answers: a panel needs "
                    + state.terms().seats() + " other jurors; run a node with --auto and --court, or more workers");
        }
        return !missing.isEmpty();
    }

    /** Returns the key's stake, which may be on its way already. */
    private Amount enlist(SigningKey key, Amount bond) {
        Hash address = key.identity().address();
        AccountState account = await(client.account(address)).state();
        NetworkInfo network = await(client.network());
        Consumer<Amount> locking = stake -> await(client.submit(
                key,
                network.owned(Kind.ACCOUNT, address),
                CourtCommand.lock(
                        court, CourtCommand.Enlist.PURPOSE, stake, network.nowMillis(), new CourtCommand.Enlist(""))));
        return account.locks().values().stream()
                .filter(lock -> lock.holder().equals(court) && lock.purpose().equals(CourtCommand.Enlist.PURPOSE))
                .map(lock -> lock.amount())
                .findFirst()
                .or(() -> stakes.jurorStakes(key, account.balance(), bond).stream()
                        .filter(stake -> !stopped && stakes.ifGranted(court, key, stake, () -> locking.accept(stake)))
                        .findFirst())
                .orElse(Amount.ZERO);
    }

    /** A panel is drawn by a beacon, and a network that has never trained has no validators to make one. */
    private void prepareDraw(CourtState.Founded state) {
        if (state.convened().isEmpty() || state.convened().lastKey() == preparedTrial) {
            return;
        }
        ProcessId committee = ProcessId.committee(await(client.network()).id());
        Set<Identity> validators =
                new HashSet<>(await(client.committee()).state().members().keySet());
        for (SigningKey key : stakes.validators(committee)) {
            work.seatValidator(key, committee);
            validators.add(key.identity());
        }
        long least = await(client.law()).get(Parameter.BEACON_MEMBERS);
        if (validators.size() < least) {
            say("a trial waits until the network has " + least
                    + " validators; a node with --auto and --court supplies them");
        }
        preparedTrial = state.convened().lastKey();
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
                say(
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
            if (seated || (renews && own != null)) {
                jurors.computeIfAbsent(key.identity(), absent -> juror(key, state.terms()))
                        .turn();
            }
            sitting |= seated;
        }
        if (renews) {
            nextRenewalMillis = now + RECHECK_MILLIS;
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
                this::say);
    }

    private ChallengeExaminer remembering(ChallengeExaminer examiner) {
        return (subject, challenge) -> {
            var contested = new Contested(subject, challenge);
            Optional<Examination> result =
                    Optional.ofNullable(verdicts.get(contested)).or(() -> examiner.examine(subject, challenge));
            result.filter(found -> !found.provisional() && found.outcome() != ChallengeOutcome.UNDECIDED)
                    .ifPresent(found -> verdicts.put(contested, found));
            return result;
        };
    }

    /** An absent juror would be drawn and lose bonds. Any thread may call this. */
    void resign() {
        stopped = true;
        CourtState.Founded state = read();
        for (SigningKey key : stakes.keys()) {
            if (state.jurors().containsKey(key.identity()) && !state.resigned().containsKey(key.identity())) {
                await(client.submit(key, court, new CourtCommand.Resign()));
                say("resigned; the stake returns after its trials");
            }
        }
    }

    private synchronized void say(String text) {
        if (!text.equals(said)) {
            said = text;
            console.say(
                    "court",
                    court.brief() + ": " + text,
                    event -> event.with("court", court).with("what", text));
        }
    }

    private <T> T await(CompletionStage<T> answer) {
        return client.timer().await(answer.toCompletableFuture());
    }

    @Override
    public void close() {
        stopped = true;
        Optional.ofNullable(watch).ifPresent(ResumingWatch::close);
    }
}
