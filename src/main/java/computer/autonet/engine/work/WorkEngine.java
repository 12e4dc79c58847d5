package computer.autonet.engine.work;

import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.RefusedException;
import computer.autonet.client.Risk;
import computer.autonet.engine.sync.CommitteeFeed;
import computer.autonet.engine.work.training.CachingTrainer;
import computer.autonet.engine.work.training.Duties;
import computer.autonet.engine.work.training.Duty;
import computer.autonet.engine.work.training.EarlyTraining;
import computer.autonet.engine.work.training.HoldoutSource;
import computer.autonet.engine.work.training.LocalBlobs;
import computer.autonet.engine.work.training.MissingBlobBudget;
import computer.autonet.engine.work.training.ParticipantContext;
import computer.autonet.engine.work.training.SharedResults;
import computer.autonet.engine.work.training.WorkListener;
import computer.autonet.engine.work.training.timing.SpeedCheck;
import computer.autonet.port.training.Examples;
import computer.autonet.port.training.Trainer;
import computer.autonet.port.training.WorkStore;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.policy.RoundPolicies;
import computer.autonet.protocol.role.Role;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/** The Work engine of one node or laptop: all its participants, one trainer, one way to the network. */
public final class WorkEngine implements AutoCloseable {
    /** No log announces that a stake is about to expire, so everybody is woken this often (STAKE-05). */
    private static final long STAKE_CHECK_MILLIS = Duration.ofHours(12).toMillis();

    private final NetworkClient network;
    private final CachingTrainer trainer;
    private final WorkStore store;
    private final WorkCleaner cleaner;
    private final Executor executor;
    private final SharedResults outcomes = new SharedResults();
    private final BooleanSupplier fresh;
    private final WorkListener listener;
    private final Declarations declarations = new Declarations();
    private final SharedLogs logs;
    private final Set<ProcessId> acceptedCourts = ConcurrentHashMap.newKeySet();
    private volatile SpeedCheck.Mode speed = SpeedCheck.Mode.ANY_PROJECT;
    private final AtomicBoolean stakeCheckScheduled = new AtomicBoolean();
    private final List<Participant> participants = new CopyOnWriteArrayList<>();

    private final Map<Identity, SigningKey> members = new ConcurrentHashMap<>();

    /** By identity; an identity that coordinates several projects has one. */
    private final Map<Identity, CommitteeSeat> seats = new ConcurrentHashMap<>();

    /**
     * @param trainer a {@link CachingTrainer} is used as it is, so it must already have its source of frozen weights
     * @param executor computes averages and seals; a few threads, and never those of the trainer
     * @param fresh whether what the network says can be relied on now; while it is not, nothing is done
     */
    public WorkEngine(
            NetworkClient network,
            Trainer trainer,
            WorkStore store,
            Executor executor,
            BooleanSupplier fresh,
            WorkListener listener) {
        this.network = network.live().accept(Risk.ROUND_PHASE);
        this.logs = new SharedLogs(this.network);
        this.trainer = trainer instanceof CachingTrainer caching
                ? caching
                : new CachingTrainer(trainer.withBlobs(new LocalBlobs(store).orElse(network, executor)));
        this.store = store;
        this.executor = executor;
        this.fresh = fresh;
        this.listener = listener;
        this.cleaner = new WorkCleaner(this.network, store, outcomes, executor, this::hasParticipant);
        store.projects().forEach(cleaner::follow);
    }

    /** CHAL-09: a project's court can slash its members, so participants stake only under courts that the operator names here. */
    public void acceptCourts(Collection<ProcessId> courts) {
        acceptedCourts.addAll(courts);
    }

    /** Later participants stake without timing a training step first. For a private network whose phases last days. */
    public WorkEngine withoutSpeedTest() {
        speed = SpeedCheck.Mode.NONE;
        return this;
    }

    /** Says whether later participants join projects {@code automatically}, or only those that their operator has named (WORK-25). */
    public void joins(boolean automatically) {
        speed = automatically ? SpeedCheck.Mode.ANY_PROJECT : SpeedCheck.Mode.CHOSEN_PROJECT;
    }

    /** For the network inside a local training, whose shards may be larger than those of strangers (LEARN-17). */
    public WorkEngine withLocalShards() {
        outcomes.acceptLocalShards();
        return this;
    }

    /** Why participants do not stake in a project with these terms, if its court is the reason. */
    public Optional<RefusedException> courtObjection(ProjectTerms terms) {
        return RoundPolicies.settlement(terms)
                .court()
                .filter(court -> !acceptedCourts.contains(court))
                .map(
                        court -> new RefusedException(
                                "COURT_NOT_ACCEPTED",
                                "the project's stakes can be slashed by " + court,
                                "if you trust its jurors (court show), name it with worker --accept-court or in a node's autonet.accepted-courts"));
    }

    /** Begins to propose, with at least the role's minimum stake. */
    public Participant proposer(SigningKey key, ProcessId project, Stake stake, HoldoutSource truth, Duties duties) {
        return start(
                key,
                Role.PROPOSER,
                project,
                stake,
                Optional.empty(),
                duties,
                context -> duties.proposer(context, truth));
    }

    /** Begins to set hidden tasks, which needs no data. */
    public Participant proposer(SigningKey key, ProcessId project, Stake stake, Duties duties) {
        return start(key, Role.PROPOSER, project, stake, Optional.empty(), duties, duties::proposer);
    }

    /** Begins to train on {@code data}, which only committees see, and nobody where the project's data is private. */
    public Participant solver(SigningKey key, ProcessId project, Stake stake, Examples data, Duties duties) {
        Examples set = data.canonical();
        return start(
                key, Role.SOLVER, project, stake, Optional.of(set), duties, context -> duties.solver(context, set));
    }

    /** Begins to train for a bounty. Equal rows are all kept, because their frequencies are part of what a holder sells. */
    public Participant holder(SigningKey key, ProcessId project, Stake stake, Examples data, Duties duties) {
        return start(
                key, Role.SOLVER, project, stake, Optional.of(data), duties, context -> duties.solver(context, data));
    }

    /** Begins to train on the data that the project's owner supplies. */
    public Participant solver(SigningKey key, ProcessId project, Stake stake, Duties duties) {
        return start(key, Role.SOLVER, project, stake, Optional.empty(), duties, duties::solver);
    }

    /** Begins to sit on committees. */
    public Participant coordinator(SigningKey key, ProcessId project, Stake stake, Duties duties) {
        return start(key, Role.COORDINATOR, project, stake, Optional.empty(), duties, duties::coordinator);
    }

    /** Begins to average in its turn. */
    public Participant aggregator(SigningKey key, ProcessId project, Stake stake, Duties duties) {
        return start(key, Role.AGGREGATOR, project, stake, Optional.empty(), duties, duties::aggregator);
    }

    /** Takes a seat in the validator set without waiting for a project. */
    public void validator(SigningKey key, ProcessId committee) {
        var unused = seat(context(key, Role.COORDINATOR, committee, () -> true), true);
        scheduleStakeCheck();
    }

    private ParticipantContext context(SigningKey key, Role role, ProcessId project, BooleanSupplier working) {
        return new ParticipantContext(
                key,
                role,
                project,
                network,
                trainer,
                project.kind() == Kind.PROJECT ? store.forProject(project) : store,
                outcomes,
                new MissingBlobBudget(),
                executor,
                listener,
                working,
                logs::recorded);
    }

    private Participant start(
            SigningKey key,
            Role role,
            ProcessId project,
            Stake stake,
            Optional<Examples> data,
            Duties duties,
            Function<ParticipantContext, Duty> maker) {
        var open = new AtomicBoolean(true);
        ParticipantContext context = context(key, role, project, open::get);
        var phase = new PhaseWatch();
        Duty duty = maker.apply(context(key, role, project, () -> open.get() && phase.isCurrent()));
        var enrolment = new Enrolment(
                context,
                duty,
                stake,
                data,
                declarations,
                new PastProjects(context, this::hasParticipant),
                this::courtObjection,
                role == Role.COORDINATOR ? Optional.of(seat(context, duties.makesBeacons())) : Optional.empty(),
                speed);
        var early = new EarlyTraining(context, trainer::jobs, seats::containsKey);
        var participant =
                new Participant(context, enrolment, duty, duties.checker(context), early, phase, logs, fresh, open);
        participants.add(participant);
        // After the end of its project it has no duties: it releases logs, data and updates.
        participant.finished().thenRun(() -> {
            participant.close();
            participants.remove(participant);
            cleaner.follow(project);
        });
        participant.wake();
        scheduleStakeCheck();
        return participant;
    }

    private boolean hasParticipant(ProcessId project) {
        return participants.stream().anyMatch(participant -> participant.worksFor(project));
    }

    private void scheduleStakeCheck() {
        if (stakeCheckScheduled.compareAndSet(false, true)) {
            // The timer must not keep a discarded engine and its models in memory.
            var reference = new WeakReference<>(this);
            network.timer()
                    .after(STAKE_CHECK_MILLIS)
                    .execute(() -> Optional.ofNullable(reference.get()).ifPresent(WorkEngine::checkStakes));
        }
    }

    private void checkStakes() {
        stakeCheckScheduled.set(false);
        if (!participants.isEmpty() || !seats.isEmpty()) {
            scheduleStakeCheck();
            participants.forEach(Participant::wake);
            seats.values().forEach(CommitteeSeat::wake);
            // The participants of a paused project never finish.
            store.projects().forEach(cleaner::follow);
        }
    }

    /** It stays when the project is complete, because others need beacons, too. */
    private CommitteeSeat seat(ParticipantContext context, boolean makesBeacons) {
        members.put(context.me(), context.key());
        return seats.computeIfAbsent(context.me(), me -> {
            var seat = new CommitteeSeat(context, makesBeacons, logs, fresh);
            seat.wake();
            return seat;
        });
    }

    /** The committee's log, for the other parts of this program that follow it. */
    public CommitteeFeed committee() {
        return logs.committee();
    }

    /** The keys of those who have, or want, a seat on the network's committee. */
    public Collection<SigningKey> members() {
        return members.values();
    }

    /**
     * Has all participants do what they owe in running rounds and take no part in others (WORK-15).
     *
     * @return completes when nobody owes anything
     */
    public CompletionStage<Void> leave() {
        // Rounds that are still under way may need a beacon.
        return CompletableFuture.allOf(
                        participants.stream().map(Participant::leave).toArray(CompletableFuture[]::new))
                .thenCompose(left -> leaveCommittee());
    }

    /** Has its members of the network's committee say that they are away; completes when no epoch waits for them. */
    public CompletionStage<Void> leaveCommittee() {
        return CompletableFuture.allOf(
                seats.values().stream().map(CommitteeSeat::leave).toArray(CompletableFuture[]::new));
    }

    /** The remaining duties of participants that are leaving, a sentence each. */
    public List<String> owed() {
        return participants.stream()
                .filter(participant -> !participant.hasLeft())
                .map(Participant::owed)
                .toList();
    }

    /** Ends all participants; they find their duties again when they are restarted. */
    @Override
    public void close() {
        cleaner.close();
        // Only what is closed is forgotten: one that starts meanwhile is there for the next call.
        participants.forEach(Participant::close);
        seats.forEach((who, seat) -> {
            seats.remove(who, seat);
            seat.close();
        });
    }
}
