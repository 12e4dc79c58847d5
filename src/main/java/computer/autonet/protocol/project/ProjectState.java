package computer.autonet.protocol.project;

import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.draw.Roster;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.project.bounty.BountyLedger;
import computer.autonet.protocol.project.check.CheckJob;
import computer.autonet.protocol.project.check.RoundChecks;
import computer.autonet.protocol.project.policy.RoundPolicies;
import computer.autonet.protocol.role.Role;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;

/** Where a project stands. */
public sealed interface ProjectState {
    /** Created by nobody yet. */
    record Unfounded() implements ProjectState {}

    /**
     * A founded project.
     *
     * @param frozen the roster as it stood when the attempt opened (PROJ-21)
     * @param turns who proposes in the current round, in that order, where it is drawn (PROJ-30)
     * @param round the one under way or next, from 1; one more than there are when all are published
     * @param attempt the last one that was opened at that round; 0 before the first
     * @param lapsesMillis when the attempt ends even if a process never answers (PROJ-25)
     * @param summaries of attempts, the newest last, at most {@link #MAX_SUMMARIES}
     * @param models published so far, in the order of rounds
     * @param truths revealed so far, in that order, at most {@link #MAX_TRUTHS}
     * @param finality present from the first round that can be challenged or is checked
     * @param bountyLedger present once a bounty has been locked
     * @param reportable whether the constitution's court can ban the project (PROJ-35)
     * @param bannedBy the trial that did so
     * @param jurorFees present if the escrow pays the jurors of a ban (PROJ-37)
     */
    record Founded(
            Identity owner,
            ProjectTerms terms,
            Escrow escrow,
            SortedMap<MemberKey, Member> roster,
            SortedMap<MemberKey, Member> frozen,
            List<Identity> turns,
            int round,
            int attempt,
            long lapsesMillis,
            Stage stage,
            List<RoundSummary> summaries,
            List<BlobId> models,
            List<BlobId> truths,
            Optional<RoundFinality> finality,
            Optional<ScalingState> scaling,
            Optional<BountyLedger> bountyLedger,
            boolean reportable,
            Optional<ProcessId> bannedBy,
            Optional<JurorFees> jurorFees)
            implements ProjectState {
        /** PROJ-03: what is kept of the past here; the log has all of it. One has up to 4.5 KB, and a state is sent whole. */
        public static final int MAX_SUMMARIES = 100;

        /** PROJ-17: when so many held-out sets may be public, no attempt opens: none is ever forgotten. */
        public static final int MAX_TRUTHS = 4 * ProjectTerms.MAX_ROUNDS;

        public Founded {
            roster = Tables.copyOf(roster);
            frozen = Tables.copyOf(frozen);
            turns = List.copyOf(turns);
            summaries = List.copyOf(summaries);
            models = List.copyOf(models);
            truths = List.copyOf(truths);
        }

        /** What the current round trains from. */
        public BlobId base() {
            int latest = latestRound();
            return latest == 0 ? terms.initialModel() : models.get(latest - 1);
        }

        /** The newest round whose model is not withdrawn; 0 if there is none. */
        public int latestRound() {
            int latest = models.size();
            while (isWithdrawn(latest)) {
                latest--;
            }
            return latest;
        }

        /** The pending and the withdrawn rounds. */
        public RoundFinality nonFinal() {
            return finality.orElse(RoundFinality.ALL_FINAL);
        }

        public boolean isWithdrawn(int number) {
            return nonFinal().withdrawnBy(number).isPresent();
        }

        /** Whether the round's pay is held. */
        public boolean isPending(int number) {
            return nonFinal().pending().stream().anyMatch(held -> held.round() == number);
        }

        /** Whether the round's model is published and can never be withdrawn. */
        public boolean isFinal(int number) {
            return number >= 1 && number <= models.size() && !isPending(number) && !isWithdrawn(number);
        }

        /** The newest round whose model is final; 0 if there is none. */
        public int settledRound() {
            int settled = models.size();
            while (settled > 0 && !isFinal(settled)) {
                settled--;
            }
            return settled;
        }

        public Optional<BlobId> settledModel() {
            int settled = settledRound();
            return settled == 0 ? Optional.empty() : Optional.of(models.get(settled - 1));
        }

        public RoundRanking ranking() {
            return new RoundRanking(this);
        }

        /** BEST-05: whether the remaining rounds are skipped. Withdrawing a pending round can reverse that. */
        public boolean hasStoppedEarly() {
            return countedRounds() < terms.rounds() && ranking().hasStalled();
        }

        /** Whether another round is due, as far as the terms decide it. */
        public boolean hasRoundsLeft() {
            return countedRounds() < terms.rounds() && !ranking().hasStalled();
        }

        /** PROJ-34: whether the project is cancelled or banned, and still finishes an attempt or its checks. */
        public boolean isClosing() {
            return scalingOrInitial().closing() && !(stage instanceof Stage.Complete);
        }

        Founded banned(ProcessId trial) {
            return copy(next -> next.bannedBy = Optional.of(trial));
        }

        Founded with(JurorFees fees) {
            return copy(next -> next.jurorFees = Optional.of(fees));
        }

        /** CHECK-12: the round whose model a market serves by default; 0 if there is none. */
        public int servedRound() {
            return bannedBy.isPresent() ? 0 : RoundPolicies.settlement(terms).servedRound(this);
        }

        /** The number of published rounds that count towards the terms' rounds. */
        public int countedRounds() {
            return scheduledRound() - 1;
        }

        /** CHECK-07: the current round's position in the schedule of shards, seeds and learning rates. */
        public int scheduledRound() {
            return round - RoundPolicies.settlement(terms).repeatedRounds(this);
        }

        /** SCALE-02: the model from which the base was trained; empty at the start and after a rollback. */
        Optional<BlobId> previousModel() {
            if (models.isEmpty() || isWithdrawn(models.size())) {
                return Optional.empty();
            }
            int previous = models.size() - 1;
            while (isWithdrawn(previous)) {
                previous--;
            }
            return Optional.of(previous == 0 ? terms.initialModel() : models.get(previous - 1));
        }

        /** Whether the project is idle because checks or challenges are unfinished, and not for lack of members. */
        public boolean awaitsChecks() {
            return stage instanceof Stage.Gathering
                    && RoundPolicies.settlement(terms).awaitsChecks(this);
        }

        /** What checks expect from a member, oldest round first. */
        public List<CheckJob> checkJobs(MemberKey member) {
            return checkedRounds().stream()
                    .flatMap(held -> held.checked().updates().stream()
                            .flatMap(check -> CheckJob.of(held, check, member).stream()))
                    .toList();
        }

        public List<PendingRound> checkedRounds() {
            return nonFinal().pending().stream()
                    .filter(held -> held.checks().isPresent())
                    .toList();
        }

        public BountyLedger ledgerOrInitial() {
            return bountyLedger.orElse(BountyLedger.INITIAL);
        }

        Founded withLedger(UnaryOperator<BountyLedger> change) {
            return copy(next -> next.bountyLedger = Optional.of(change.apply(ledgerOrInitial())));
        }

        public ScalingState scalingOrInitial() {
            return scaling.orElse(ScalingState.INITIAL);
        }

        Founded withScaling(UnaryOperator<ScalingState> change) {
            return copy(next -> next.scaling = Optional.of(change.apply(scalingOrInitial())));
        }

        Founded withChecks(ProcessId task, UnaryOperator<RoundChecks> change) {
            return with(nonFinal().update(task, held -> held.withChecks(change)));
        }

        Founded withEarned(ProcessId task, Amount amount) {
            return copy(next -> next.summaries = summaries.stream()
                    .map(summary -> summary.task().equals(Optional.of(task)) ? summary.withEarned(amount) : summary)
                    .toList());
        }

        Founded with(RoundFinality value) {
            return copy(next -> next.finality = Optional.of(value));
        }

        Founded paid(List<Earning> earnings) {
            Founded next = this;
            for (Earning earning : earnings) {
                Member member = next.roster.get(earning.member());
                if (member != null) {
                    next = next.with(earning.member(), member.earn(escrow.fee().net(earning.amount())));
                }
            }
            return next;
        }

        /** The task that made it, unless it is what the project began with. */
        public Optional<ProcessId> madeBase() {
            return baseRound().flatMap(RoundSummary::task);
        }

        /** The summary of the round that published the base. */
        Optional<RoundSummary> baseRound() {
            return summaries.stream()
                    .filter(summary -> summary.model().isPresent() && !isWithdrawn(summary.round()))
                    .reduce((earlier, later) -> later);
        }

        /** Who could be drawn for a role if an attempt opened now. */
        public Roster eligible(Role role, Law law) {
            return eligible(roster, role, law);
        }

        /** PROJ-05: how many owners have a member in that role, also where it is away for a time or has too little stake left. */
        long joined(Role role) {
            return roster.entrySet().stream()
                    .filter(member ->
                            member.getKey().role() == role && !member.getValue().leaving())
                    .map(member -> member.getValue().owner())
                    .distinct()
                    .count();
        }

        /** PROJ-21: whom the attempt under way can draw for a role. */
        Roster drawable(Role role, Law law) {
            return eligible(frozen, role, law);
        }

        /** PROJ-20: whether it is there for a draw that is made now. */
        boolean present(Role role, Identity identity) {
            return !Tables.at(roster, new MemberKey(role, identity)).away();
        }

        private Roster eligible(Map<MemberKey, Member> members, Role role, Law law) {
            var places = new TreeMap<Identity, Roster.Place>();
            Amount least = terms.minimumStake(role, law);
            members.forEach((key, member) -> {
                if (key.role() == role && member.eligible(least, law) && isBacked(key, member)) {
                    places.put(key.identity(), new Roster.Place(member.owner(), member.stake()));
                }
            });
            return new Roster(places);
        }

        /** PROJ-31: an attempt opens in the entry that ends the last one, before any account can confirm that one's slashes. */
        private boolean isBacked(MemberKey key, Member member) {
            return member.unconfirmed() == 0
                    || member.unconfirmed() == 1
                            && !summaries.isEmpty()
                            && summaries.get(summaries.size() - 1).wrong().contains(key);
        }

        /** PROJ-24: what these gave when they joined; nothing where data is private. */
        public SortedMap<Identity, Hash> pledges(Role role, List<Identity> members) {
            var pledges = new TreeMap<Identity, Hash>();
            for (Identity who : members) {
                Tables.at(roster, new MemberKey(role, who)).pledge().ifPresent(pledge -> pledges.put(who, pledge));
            }
            return pledges;
        }

        /** PROJ-22: whom these belong to, as they had said in any of their roles when the attempt opened. */
        Set<Hash> ownersOf(Collection<Identity> members) {
            return ownersOf(members, frozen);
        }

        static Set<Hash> ownersOf(Collection<Identity> members, Map<MemberKey, Member> roster) {
            var owners = new TreeSet<Hash>();
            for (Identity identity : members) {
                owners.add(identity.address());
                for (Role role : Role.values()) {
                    Member member = roster.get(new MemberKey(role, identity));
                    if (member != null) {
                        owners.add(member.owner());
                    }
                }
            }
            return owners;
        }

        /** PROJ-25: whether the attempt has waited for too long. */
        boolean lapsed(long nowMillis) {
            return stage.lapses() && nowMillis >= lapsesMillis + stage.patienceMillis();
        }

        /** When something happens by itself; 0: never. */
        long dueMillis() {
            return LongStream.concat(
                            LongStream.of(
                                    attemptDueMillis(),
                                    nonFinal().dueMillis(),
                                    scalingOrInitial().askMillis()),
                            nonFinal().pending().stream().flatMapToLong(PendingRound::checkDeadlines))
                    .filter(due -> due > 0)
                    .min()
                    .orElse(0);
        }

        long attemptDueMillis() {
            long due = stage.deadlineMillis();
            long lapses = lapsesMillis + stage.patienceMillis();
            return stage.lapses() && (due == 0 || lapses < due) ? lapses : due;
        }

        Founded extended(long byMillis) {
            Founded later = lapsing(lapsesMillis + byMillis)
                    .copy(next -> next.scaling = scaling.map(now -> now.extended(byMillis)));
            if (finality.isPresent()) {
                later = later.with(nonFinal().updateAll(held -> held.extended(byMillis)));
            }
            return stage.deadlineMillis() > 0 ? later.with(stage.extended(byMillis)) : later;
        }

        Founded lapsing(long millis) {
            return copy(next -> next.lapsesMillis = millis);
        }

        Founded with(Escrow value) {
            return copy(next -> next.escrow = value);
        }

        Founded with(Stage value) {
            return copy(next -> next.stage = value);
        }

        Founded with(MemberKey key, Member member) {
            return copy(next -> next.roster = Tables.with(roster, key, member));
        }

        Founded without(MemberKey key) {
            return copy(next -> {
                next.roster = Tables.without(roster, key);
                next.scaling = scaling.map(now -> now.withoutRecord(key));
            });
        }

        /** PROJ-30: the proposers of the round are drawn anew, from those who are members now. */
        Founded drawing() {
            return copy(next -> {
                next.frozen = roster;
                next.turns = List.of();
            });
        }

        Founded inTurn(List<Identity> order) {
            return copy(next -> next.turns = order);
        }

        /** An attempt opens: who joins, adds to its stake or leaves from now on counts in the next one. */
        Founded opened(int newRound, int newAttempt) {
            return copy(next -> {
                next.frozen = roster;
                next.round = newRound;
                next.attempt = newAttempt;
            });
        }

        private Founded copy(Consumer<ProjectStateBuilder> change) {
            var next = new ProjectStateBuilder(this);
            change.accept(next);
            return next.build();
        }

        Founded spent(BlobId truth) {
            var all = new ArrayList<>(truths);
            all.add(truth);
            return copy(next -> next.truths = all);
        }

        /** PROJ-05: a published round is followed by the next; a voided attempt by another one with a new number. */
        Founded ended(RoundSummary summary) {
            var all = new ArrayList<>(summaries);
            all.add(summary);
            if (all.size() > MAX_SUMMARIES) {
                all.remove(0);
            }
            var published = new ArrayList<>(models);
            summary.model().ifPresent(published::add);
            return copy(next -> {
                next.frozen = Tables.empty();
                next.scaling = scaling.map(now -> now.afterAttempt(summary));
                next.summaries = all;
                next.models = published;
                if (summary.model().isPresent()) {
                    next.turns = List.of();
                    next.round = round + 1;
                    next.attempt = 0;
                    if (ranking().isByLoss()) {
                        next.scaling = Optional.of(next.scaling
                                .orElse(ScalingState.INITIAL)
                                .withLoss(summary.report().orElseThrow()));
                    }
                }
            });
        }
    }
}
