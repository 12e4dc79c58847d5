package computer.autonet.protocol.project.policy;

import computer.autonet.base.Amount;
import computer.autonet.base.Identity;
import computer.autonet.base.Tables;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.PendingRound;
import computer.autonet.protocol.project.ProjectEvent;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.ProjectTransition;
import computer.autonet.protocol.project.bounty.BountyRound;
import computer.autonet.protocol.rewards.Payout;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.BountyTerms;
import computer.autonet.protocol.task.RoundReport;
import computer.autonet.protocol.task.TaskResult;
import computer.autonet.protocol.task.Update;
import computer.autonet.protocol.task.VoidReason;
import computer.autonet.protocol.yuma.Fixed;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Divides a round's reward. {@link SettlementPolicy} decides when it is paid. */
public sealed interface PayPolicy {
    /**
     * The earnings of a published round.
     *
     * @param drawn the solvers of the task
     * @param dividends the shares of the coordinators that are paid
     */
    Payout payout(
            ProjectTransition progress,
            Law law,
            TaskResult result,
            List<Identity> drawn,
            SortedMap<Identity, Long> dividends);

    /** What the escrow pays each compensated solver of a void attempt. */
    default Amount compensation(VoidReason reason, Law law) {
        return Amount.ZERO;
    }

    /** The most that one attempt can cost without giving a model that counts. */
    default Amount reserve() {
        return Amount.ZERO;
    }

    /** The coordinators' part of a round's reward. */
    default Amount committeePay(Amount reward, Law law) {
        return law.share(Parameter.COORDINATOR_PAY, reward);
    }

    /** JOIN-03: what a worker without data earns in a round. */
    default Amount workerPay(ProjectTerms terms, Law law) {
        return terms.updatePay(law);
    }

    /** The most that all rounds can pay. */
    default Amount budget(ProjectTerms terms) {
        return terms.reward().share(terms.rounds(), 1);
    }

    /** What the escrow must lock for the next attempt; empty if its present lock serves. */
    default Optional<Amount> nextLock(ProjectState.Founded state) {
        return Optional.of(state.terms().reward());
    }

    /** Acts on the escrow's confirmation of that lock. */
    default void onLocked(ProjectTransition progress) {}

    /** Frees what a void attempt or a settled round has not paid. */
    default void release(ProjectTransition progress, long lock) {
        progress.send(progress.escrow(), new AccountCommand.Release(lock, 0));
    }

    /** BOUNTY-11: whether the rounds so far have cost the owner fees and test rows, and bought nothing. */
    default boolean hasBoughtNothing(ProjectState.Founded state) {
        return false;
    }

    /** Acts before a complete project returns its escrow's balance to the owner. */
    default void beforeSweep(ProjectTransition progress) {}

    /** The held pay of a round whose model is withdrawn. Work that was done is still paid (CHAL-06). */
    default PendingRound afterWithdrawal(PendingRound round) {
        return round;
    }

    /** BOUNTY-05: holders earn the share of the remaining bounty that equals the share of the loss that they remove beyond any floor. */
    record Bounty(BountyTerms bounty) implements PayPolicy {
        @Override
        public Payout payout(
                ProjectTransition progress,
                Law law,
                TaskResult result,
                List<Identity> drawn,
                SortedMap<Identity, Long> dividends) {
            BountyRound round = BountyRound.of(progress.state(), drawn, result);
            progress.record(new ProjectEvent.BountyAwarded(round));
            var holders = new TreeMap<Identity, Amount>();
            round.holders().forEach(pay -> holders.put(pay.holder(), pay.amount()));
            holders.values().removeIf(Amount::isZero);

            ProjectTerms terms = progress.state().terms();
            Amount committee = committeePay(terms.reward(), law);
            Amount seat = workerPay(terms, law);
            var seats = new TreeMap<Identity, Amount>();
            dividends.keySet().forEach(coordinator -> seats.put(coordinator, seat));
            Amount unpaid = round.offered().minus(round.awarded()).plus(committee.minus(seat.share(seats.size(), 1)));
            return new Payout(holders, seats, Tables.empty(), terms.reward().minus(committee), unpaid);
        }

        /** BOUNTY-06: coordinators and the aggregator divide the whole fee, in the law's ratio. */
        @Override
        public Amount committeePay(Amount reward, Law law) {
            long seats = law.get(Parameter.COORDINATOR_PAY);
            return reward.share(seats, seats + law.get(Parameter.AGGREGATOR_PAY));
        }

        @Override
        public Amount workerPay(ProjectTerms terms, Law law) {
            return committeePay(terms.reward(), law).share(1, terms.coordinators());
        }

        @Override
        public Amount budget(ProjectTerms terms) {
            return bounty.amount().plus(PayPolicy.super.budget(terms));
        }

        /** BOUNTY-07: one lock serves all rounds, so the owner cannot spend the remainder between them. */
        @Override
        public Optional<Amount> nextLock(ProjectState.Founded state) {
            return state.ledgerOrInitial().locked() ? Optional.empty() : Optional.of(budget(state.terms()));
        }

        @Override
        public void onLocked(ProjectTransition progress) {
            progress.record(new ProjectEvent.BountyLockChanged(true));
        }

        @Override
        public void release(ProjectTransition progress, long lock) {}

        @Override
        public boolean hasBoughtNothing(ProjectState.Founded state) {
            List<BountyRound> rounds = state.ledgerOrInitial().rounds();
            // A round that stays below the floor pays nothing, but the next one can build on it.
            return !rounds.isEmpty()
                    && rounds.stream()
                            .allMatch(round -> bounty.floor().isPresent()
                                    ? round.removedMicros() == 0
                                    : round.awarded().isZero());
        }

        @Override
        public void beforeSweep(ProjectTransition progress) {
            ProjectState.Founded state = progress.state();
            if (state.ledgerOrInitial().locked() && state.nonFinal().pending().isEmpty()) {
                progress.record(new ProjectEvent.BountyLockChanged(false));
                PayPolicy.super.release(progress, state.escrow().lock());
            }
        }

        /** BOUNTY-10: the loss is back, and the round that removes it again is paid for it. */
        @Override
        public PendingRound afterWithdrawal(PendingRound round) {
            return round.withoutPayOf(
                    MemberKey.all(Role.SOLVER, round.liability().solvers()));
        }
    }

    /** OWNED-08: solvers sell computation, so every update that replays earns the same. */
    record FixedPrice(ProjectTerms terms) implements PayPolicy {
        @Override
        public Payout payout(
                ProjectTransition progress,
                Law law,
                TaskResult result,
                List<Identity> drawn,
                SortedMap<Identity, Long> dividends) {
            return Payout.atFixedPrice(
                    law, terms.reward(), terms.updatePay(law), accepted(result), dividends, proposals(result));
        }

        /** PROPOSE-07: a place's share times its set's score, so nobody earns by another's failure. */
        private SortedMap<Identity, Long> proposals(TaskResult result) {
            var shares = new TreeMap<Identity, Long>();
            result.report().flatMap(RoundReport::hiddenTasks).ifPresent(report -> {
                long place = Fixed.ONE / terms.taskProposers().orElseThrow().proposers();
                report.scores().forEach((proposer, score) -> shares.put(proposer, place * score / Law.WHOLE));
            });
            return shares;
        }

        /** OWNED-09: an owner that prevents the replay still pays for the revealed updates. */
        @Override
        public Amount compensation(VoidReason reason, Law law) {
            return reason == VoidReason.NO_DATA ? terms.updatePay(law) : Amount.ZERO;
        }

        @Override
        public Amount reserve() {
            return terms.reward();
        }
    }

    /** SCALE-03: agreeing seats did the same work, so they also get a fixed price. */
    record EqualSeats(FixedPrice prices) implements PayPolicy {
        @Override
        public Payout payout(
                ProjectTransition progress,
                Law law,
                TaskResult result,
                List<Identity> drawn,
                SortedMap<Identity, Long> dividends) {
            return prices.payout(
                    progress,
                    law,
                    result,
                    drawn,
                    equally(List.copyOf(dividends.keySet()), prices.terms().coordinators()));
        }

        @Override
        public Amount compensation(VoidReason reason, Law law) {
            return prices.compensation(reason, law);
        }

        @Override
        public Amount reserve() {
            return prices.reserve();
        }
    }

    /** REWARD-07: each accepted update of a consortium earns a fixed share. */
    record EqualShares(ProjectTerms terms) implements PayPolicy {
        @Override
        public Payout payout(
                ProjectTransition progress,
                Law law,
                TaskResult result,
                List<Identity> drawn,
                SortedMap<Identity, Long> dividends) {
            return Payout.of(
                    law,
                    terms.reward(),
                    0,
                    equally(result.truths(), terms.truths()),
                    equally(accepted(result), terms.solvers()),
                    Tables.empty(),
                    dividends);
        }
    }

    /** REWARD-05: one part pays for replayed work, and the rest for measured usefulness. */
    record WorkAndUsefulness(ProjectTerms terms) implements PayPolicy {
        @Override
        public Payout payout(
                ProjectTransition progress,
                Law law,
                TaskResult result,
                List<Identity> drawn,
                SortedMap<Identity, Long> dividends) {
            return scored(terms, law, result, equally(accepted(result), drawn.size()), dividends);
        }
    }

    /** REWARD-05: work that cannot be replayed earns only by its usefulness. */
    record UsefulnessOnly(ProjectTerms terms) implements PayPolicy {
        @Override
        public Payout payout(
                ProjectTransition progress,
                Law law,
                TaskResult result,
                List<Identity> drawn,
                SortedMap<Identity, Long> dividends) {
            return scored(terms, law, result, Tables.empty(), dividends);
        }
    }

    private static Payout scored(
            ProjectTerms terms,
            Law law,
            TaskResult result,
            SortedMap<Identity, Long> work,
            SortedMap<Identity, Long> dividends) {
        return Payout.of(
                law,
                terms.reward(),
                terms.usefulnessPay(),
                equally(result.truths(), terms.truths()),
                own(result, work),
                own(result, result.incentives()),
                dividends);
    }

    private static List<Identity> accepted(TaskResult result) {
        return result.accepted().stream().map(Update::solver).toList();
    }

    /** TASK-21: of each solver's share, the part for its own images. Nobody else gets the rest, so nobody gains by it. */
    private static SortedMap<Identity, Long> own(TaskResult result, SortedMap<Identity, Long> shares) {
        var own = new TreeMap<>(shares);
        own.replaceAll((solver, share) -> share * (Law.WHOLE - result.copied().getOrDefault(solver, 0L)) / Law.WHOLE);
        return own;
    }

    /** Each has the share that it has if all did their part: nobody earns by another's failure. */
    private static SortedMap<Identity, Long> equally(List<Identity> members, int wanted) {
        SortedMap<Identity, Long> shares = new TreeMap<>();
        members.forEach(who -> shares.put(who, Fixed.ONE / wanted));
        return shares;
    }
}
