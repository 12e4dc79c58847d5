package computer.autonet.protocol.sim;

import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.coordinator.CoordinatorCommand;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.project.Member;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.project.check.CheckAnswer;
import computer.autonet.protocol.project.check.CheckJob;
import computer.autonet.protocol.project.policy.RoundPolicies;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.solver.SolverCommand;
import computer.autonet.protocol.task.Commitments;
import computer.autonet.protocol.task.DataShare;
import computer.autonet.protocol.task.ReplayProof;
import computer.autonet.protocol.task.RoundReport;
import computer.autonet.protocol.task.TaskCommand;
import computer.autonet.protocol.task.TaskState;
import computer.autonet.protocol.task.TaskTerms;
import computer.autonet.protocol.task.Vote;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;

/** A member of a {@link ScriptedProject}. It has one processor, on which a training takes time and yields only hashes. */
final class ScriptedMember {
    enum Conduct {
        HONEST,
        /** Trains three times as long. */
        SLOW,
        /** Never answers. */
        VANISHED,
        /** Commits at once, without training. */
        FORGES,
        /** Reveals an update that seats cannot read. */
        MALFORMED,
        /** Answers a check with the only value that is public, the solver's lock. */
        APPROVES_UNSEEN,
        /** Calls every update forged, without a replay. */
        ACCUSES,
        IGNORES_CHECKS,
        DECLINES,
        /** Approves forgeries with the forger's secret. */
        TAKES_BRIBES,
        /** Forges, and approves other forgeries. */
        COLLUDES
    }

    private static final Hash SALT = Hash.digest("salt");
    private static final Hash TRUE_SECRET = Hash.digest("trace root");
    private static final Hash FORGED_SECRET = Hash.digest("invented root");

    final MemberKey key;
    final Party party;
    Conduct conduct = Conduct.HONEST;
    boolean pleads = true;
    boolean appeals = true;
    boolean votesWrongly;
    long voteMillis;
    BooleanSupplier awayWhen = () -> false;
    Predicate<TaskTerms> forgesWhen = terms -> false;
    BooleanSupplier vanishesWhen = () -> false;
    Function<TaskTerms, RoundReport> report = terms -> RoundReport.of("accuracy", 0.5, 1, List.of());
    int trainings;

    private final ScriptedProject project;
    private final World world;
    private final Identity me;
    private final Map<Object, Long> finishMillis = new HashMap<>();
    private final Map<ProcessId, Hash> secrets = new HashMap<>();
    private long busyUntilMillis;
    private Optional<CheckJob> checking = Optional.empty();

    ScriptedMember(ScriptedProject project, MemberKey key) {
        this.project = project;
        this.world = project.world;
        this.key = key;
        this.me = key.identity();
        this.party = project.party(me);
    }

    boolean forged(ProcessId task) {
        return FORGED_SECRET.equals(secrets.getOrDefault(task, TRUE_SECRET));
    }

    /** Is away whenever an attempt opens, and back before its beacon. */
    void avoidTraining() {
        awayWhen = () -> project.state().stage() instanceof Stage.Averaging;
    }

    void join() {
        if (key.role() == Role.SOLVER) {
            party.act(world.owned(Kind.SOLVER, me.address()), new SolverCommand.Declare(2, List.of(project.id)));
        } else if (key.role() == Role.COORDINATOR) {
            party.act(world.owned(Kind.COORDINATOR, me.address()), new CoordinatorCommand.Enlist(List.of(project.id)));
        }
        Amount stake = project.terms.minimumStake(key.role(), ScriptedProject.LAW);
        party.act(world.account(me), ProjectCommand.Join.stake(project.id, key.role(), stake, world.nowMillis()));
    }

    void play() {
        if (vanishesWhen.getAsBoolean()) {
            conduct = Conduct.VANISHED;
        }
        ProjectState.Founded state = project.state();
        Member member = state.roster().get(key);
        if (member == null || conduct == Conduct.VANISHED) {
            return;
        }
        interruptCheck(state.checkJobs(key));
        if (awayWhen.getAsBoolean()) {
            if (!member.away()) {
                party.act(project.id, new ProjectCommand.Attend(key.role(), false));
            }
        } else if (member.away() && busyUntilMillis <= world.nowMillis()) {
            party.act(project.id, new ProjectCommand.Attend(key.role(), true));
        }
        if (state.stage() instanceof Stage.Running running) {
            world.read(running.task(), TaskState.class).ifPresent(task -> serve(running.task(), task));
        } else if (state.stage() instanceof Stage.Averaging) {
            party.play(Set.of(project.id));
        }
        state.checkJobs(key).forEach(job -> answer(job).ifPresent(command -> party.act(project.id, command)));
    }

    /** Like an engine, it drops a running check for one of an older round. */
    private void interruptCheck(List<CheckJob> jobs) {
        checking = checking.filter(running -> busyUntilMillis > world.nowMillis());
        if (checking.isPresent()
                && jobs.stream()
                        .anyMatch(job -> job.action() == CheckJob.Action.CHECK
                                && job.round() < checking.get().round())) {
            finishMillis.remove(
                    List.of(checking.get().task(), checking.get().update().solver()));
            busyUntilMillis = world.nowMillis();
            checking = Optional.empty();
            trainings--;
        }
    }

    private boolean replayed(CheckJob job) {
        int before = trainings;
        boolean done = computed(List.of(job.task(), job.update().solver()));
        if (trainings > before && job.action() == CheckJob.Action.CHECK) {
            checking = Optional.of(job);
        }
        return done;
    }

    /** Starts the work if the processor is free, and returns whether it is done. */
    private boolean computed(Object work) {
        if (!finishMillis.containsKey(work) && busyUntilMillis <= world.nowMillis()) {
            busyUntilMillis = world.nowMillis() + ScriptedProject.TRAINING_MILLIS * (conduct == Conduct.SLOW ? 3 : 1);
            finishMillis.put(work, busyUntilMillis);
            trainings++;
        }
        return finishMillis.getOrDefault(work, Long.MAX_VALUE) <= world.nowMillis();
    }

    private void serve(ProcessId task, TaskState state) {
        if (state instanceof TaskState.Committing s
                && s.terms().solvers().contains(me)
                && !s.commitments().containsKey(me)) {
            commit(task, s.terms());
        } else if (state instanceof TaskState.AwaitingSolutions s
                && s.evidence().commitments().containsKey(me)
                && !s.evidence().solutions().containsKey(me)) {
            party.act(task, solution(task, s.evidence().terms()));
        } else if (state instanceof TaskState.Sharing s && s.awaits(me)) {
            party.act(task, new TaskCommand.ShareData(DataShare.ofRun(new BlobId(SALT))));
        } else if (state instanceof TaskState.Sealing s
                && s.seats().stream().anyMatch(seat -> seat.coordinator().equals(me))
                && !s.seals().containsKey(me)
                && finishMillis.computeIfAbsent(task, vote -> world.nowMillis() + voteMillis) <= world.nowMillis()) {
            party.act(
                    task,
                    new TaskCommand.SealVote(
                            Commitments.vote(task, me, vote(s.seating().evidence()), SALT)));
        } else if (state instanceof TaskState.Opening s
                && s.seals().containsKey(me)
                && !s.votes().containsKey(me)) {
            party.act(task, new TaskCommand.OpenVote(vote(s.seating().evidence()), SALT));
        }
    }

    private void commit(ProcessId task, TaskTerms terms) {
        secrets.putIfAbsent(
                task,
                conduct == Conduct.FORGES || conduct == Conduct.COLLUDES || forgesWhen.test(terms)
                        ? FORGED_SECRET
                        : TRUE_SECRET);
        if (forged(task) || computed(task)) {
            TaskCommand.RevealSolution update = solution(task, terms);
            party.act(
                    task,
                    new TaskCommand.Commit(Commitments.update(
                            task, me, update.ciphertext(), update.plaintext(), SALT, update.trace())));
        }
    }

    private TaskCommand.RevealSolution solution(ProcessId task, TaskTerms terms) {
        Hash secret = Tables.at(secrets, task);
        return new TaskCommand.RevealSolution(
                new BlobId(SALT),
                new BlobId(secret),
                RoundPolicies.verification(terms).committedTrace(task, me, secret),
                SALT);
    }

    private Vote vote(TaskState.Evidence evidence) {
        List<Identity> unreadable = evidence.solutions().keySet().stream()
                .filter(solver -> project.member(solver).conduct == Conduct.MALFORMED
                        || (evidence.sample(solver).isPresent()
                                && !evidence.data().containsKey(solver)))
                .toList();
        var scores = new TreeMap<Identity, Long>();
        evidence.solutions().keySet().forEach(solver -> scores.put(solver, Law.WHOLE));
        unreadable.forEach(scores::remove);
        return new Vote(
                        List.of(),
                        List.of(),
                        scores,
                        List.of(),
                        List.of(),
                        unreadable,
                        List.of(),
                        Tables.empty(),
                        votesWrongly ? FORGED_SECRET : SALT,
                        Optional.empty(),
                        Tables.empty())
                .with(report.apply(evidence.terms()));
    }

    private Optional<ProjectCommand> answer(CheckJob job) {
        return switch (job.action()) {
            case WAIT -> Optional.empty();
            case PLEAD -> pleads ? Optional.of(job.plead(appeals)) : Optional.empty();
            case OPEN -> Optional.of(job.open(finding(job), SALT));
            case CHECK, SEAL -> replay(job);
        };
    }

    private Optional<ProjectCommand> replay(CheckJob job) {
        Identity solver = job.update().solver();
        if (conduct == Conduct.DECLINES) {
            return Optional.of(job.decline());
        }
        if (conduct == Conduct.APPROVES_UNSEEN) {
            Hash lock = ReplayProof.lock(job.task(), solver, Tables.at(project.member(solver).secrets, job.task()));
            return Optional.of(
                    new ProjectCommand.AnswerCheck(job.task(), solver, new CheckAnswer.Report(Optional.of(lock))));
        }
        boolean ready =
                conduct == Conduct.ACCUSES || covers(job) || (conduct != Conduct.IGNORES_CHECKS && replayed(job));
        return ready
                ? Optional.of(
                        job.action() == CheckJob.Action.CHECK ? job.report(finding(job)) : job.seal(finding(job), SALT))
                : Optional.empty();
    }

    private boolean covers(CheckJob job) {
        return (conduct == Conduct.TAKES_BRIBES || conduct == Conduct.COLLUDES)
                && project.member(job.update().solver()).forged(job.task());
    }

    private Optional<Hash> finding(CheckJob job) {
        return Optional.of(covers(job) ? FORGED_SECRET : TRUE_SECRET)
                .filter(secret -> conduct != Conduct.ACCUSES && job.matches(new BlobId(secret), secret));
    }
}
