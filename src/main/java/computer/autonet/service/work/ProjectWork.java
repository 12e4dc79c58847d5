package computer.autonet.service.work;

import computer.autonet.base.Amount;
import computer.autonet.base.Causes;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.client.Freshness;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.ProvedFacts;
import computer.autonet.client.RefusedException;
import computer.autonet.client.Risk;
import computer.autonet.client.UnreachableException;
import computer.autonet.client.Verification;
import computer.autonet.codec.RefusalWording;
import computer.autonet.codec.SealedEntry;
import computer.autonet.engine.work.Participant;
import computer.autonet.engine.work.WorkEngine;
import computer.autonet.port.keys.Keys;
import computer.autonet.port.training.ProjectName;
import computer.autonet.protocol.account.AccountEvent;
import computer.autonet.protocol.account.NetworkFee;
import computer.autonet.protocol.committee.CommitteeEvent;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.project.Earning;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.ProjectEvent;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.RoundSummary;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.project.bounty.BountyRound;
import computer.autonet.protocol.project.bounty.BountyStatus;
import computer.autonet.protocol.project.bounty.HolderPay;
import computer.autonet.protocol.role.Role;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Runs a node's or worker's participants for a given project and for every project that its sponsors create (NODE-05).
 */
public final class ProjectWork implements AutoCloseable {
    /** For one act of each member. */
    private static final long COMMITTEE_SECONDS = 5;

    private static final long LOOK_AGAIN_MILLIS = 500;

    /** A start holds a thread while it waits for the network, so its retries become rare. */
    private static final long LONGEST_RETRY_MILLIS = 60_000;

    /** A project exists a moment after its account's receipt; after this many tries its absence is reported. */
    private static final int NEWBORN_LOOKS = 10;

    /** Each project under way costs its participants' memory and a watch; those beyond wait until one is complete. */
    static final int MAX_PROJECTS = 1_000;

    /** Gets the events of the projects, for people and metrics. */
    public interface Listener {
        void joined(ProcessId project, String name);

        void ended(ProcessId project, RoundSummary round);

        void stopped(ProcessId project, String why);

        /** A paused one goes on. */
        void resumed(ProcessId project);

        void failed(ProcessId project, Throwable cause);

        /** The published models of these rounds no longer count. */
        default void withdrawn(ProcessId project, List<Integer> rounds) {}

        /** It cannot be worked for yet; called when the reason changes. */
        void waiting(ProcessId project, String why);

        /** Says, before a participant stakes, which of its data will leave the machine. */
        default void discloses(ProcessId project, String identity, String what) {}

        /** Explains the pay of one of this node's holders in a round of a bounty, also for the rounds before a restart. */
        default void awarded(ProcessId project, BountyRound round, HolderPay pay) {}

        /**
         * One of this node's participants has staked, was charged, or is paid.
         *
         * @param holder of its stake: a project, or for a coordinator's charge also the network's committee
         */
        void moved(ProcessId holder, MemberKey member, Flow flow, Amount amount);
    }

    /** Where a participant's ATN go. */
    public enum Flow {
        STAKED,
        CHARGED,
        EARNED
    }

    private final NetworkClient client;
    private final WorkEngine engine;
    private final ParticipantStarter starter;
    private final List<ParticipantConfig> jobs;
    private final Set<MemberKey> participants;
    private final Executor executor;
    private final Listener listener;
    private final int most;

    /** Of the sponsors' accounts and the committee. */
    private final List<ResumingWatch> watches = new ArrayList<>();

    private final AtomicBoolean followsCommittee = new AtomicBoolean();

    /** Projects worked for and not complete, with the watch of those that are founded. */
    private final Map<ProcessId, Optional<ResumingWatch>> underWay = new HashMap<>();

    /** Ids alone, and no more than the sponsors' logs name. */
    private final Set<ProcessId> queue = new LinkedHashSet<>();

    private final Set<ProcessId> paused = ConcurrentHashMap.newKeySet();

    private volatile boolean closed;
    private volatile boolean delegated;

    public ProjectWork(
            NetworkClient client,
            WorkEngine engine,
            Keys keys,
            List<ParticipantConfig> jobs,
            Executor executor,
            Listener listener) {
        this(client, engine, keys, jobs, executor, listener, MAX_PROJECTS);
    }

    /** @param most projects at once */
    public ProjectWork(
            NetworkClient client,
            WorkEngine engine,
            Keys keys,
            List<ParticipantConfig> jobs,
            Executor executor,
            Listener listener,
            int most) {
        this.client = client.live().accept(Risk.ROUND_PHASE);
        this.engine = engine;
        this.starter = new ParticipantStarter(client.at(Freshness.FIXED), engine, keys, listener);
        this.jobs = List.copyOf(jobs);
        this.participants = jobs.stream()
                .map(job ->
                        new MemberKey(job.role(), keys.signer(job.identity()).identity()))
                .collect(Collectors.toCollection(ConcurrentHashMap::newKeySet));
        this.executor = executor;
        this.listener = listener;
        this.most = most;
    }

    /** Starts the jobs for every project that this identity founds or has founded. */
    public void sponsor(Hash address) {
        client.network().whenComplete((network, failure) -> {
            if (failure == null) {
                ProcessId account = network.owned(Kind.ACCOUNT, address);
                keep(new ResumingWatch(
                        client.at(Freshness.NEXT), account, 0, this::founded, why -> listener.waiting(account, why)));
            } else if (!closed) {
                later(() -> sponsor(address));
            }
        });
    }

    private ResumingWatch watch(ProcessId process, long fromSlot, Consumer<SealedEntry> consumer) {
        return new ResumingWatch(client, process, fromSlot, consumer, why -> listener.waiting(process, why));
    }

    private void keep(ResumingWatch watch) {
        synchronized (this) {
            if (!closed) {
                watches.add(watch);
                return;
            }
        }
        watch.close();
    }

    /** WORK-16: coordinators that were validators before a restart go on, because trials need beacons even without a project. */
    void resumeValidators(Collection<ParticipantConfig> candidates) {
        List<SigningKey> coordinators = candidates.stream()
                .filter(job -> job.role() == Role.COORDINATOR)
                .map(job -> starter.keys().signer(job.identity()))
                .toList();
        if (coordinators.isEmpty()) {
            return;
        }
        client.network()
                .thenAcceptBoth(
                        client.committee(),
                        (network, seen) -> coordinators.stream()
                                .filter(key -> seen.state().members().containsKey(key.identity()))
                                .forEach(key -> seatValidator(key, ProcessId.committee(network.id()))))
                .exceptionally(unanswered -> {
                    later(() -> resumeValidators(candidates));
                    return null;
                });
    }

    /** The same for the configured jobs. */
    void resumeValidators() {
        resumeValidators(jobs);
    }

    /** Takes a seat in the validator set, or resumes it. */
    synchronized void seatValidator(SigningKey key, ProcessId committee) {
        if (!closed) {
            engine.validator(key, committee);
        }
    }

    /** A coordinator has a stake there, too (WORK-16). */
    private void followCommittee() {
        client.network()
                .thenAcceptBoth(client.committee(), (network, seen) -> {
                    ProcessId committee = ProcessId.committee(network.id());
                    keep(watch(
                            committee,
                            seen.nextSlot(),
                            entry ->
                                    entry.draft().events().forEach(event -> count(committee, NetworkFee.NONE, event))));
                })
                .exceptionally(unanswered -> {
                    later(this::followCommittee);
                    return null;
                });
    }

    private void founded(SealedEntry entry) {
        for (Event event : entry.draft().events()) {
            if (event instanceof AccountEvent.Created created
                    && created.process().kind() == Kind.PROJECT) {
                project(created.process());
            }
        }
    }

    /** Starts the jobs for a project; waits for one that does not exist yet. */
    public void project(ProcessId project) {
        synchronized (this) {
            if (underWay.containsKey(project) || !queue.add(project)) {
                return;
            }
        }
        next();
    }

    /** Does not wait for a match to appear, because anyone can create a project whose id has a chosen prefix. */
    void projectByPrefix(String digits, Consumer<String> errors) {
        client.at(Freshness.NEXT).processes(Kind.PROJECT, digits).whenComplete((matches, failure) -> {
            if (failure != null) {
                later(() -> projectByPrefix(digits, errors));
                return;
            }
            if (matches.size() == 1) {
                project(matches.get(0));
            } else {
                errors.accept("ID_INVALID: " + matches.size() + " projects have an id that begins with " + digits
                        + "; set autonet.project to all 64 digits and restart");
            }
        });
    }

    /** Leaves it to an {@link AutoJoiner} with these participants to start work for bounties and projects with owner-supplied data. */
    void delegateOwnerData(Set<MemberKey> automatic) {
        participants.addAll(automatic);
        delegated = true;
    }

    /** Starts one participant and follows its project, unless this machine is stopping. */
    synchronized Optional<Participant> join(ProcessId project, ProjectTerms terms, ParticipantConfig job) {
        if (closed) {
            return Optional.empty();
        }
        project(project);
        return Optional.of(starter.start(job, project, terms));
    }

    /** CHAL-09. */
    Optional<String> courtObjection(ProjectTerms terms) {
        return engine.courtObjection(terms).map(Throwable::getMessage);
    }

    private void next() {
        ProcessId project;
        synchronized (this) {
            if (closed || queue.isEmpty() || underWay.size() >= most) {
                return;
            }
            project = queue.iterator().next();
            queue.remove(project);
            underWay.put(project, Optional.empty());
        }
        await(project, 1, "");
    }

    /** A complete project needs nothing more, and makes room for the next. */
    private void complete(ProcessId project) {
        Optional<ResumingWatch> watch;
        synchronized (this) {
            watch = underWay.remove(project);
        }
        paused.remove(project);
        if (watch != null) {
            watch.ifPresent(ResumingWatch::close);
            next();
        }
    }

    /** @param told why it is waited for, as far as that was said */
    private void await(ProcessId project, int look, String told) {
        ProvedFacts.projectForWork(client, project)
                .thenAcceptAsync(
                        seen -> {
                            if (seen.state() instanceof ProjectState.Founded founded) {
                                begin(project, founded, seen.nextSlot());
                            } else {
                                throw new IllegalStateException("it has not been created");
                            }
                        },
                        executor)
                .exceptionally(notYet -> {
                    String why = look < NEWBORN_LOOKS && !Verification.failed(notYet)
                            ? told
                            : String.valueOf(Causes.of(notYet).getMessage());
                    if (!why.equals(told)) {
                        listener.waiting(project, why);
                    }
                    later(() -> await(project, Math.min(look + 1, NEWBORN_LOOKS), why));
                    return null;
                });
    }

    private void later(Runnable action) {
        if (!closed) {
            client.timer().after(LOOK_AGAIN_MILLIS).execute(action);
        }
    }

    private void begin(ProcessId project, ProjectState.Founded founded, long nextSlot) {
        if (closed) {
            return;
        }
        BountyStatus.of(founded).stream()
                .flatMap(status -> status.rounds().stream())
                .filter(round -> !founded.isWithdrawn(round.round()))
                .forEach(round -> explain(project, round));
        if (founded.stage() instanceof Stage.Complete) {
            listener.stopped(project, "");
            complete(project);
            return;
        }
        listener.joined(project, ProjectName.display(founded.terms().name()));
        if (founded.stage() instanceof Stage.Paused already) {
            pause(project, already.reason());
        }
        follow(project, founded.escrow().fee(), nextSlot);
        if (participants.stream().anyMatch(member -> member.role() == Role.COORDINATOR)
                && !followsCommittee.getAndSet(true)) {
            followCommittee();
        }
        boolean ownerData = founded.terms().ownerData().isPresent();
        // This also keeps a node's configured data out of strangers' bounties.
        if (delegated && AutoJoiner.handles(founded.terms())) {
            return;
        }
        for (ParticipantConfig job : jobs) {
            // Such a project may have no proposers. That is a failure only for a worker with no other role.
            if (ownerData
                    && job.role() == Role.PROPOSER
                    && founded.terms().taskProposers().isEmpty()
                    && jobs.size() > 1) {
                continue;
            }
            Optional<String> objection = courtObjection(founded.terms());
            // A stake that is already locked carries duties, whatever the operator accepts now.
            if (objection.isPresent()
                    && Collections.disjoint(participants, founded.roster().keySet())) {
                listener.failed(project, new IllegalStateException(objection.get()));
                return;
            }
            start(job, project, founded, LOOK_AGAIN_MILLIS);
        }
    }

    /** WORK-32. A start that fails has created no participant, so a retry cannot stake twice. */
    private void start(ParticipantConfig job, ProcessId project, ProjectState.Founded founded, long retryMillis) {
        try {
            starter.requireDrawable(job, founded);
            var unused = starter.start(job, project, founded.terms());

        } catch (RuntimeException | Error e) {
            Throwable cause = Causes.of(e);
            if (!isTransient(cause)) {
                listener.failed(project, cause);
                return;
            }
            if (retryMillis == LOOK_AGAIN_MILLIS) {
                listener.waiting(project, job.identity() + " cannot start yet: " + cause.getMessage());
            }
            client.timer().after(retryMillis).execute(() -> {
                if (isUnderWay(project)) {
                    executor.execute(
                            () -> start(job, project, founded, Math.min(LONGEST_RETRY_MILLIS, 2 * retryMillis)));
                }
            });
        }
    }

    private static boolean isTransient(Throwable cause) {
        return cause instanceof UnreachableException
                || (cause instanceof RefusedException refused && refused.is(Code.FULL));
    }

    private synchronized boolean isUnderWay(ProcessId project) {
        return !closed && underWay.containsKey(project);
    }

    private void follow(ProcessId project, NetworkFee fee, long nextSlot) {
        ResumingWatch watch = watch(project, nextSlot, entry -> follow(project, fee, entry));
        boolean needed;
        synchronized (this) {
            // Its first entries may have said already that it is complete.
            needed = !closed && underWay.replace(project, Optional.of(watch)) != null;
        }
        if (!needed) {
            watch.close();
        }
    }

    private void follow(ProcessId project, NetworkFee fee, SealedEntry entry) {
        for (Event event : entry.draft().events()) {
            if (event instanceof ProjectEvent.AttemptEnded attempt) {
                listener.ended(project, attempt.summary());
            } else if (event instanceof ProjectEvent.BountyAwarded awarded) {
                explain(project, awarded.round());
            } else if (event instanceof ProjectEvent.ModelsWithdrawn withdrawn) {
                listener.withdrawn(project, withdrawn.rounds());
            } else if (event instanceof ProjectEvent.Completed) {
                listener.stopped(project, "");
                complete(project);
            } else if (event instanceof ProjectEvent.Paused now) {
                pause(project, now.reason());
            } else if (event instanceof ProjectEvent.Gathering && paused.remove(project)) {
                listener.resumed(project);
            }
            count(project, fee, event);
        }
    }

    private void explain(ProcessId project, BountyRound round) {
        round.holders().stream()
                .filter(pay -> participants.contains(new MemberKey(Role.SOLVER, pay.holder())))
                .forEach(pay -> listener.awarded(project, round, pay));
    }

    private void pause(ProcessId project, String why) {
        paused.add(project);
        listener.stopped(project, RefusalWording.plain(why));
    }

    private void count(ProcessId holder, NetworkFee fee, Event event) {
        if (event instanceof ProjectEvent.Joined joined) {
            count(holder, new MemberKey(joined.role(), joined.identity()), Flow.STAKED, joined.stake());
        } else if (event instanceof ProjectEvent.Charged charged) {
            count(holder, charged.member(), Flow.CHARGED, charged.amount());
        } else if (event instanceof CommitteeEvent.Charged charged) {
            count(holder, new MemberKey(Role.COORDINATOR, charged.member()), Flow.CHARGED, charged.amount());
        } else if (event instanceof ProjectEvent.AttemptEnded attempt) {
            count(holder, fee, attempt.earnings());
        } else if (event instanceof ProjectEvent.RoundSettled settled) {
            count(holder, fee, settled.earnings());
        }
    }

    /** One sum for each member, which may have both trained and checked in a round. */
    private void count(ProcessId holder, NetworkFee fee, List<Earning> earnings) {
        Map<MemberKey, Amount> sums = new LinkedHashMap<>();
        earnings.forEach(earning -> sums.merge(earning.member(), fee.net(earning.amount()), Amount::plus));
        sums.forEach((member, amount) -> count(holder, member, Flow.EARNED, amount));
    }

    private void count(ProcessId holder, MemberKey member, Flow flow, Amount amount) {
        if (participants.contains(member)) {
            listener.moved(holder, member, flow, amount);
        }
    }

    /**
     * Starts work for no further project, and lets the participants finish their duties (WORK-15).
     *
     * @param told called with what is waited for, first and whenever that changes
     * @return what nobody will do, because the time is over
     */
    public List<String> leave(Duration patience, Consumer<List<String>> told) {
        synchronized (this) {
            closed = true;
        }
        CompletableFuture<Void> left = engine.leave().toCompletableFuture();
        long end = System.nanoTime() + patience.toNanos();
        List<String> before = List.of();
        while (!left.isDone() && System.nanoTime() < end) {
            try {
                left.get(1, TimeUnit.SECONDS);
            } catch (TimeoutException notYet) {
                List<String> owed = engine.owed();
                if (!owed.isEmpty() && !owed.equals(before)) {
                    told.accept(owed);
                    before = owed;
                }
            } catch (ExecutionException e) {
                break;
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                break;
            }
        }
        if (!left.isDone()) {
            // What a round still needs it cannot give. The next beacon need not wait for it, too.
            engine.leaveCommittee()
                    .toCompletableFuture()
                    .completeOnTimeout(null, COMMITTEE_SECONDS, TimeUnit.SECONDS)
                    .join();
        }
        return engine.owed();
    }

    @Override
    public void close() {
        List<ResumingWatch> open = new ArrayList<>();
        synchronized (this) {
            closed = true;
            open.addAll(watches);
            underWay.values().forEach(watch -> watch.ifPresent(open::add));
            underWay.clear();
        }
        engine.close();
        open.forEach(ResumingWatch::close);
    }
}
