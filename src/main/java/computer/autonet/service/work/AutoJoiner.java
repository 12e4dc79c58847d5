package computer.autonet.service.work;

import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Causes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.client.Freshness;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.NetworkInfo;
import computer.autonet.client.Observed;
import computer.autonet.client.ProvedFacts;
import computer.autonet.client.RefusedException;
import computer.autonet.client.Risk;
import computer.autonet.client.court.ProjectReviews;
import computer.autonet.engine.work.Participant;
import computer.autonet.engine.work.Stake;
import computer.autonet.port.keys.Keys;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.account.KeyUse;
import computer.autonet.protocol.account.StakeReuse;
import computer.autonet.protocol.coordinator.CoordinatorCommand;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.RulesFeature;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.OpenProjects;
import computer.autonet.protocol.project.OwnerData;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.solver.SolverCommand;
import computer.autonet.support.DaemonThreads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds bounties and projects with owner-supplied data, joins those that a {@link JoinPolicy} accepts, and leaves idle ones (JOIN-03, JOIN-04).
 * Each participant then checks the data and its own speed before it stakes. One thread does all the work.
 */
public final class AutoJoiner implements AutoCloseable {
    static final Duration IDLE = Duration.ofMinutes(10);
    private static final long SCAN_SECONDS = 2;
    private static final long BUSY_PAUSE_MILLIS = 8_000;
    private static final long WITHDRAWAL_MILLIS = 20_000;
    /** The pause between scans grows with the time that a listing takes, to spare a busy gateway. */
    private static final int PAUSE_PER_LISTING = 10;

    private static final long MAX_PAUSE_MILLIS = 30_000;

    /** A declined project whose log is silent is read again after this fraction of its silence, as it may have been funded or approved. */
    private static final int REVIEWS_PER_SILENCE = 10;

    /** What the trials of one search have in common. */
    private record Upload(Identity owner, List<BlobId> shards) {}

    /** This machine's part in one project. */
    private static final class Engagement {
        final Upload upload;
        final Map<MemberKey, Participant> started = new HashMap<>();
        /** The stake with which each started participant joins. */
        final Map<MemberKey, Amount> amounts = new HashMap<>();
        /** When each suspended participant may try again. Until then, other projects can use its stake. */
        final Map<MemberKey, Long> retryMillis = new HashMap<>();

        long activeMillis;
        int round;
        boolean leaving;
        /** The length of the project's log when this machine left; 0 if it may join. */
        long leftAtSlot;

        /** Whether the last review found a place for a participant, but no stake. */
        boolean lacksStake;

        /** Whether another project lacked a stake when this machine began to leave. */
        boolean contended;

        /** Whether a bounty was waiting for its holders or its owner at the last review. */
        boolean awaitedData;

        boolean retried;
        long seenSlot;
        long changedMillis;
        long nextReviewMillis;
        String said = "";

        Engagement(ProjectState.Founded project) {
            upload = new Upload(
                    project.owner(),
                    project.terms()
                            .ownerData()
                            .map(OwnerData::shards)
                            .orElse(List.of(project.terms().initialModel())));
        }

        void scheduleReview(long nextSlot, long nowMillis) {
            if (nextSlot != seenSlot) {
                seenSlot = nextSlot;
                changedMillis = nowMillis;
            }
            long silence = nowMillis - changedMillis;
            boolean dormant = started.isEmpty() && !lacksStake && silence >= IDLE.toMillis();
            nextReviewMillis = dormant ? nowMillis + silence / REVIEWS_PER_SILENCE : 0;
        }

        boolean isWaiting(MemberKey member, long nowMillis) {
            return !started.containsKey(member) || nowMillis >= retryMillis.getOrDefault(member, Long.MAX_VALUE);
        }

        long arriving(Role role, ProjectState.Founded project) {
            return started.keySet().stream()
                    .filter(member -> member.role() == role && !project.roster().containsKey(member))
                    .filter(member -> !retryMillis.containsKey(member))
                    .count();
        }
    }

    private final NetworkClient client;
    private final ProjectWork work;
    private final Keys keys;
    private final JoinPolicy policy;
    private final Console console;
    private final Map<MemberKey, ParticipantConfig> candidates = new LinkedHashMap<>();
    private final Map<MemberKey, StakeReturn> returns = new LinkedHashMap<>();
    private final Set<MemberKey> introduced = new HashSet<>();
    private final Map<MemberKey, String> idleReasons = new HashMap<>();
    private final Map<ProcessId, Engagement> engagements = new HashMap<>();
    private final ProjectFeed feed;
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("autonet-auto"));
    private final StakeBudget budget;
    private final TroubleLog troubles;

    private volatile BooleanSupplier busy = () -> false;
    private boolean prepared;
    private long nextScanMillis;
    private long nextWithdrawalMillis;

    public AutoJoiner(
            NetworkClient client,
            ProjectWork work,
            Keys keys,
            List<ParticipantConfig> jobs,
            JoinPolicy policy,
            Console console) {
        this.client = client.live().accept(Risk.ROUND_PHASE);
        this.work = work;
        this.keys = keys;
        this.policy = policy;
        this.console = console;
        this.troubles = new TroubleLog(console, "auto");
        jobs.forEach(job -> candidates.put(
                new MemberKey(job.role(), keys.signer(job.identity()).identity()), job));
        candidates.forEach((member, job) -> returns.put(
                member, new StakeReturn(client, keys.signer(job.identity()), job.identity(), job.role(), console)));
        feed = new ProjectFeed(
                client,
                candidates.keySet().stream().map(MemberKey::identity).distinct().toList());
        budget = new StakeBudget(
                policy, () -> ProcessId.committee(await(client.network()).id()));
        work.delegateOwnerData(candidates.keySet());
    }

    /** The same keys and budget, for sales at a court. */
    MachineStakes stakesAt(ProcessId court) {
        budget.includeSales(court);
        Map<MemberKey, SigningKey> members = new LinkedHashMap<>();
        candidates.forEach((member, job) -> members.put(member, keys.signer(job.identity())));
        return new MachineStakes(client, members, policy, budget);
    }

    /** Spares the gateway while this machine has other work. */
    void scanRarelyWhile(BooleanSupplier condition) {
        busy = condition;
    }

    public void start() {
        String names =
                candidates.values().stream().map(ParticipantConfig::identity).collect(Collectors.joining(", "));
        console.say("auto", "looking for funded projects as " + names, event -> event.with("identities", names));
        var unused = timer.scheduleWithFixedDelay(
                () -> reporting(() -> scan(client.timer().millis())), 0, SCAN_SECONDS, TimeUnit.SECONDS);
    }

    private void reporting(Runnable action) {
        try {
            action.run();
        } catch (RuntimeException | Error e) {
            if (!timer.isShutdown()) {
                troubles.failed(e);
            }
        }
    }

    void scan(long nowMillis) {
        if (nowMillis < nextScanMillis) {
            return;
        }
        troubles.beginTurn();
        StakeBudget stakes = prepared();
        boolean readsAccounts = nowMillis >= nextWithdrawalMillis;
        if (readsAccounts) {
            nextWithdrawalMillis = nowMillis + WITHDRAWAL_MILLIS;
            reporting(this::introduceFunded);
            reporting(() -> returns.values().forEach(StakeReturn::withdrawReleased));
        }
        long began = client.timer().millis();
        // Sorted, so that workers with one stake each prefer the same project.
        var due = new TreeSet<>(feed.poll());
        nextScanMillis = nowMillis
                + Math.min(MAX_PAUSE_MILLIS, PAUSE_PER_LISTING * (client.timer().millis() - began));
        if (busy.getAsBoolean()) {
            nextScanMillis = Math.max(nextScanMillis, nowMillis + BUSY_PAUSE_MILLIS);
        }
        engagements.forEach((id, part) -> {
            // Before all reviews, so that a freed stake is offered in their order.
            if (part.started.isEmpty()) {
                stakes.forget(id);
            }
            part.started.forEach((member, participant) -> participant
                    .suspendIfRefused()
                    .ifPresent(wait -> {
                        part.retryMillis.putIfAbsent(member, nowMillis + wait.toMillis());
                        stakes.forget(id, member);
                    }));
            if (nowMillis >= part.nextReviewMillis) {
                due.add(id);
            }
        });
        for (ProcessId project : due) {
            reporting(() -> {
                read(project).ifPresent(seen -> review(project, seen, stakes, nowMillis));
                feed.markRead(project);
            });
        }
        if (readsAccounts) {
            reporting(() -> candidates.forEach(this::explainIdleness));
        }
        troubles.endTurn(readsAccounts);
    }

    /** JOIN-10: says why a participant is in no project, whenever the reason changes. */
    private void explainIdleness(MemberKey member, ParticipantConfig job) {
        if (engagements.values().stream().anyMatch(part -> part.started.containsKey(member))) {
            idleReasons.remove(member);
            return;
        }
        Law law = await(client.law());
        Amount balance = StakeReuse.available(account(member.identity().address()), law);
        boolean joinsValidators = member.role() == Role.COORDINATOR
                && !await(client.committee()).state().members().containsKey(member.identity());
        Amount needed = law.minimumStake(member.role())
                .plus(joinsValidators ? law.amount(Parameter.COMMITTEE_STAKE) : Amount.ZERO);
        String need = "a " + member.role().label() + " stakes at least " + needed.briefUp() + " ATN"
                + (joinsValidators ? ", including its stake as a validator" : "");
        String why;
        if (!balance.covers(needed)) {
            why = "its balance is " + balance.brief() + " ATN, and " + need + "; transfer ATN to "
                    + member.identity().address().toHex();
        } else if (!policy.allows(needed)) {
            why = "--max-stake is too low: " + need;
        } else if (engagements.isEmpty()) {
            why = "no work at the moment; waiting for a funded project";
        } else {
            why = "no open project has work for it on its terms";
        }
        if (!why.equals(idleReasons.put(member, why))) {
            console.say(
                    "idle",
                    job.identity() + ": " + why,
                    event -> event.with("who", job.identity()).with("why", why));
        }
    }

    /** Once an identity has ATN, registers its encryption key so that owners can name it with {@code --member}. */
    private void introduceFunded() {
        NetworkInfo network = await(client.network());
        candidates.forEach((member, job) -> {
            if (introduced.contains(member)) {
                return;
            }
            AccountState account = account(member.identity().address());
            if (account.balance().isZero()) {
                return;
            }
            SigningKey key = keys.signer(job.identity());
            if (account.keys(KeyUse.ENCRYPTION).changes().isEmpty()) {
                await(client.submit(
                        key,
                        network.owned(Kind.ACCOUNT, member.identity().address()),
                        AccountCommand.RegisterKey.derived(KeyUse.ENCRYPTION, key, network.id(), 0)));
            }
            announce(network, member, key);
            introduced.add(member);
        });
    }

    private StakeBudget prepared() {
        if (!prepared) {
            introduceFunded();
            work.resumeValidators(candidates.values());
            prepared = true;
        }
        return budget;
    }

    /** Declares a solver or coordinator without a project, so that owners can count the network's workers before they pay. */
    private void announce(NetworkInfo network, MemberKey member, SigningKey key) {
        Identity me = member.identity();
        if (member.role() == Role.SOLVER
                && await(client.solver(me)).state().owner().isEmpty()) {
            await(client.submit(
                    key, network.owned(Kind.SOLVER, me.address()), new SolverCommand.Declare(0, List.of())));
        } else if (member.role() == Role.COORDINATOR
                && await(client.coordinator(me)).state().owner().isEmpty()) {
            await(client.submit(
                    key, network.owned(Kind.COORDINATOR, me.address()), new CoordinatorCommand.Enlist(List.of())));
        }
    }

    /** Empty for a log that was started by a message to a nonexistent project. */
    private Optional<Observed<ProjectState>> read(ProcessId project) {
        try {
            return Optional.of(await(ProvedFacts.projectForWork(client, project)));
        } catch (CompletionException e) {
            if (Causes.of(e) instanceof RefusedException refused && refused.is(Code.NO_SUCH_PROCESS)) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Whether a project has work for participants without data. */
    static boolean handles(ProjectTerms terms) {
        return terms.ownerData().isPresent() || terms.bounty().isPresent();
    }

    /** Whether the project has a use for this role without data. Only holders of data solve a bounty. */
    public static boolean hasUseFor(ProjectTerms terms, Role role) {
        return handles(terms) && (role != Role.SOLVER || terms.bounty().isEmpty());
    }

    private List<MemberKey> candidatesFor(ProjectTerms terms) {
        return candidates.keySet().stream()
                .filter(member -> hasUseFor(terms, member.role()))
                .toList();
    }

    /** Whether a bounty waits for its holders or its owner, which can take days. */
    private boolean awaitsData(ProjectState.Founded project) {
        if (project.terms().bounty().isEmpty() || !(project.stage() instanceof Stage.Gathering)) {
            return false;
        }
        Law law = await(client.law());
        int holders = project.round() == 1 ? project.terms().bounty().get().minHolders() : 1;
        return project.stage().isJoiningTime()
                || project.eligible(Role.SOLVER, law).owners() < holders
                || project.eligible(Role.PROPOSER, law).owners() == 0;
    }

    private void review(ProcessId id, Observed<ProjectState> seen, StakeBudget stakes, long nowMillis) {
        if (!(seen.state() instanceof ProjectState.Founded project)) {
            return;
        }
        List<MemberKey> useful = candidatesFor(project.terms());
        List<MemberKey> members = useful.stream()
                .filter(member -> project.roster().containsKey(member))
                .toList();
        if (useful.isEmpty() || project.stage() instanceof Stage.Complete) {
            members.forEach(member -> Tables.at(returns, member).leaveComplete(id, project));
            feed.ignore(id);
            engagements.remove(id);
            stakes.forget(id);
            return;
        }
        Engagement part = engagements.computeIfAbsent(id, absent -> new Engagement(project));
        boolean awaitsData = awaitsData(project);
        boolean running = OpenProjects.isRunning(project)
                || project.awaitsChecks()
                || (project.stage().isJoiningTime() && !awaitsData);
        if (part.started.isEmpty() || (!members.isEmpty() && (running || part.round != project.round()))) {
            part.activeMillis = nowMillis;
        }
        if (running) {
            // A trial waits for the others of its search. Leaving it would lock the stake for days, and its next rung
            // would need another.
            engagements.values().stream()
                    .filter(other -> !other.equals(part) && other.upload.equals(part.upload))
                    .forEach(other -> other.activeMillis = nowMillis);
        }
        part.round = project.round();
        // After a restart, stakes that are already locked carry duties whatever the policy says.
        members.forEach(member ->
                start(id, project, part, member, Tables.at(candidates, member).stake()));
        part.lacksStake = false;
        // If honest coordinators left a waiting bounty, its owner's could judge the first round alone.
        boolean stays = awaitsData && engagements.values().stream().noneMatch(other -> other.lacksStake);
        if (part.awaitedData && !awaitsData) {
            part.activeMillis = nowMillis;
            part.leftAtSlot = 0;
        }
        part.awaitedData = awaitsData;
        part.leaving |= !stays && nowMillis - part.activeMillis >= IDLE.toMillis();
        if (part.leaving && members.isEmpty()) {
            part.started.values().forEach(participant -> participant.abandon(project.terms()));
            part.started.clear();
            part.amounts.clear();
            part.retryMillis.clear();
            part.leaving = false;
            // Two projects can each hold stakes that the other waits for. After leaving both, workers meet in the
            // first.
            boolean retries =
                    !part.retried && part.contended && RulesFeature.STAKE_REUSE.isEnacted(await(client.law()));
            part.retried |= retries;
            part.leftAtSlot = retries || project.stage() instanceof Stage.Paused ? 0 : seen.nextSlot();
            say("left", id, part, "there was no work for " + IDLE.toMinutes() + " minutes");

        } else if (part.leaving) {
            part.contended |= engagements.values().stream().anyMatch(other -> other.lacksStake);
            members.forEach(member -> Tables.at(returns, member).leave(id, project));
        } else if (part.leftAtSlot == 0
                || project.roster().values().stream().anyMatch(member -> member.since() >= part.leftAtSlot)) {
            join(id, project, part, stakes, nowMillis);
        }
        part.scheduleReview(seen.nextSlot(), nowMillis);
    }

    private void join(ProcessId id, ProjectState.Founded project, Engagement part, StakeBudget stakes, long nowMillis) {
        List<MemberKey> waiting = candidatesFor(project.terms()).stream()
                .filter(member ->
                        part.isWaiting(member, nowMillis) && project.terms().admits(member.role(), member.identity()))
                .toList();
        if (waiting.isEmpty()) {
            return;
        }
        Law law = await(client.at(Freshness.FIXED).law());
        Optional<String> objection = policy.objection(
                        project, account(id.hash()).balance(), law)
                .or(() -> work.courtObjection(project.terms()))
                .or(() -> policy.approvedBy()
                        .flatMap(court ->
                                new ProjectReviews(client.at(Freshness.RECENT), court).objection(id, project)));
        if (objection.isPresent()) {
            say("skips", id, part, objection.get());
            return;
        }
        NetworkInfo network = await(client.network());
        Map<Identity, AccountState> accounts = new HashMap<>();
        List<String> spare = new ArrayList<>();
        List<String> unfunded = new ArrayList<>();
        for (MemberKey member : waiting) {
            ParticipantConfig job = Tables.at(candidates, member);
            var ticket = RosterTicket.of(keys.signer(job.identity()), id, member.role());
            if (!ticket.isDue(project, network.nowMillis(), network.timeDivisor())) {
                continue;
            }
            if (!ticket.joins(
                    project, part.arriving(member.role(), project), isFirstOfSeveral(member.role(), part), law)) {
                spare.add(job.identity());
                continue;
            }
            candidates
                    .keySet()
                    .forEach(each -> accounts.computeIfAbsent(each.identity(), who -> account(who.address())));
            Amount minimum = project.terms().minimumStake(member.role(), law);
            Amount earlier = part.amounts.get(member);
            Stream<Amount> choices =
                    earlier == null ? Stream.of(policy.stake(job, minimum, law), minimum) : Stream.of(earlier);
            choices.filter(stake -> stakes.grant(id, member, stake, accounts, law))
                    .findFirst()
                    .ifPresentOrElse(
                            stake -> startOrResume(id, project, part, member, stake),
                            () -> unfunded.add(job.identity() + " (" + minimum.briefUp() + " ATN)"));
        }
        if (!unfunded.isEmpty()) {
            part.lacksStake = true;
            say("skips", id, part, "--max-stake or the balance leaves no stake for " + String.join(", ", unfunded));
        } else if (!spare.isEmpty()) {
            say("skips", id, part, "enough others have staked, so it does not need " + String.join(", ", spare));
        }
    }

    private boolean isFirstOfSeveral(Role role, Engagement part) {
        List<MemberKey> own = candidates.keySet().stream()
                .filter(member -> member.role() == role)
                .toList();
        return own.size() > 1 && own.stream().noneMatch(part.started::containsKey);
    }

    private void startOrResume(
            ProcessId id, ProjectState.Founded project, Engagement part, MemberKey member, Amount stake) {
        if (part.retryMillis.remove(member) != null) {
            Tables.at(part.started, member).resume();
        } else {
            start(id, project, part, member, Stake.fixed(stake));
            part.amounts.put(member, stake);
        }
    }

    private void start(ProcessId id, ProjectState.Founded project, Engagement part, MemberKey member, Stake stake) {
        if (!part.started.containsKey(member)) {
            var job = new ParticipantConfig(
                    member.role(), Tables.at(candidates, member).identity(), stake, Optional.empty());
            work.join(id, project.terms(), job).ifPresent(participant -> part.started.put(member, participant));
        }
    }

    private void say(String word, ProcessId id, Engagement part, String why) {
        if (!why.equals(part.said)) {
            part.said = why;
            console.say(
                    word,
                    id.hash().brief() + ": " + why,
                    event -> event.with("project", id).with("why", why));
        }
    }

    private AccountState account(Hash owner) {
        return await(client.account(owner)).state();
    }

    private <T> T await(CompletionStage<T> answer) {
        return client.timer().await(answer.toCompletableFuture());
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
