package computer.autonet.protocol.project;

import computer.autonet.base.Amount;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.Payment;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.Context;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.MissedError;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** Takes slashes and charges from members' stakes. */
public final class StakePenalties {
    private final ProjectTransition progress;
    private final Context context;

    public StakePenalties(ProjectTransition progress) {
        this.progress = progress;
        this.context = progress.context();
    }

    /** FORCE-05: once per seat, however many errors it copied. */
    void slashStampers(Law law, List<MissedError> missed) {
        var solvers = new TreeMap<Identity, List<Identity>>();
        missed.forEach(error ->
                solvers.computeIfAbsent(error.seat(), seat -> new ArrayList<>()).add(error.solver()));
        solvers.forEach((seat, finders) -> {
            finders.sort(null);
            Amount lost = slashWithBounty(law, new MemberKey(Role.COORDINATOR, seat), finders);
            progress.record(new ProjectEvent.StampSlashed(progress.state().round(), seat, finders, lost));
        });
    }

    /** FORCE-05, CHAL-05: the finders share half. The treasury gets the rest, so exposing oneself never pays. */
    Amount slashWithBounty(Law law, MemberKey key, List<Identity> finders) {
        Member member = Tables.at(progress.state().roster(), key);
        Amount usual = law.share(Parameter.FORGERY_SLASH, member.stake());
        Amount least = switch (key.role()) {
            case SOLVER -> member.stake();
            case COORDINATOR -> progress.state().terms().seatBond(law).min(member.stake());
            case PROPOSER, AGGREGATOR -> Amount.ZERO;
        };
        Amount amount = usual.covers(least) ? usual : least;
        if (!amount.isZero()) {
            awaitConfirmation(key, take(key, amount, amount.share(1, 2), finders));
        }
        return amount;
    }

    /** CHECK-10: takes a fine, which pays the awards in order as far as it reaches. The treasury gets the rest. */
    public void fine(MemberKey key, Amount amount, List<Earning> awards) {
        if (amount.isZero()) {
            return;
        }
        List<Payment> payments = new ArrayList<>();
        Amount rest = amount;
        for (Earning award : awards) {
            Amount part = award.amount().min(rest);
            payments.add(new Payment(award.member().identity().address(), part));
            rest = rest.minus(part);
        }
        payments.add(new Payment(context.genesis().treasury().address(), rest));
        progress.record(new ProjectEvent.Charged(key, amount));
        awaitConfirmation(
                key,
                new AccountCommand.Pay(Tables.at(progress.state().roster(), key).lock(), payments));
    }

    /** CHECK-10: pays earnings from a forger's stake, and returns what the stake does not cover. */
    public List<Earning> payFromStake(MemberKey forger, List<Earning> earnings) {
        Amount left = Tables.at(progress.state().roster(), forger).stake().min(AttemptFinisher.total(earnings));
        Amount taken = left;
        List<Earning> paid = new ArrayList<>();
        List<Earning> unpaid = new ArrayList<>();
        for (Earning earning : earnings) {
            Amount part = earning.amount().min(left);
            // FEE-02: no fine goes to validators, so the treasury gets what is withheld here.
            paid.add(new Earning(
                    earning.member(), progress.state().escrow().fee().net(part)));
            if (!left.covers(earning.amount())) {
                unpaid.add(new Earning(earning.member(), earning.amount().minus(left)));
            }
            left = left.minus(part);
        }
        fine(forger, taken, paid);
        return unpaid;
    }

    /** PROJ-31: an account takes messages in order, so it confirms the last one for all. */
    private void awaitConfirmation(MemberKey member, AccountCommand.Pay slash) {
        int before = Tables.at(progress.state().roster(), member).unconfirmed();
        progress.record(new ProjectEvent.Owing(member, before + 1));
        progress.ask(account(member), slash);
    }

    /** PROJ-23, STAKE-04: what a truth unlike the others' costs does not depend on the stake. */
    public void slash(Law law, List<MemberKey> wrong, Optional<Identity> appellant) {
        Amount bond = progress.state().terms().truthBond(law);
        Amount samplingBond = new SamplingBond(progress.state().terms(), law).amount();
        for (MemberKey member : wrong) {
            UnaryOperator<Amount> part = stake -> member.role() != Role.PROPOSER
                    ? law.share(Parameter.FORGERY_SLASH, stake)
                    : stake.covers(bond) ? bond : stake;
            if (member.role() == Role.SOLVER && appellant.equals(Optional.of(member.identity()))) {
                // TASK-19: who had another committee come for nothing.
                charge(member, part, List.of()).ifPresent(pay -> progress.send(account(member), pay));
            }
            // OWNED-19: a solver loses at least its bond, once.
            UnaryOperator<Amount> atLeastBond =
                    stake -> member.role() != Role.SOLVER || part.apply(stake).covers(samplingBond)
                            ? part.apply(stake)
                            : stake.min(samplingBond);
            charge(member, atLeastBond, List.of()).ifPresent(pay -> awaitConfirmation(member, pay));
        }
    }

    private ProcessId account(MemberKey member) {
        return context.accountOf(member.identity().address());
    }

    /**
     * PROJ-12, REWARD-04: silence costs a small share of what is left of the stake.
     *
     * @param compensated PROJ-13: who trained for nothing because truths were kept
     */
    void chargeSilence(Law law, List<MemberKey> silent, List<Identity> compensated) {
        for (MemberKey member : silent) {
            if (MissedWork.mayBeOutdated(progress.state(), member, context.law())) {
                progress.markAway(member);
                continue;
            }
            charge(
                            member,
                            stake -> MissedWork.fine(progress.state().terms(), member.role(), stake, law),
                            member.role() == Role.PROPOSER ? compensated : List.of())
                    .ifPresent(pay -> progress.send(account(member), pay));
        }
    }

    /** CHAL-05: withheld evidence can hide a forgery, so its fine does not shrink with the price of the work. */
    void chargeWithholding(Law law, List<MemberKey> members) {
        for (MemberKey member : members) {
            charge(member, stake -> law.share(Parameter.SILENCE_CHARGE, stake), List.of())
                    .ifPresent(pay -> progress.send(account(member), pay));
        }
    }

    /**
     * Takes a part of what is left of a member's stake.
     *
     * @param compensated who gets it, in equal parts; if nobody, the treasury
     * @return what the member's account has to do; absent if there is nothing to take
     */
    private Optional<AccountCommand.Pay> charge(MemberKey key, UnaryOperator<Amount> part, List<Identity> compensated) {
        Member member = progress.state().roster().get(key);
        if (member == null) {
            return Optional.empty();
        }
        Amount amount = part.apply(member.stake());
        if (amount.isZero()) {
            return Optional.empty();
        }
        return Optional.of(take(key, amount, amount, compensated));
    }

    /** @param shared the part of the amount that the compensated divide */
    private AccountCommand.Pay take(MemberKey key, Amount amount, Amount shared, List<Identity> compensated) {
        List<Payment> payments = new ArrayList<>();
        Amount rest = amount;
        for (Identity solver : compensated) {
            Amount equal = shared.share(1, compensated.size());
            payments.add(new Payment(solver.address(), equal));
            rest = rest.minus(equal);
        }
        if (!rest.isZero()) {
            payments.add(new Payment(context.genesis().treasury().address(), rest));
        }
        progress.record(new ProjectEvent.Charged(key, amount));
        return new AccountCommand.Pay(Tables.at(progress.state().roster(), key).lock(), payments);
    }
}
