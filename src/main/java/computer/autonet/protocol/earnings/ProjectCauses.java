package computer.autonet.protocol.earnings;

import computer.autonet.base.Amount;
import computer.autonet.protocol.account.NetworkFee;
import computer.autonet.protocol.account.Payment;
import computer.autonet.protocol.challenge.ChallengeOutcome;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.project.Earning;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.ProjectEvent;
import computer.autonet.protocol.project.RoundSummary;
import computer.autonet.protocol.role.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Explains a project's order to pay. A project records events and orders in the same sequence, which pairs them. */
final class ProjectCauses {
    private record Paid(Earning earning, Cause cause) {}

    private final PayOrder order;
    private final List<Event> events;

    ProjectCauses(PayOrder order) {
        this.order = order;
        this.events = order.entry().events();
    }

    Optional<Cause> earning(int position) {
        // PROJ-37: the fees are the first order of their entry.
        if (order.index() == 0 && event(0, ProjectEvent.JurorsPaid.class).isPresent()) {
            return Optional.of(new Cause(Reason.JUROR_PAY));
        }
        Payment payment = order.payments().get(position);
        List<Paid> own = paid().stream()
                .filter(paid -> paid.earning().member().identity().address().equals(payment.owner()))
                .toList();
        // An identity can earn one amount several times in an entry: in two roles, or in two rounds.
        long earlier = order.orders()
                .filter(other -> other.index() <= order.index())
                .flatMap(other ->
                        other.payments().stream().limit(other.index() == order.index() ? position : Long.MAX_VALUE))
                .filter(payment::equals)
                .count();
        NetworkFee fee = withheld();
        Optional<Cause> exact = own.stream()
                .filter(paid -> fee.net(paid.earning().amount()).equals(payment.amount()))
                .skip(earlier)
                .map(Paid::cause)
                .findFirst();
        if (exact.isPresent()) {
            return exact;
        }
        // CHECK-10: the escrow pays the part that a forger's stake does not cover.
        return order.isPaidBy(order.holder().hash())
                ? own.stream().map(Paid::cause).findFirst()
                : penalty()
                        .filter(penalty -> !order.isTreasury(payment.owner()))
                        .map(penalty -> new Cause(Reason.BOUNTY, penalty.round(), penalty.evidence()));
    }

    /** FEE-02: events name the pay before the fee. The order's last payment is what was withheld, which gives the rate. */
    private NetworkFee withheld() {
        Payment last = order.payments().get(order.payments().size() - 1);
        if (last.amount().isZero() || !(order.isCollector(last.owner()) || order.isTreasury(last.owner()))) {
            return NetworkFee.NONE;
        }
        Amount total = order.payments().stream().map(Payment::amount).reduce(Amount.ZERO, Amount::plus);
        long rate = Math.round(
                Law.WHOLE * last.amount().units().doubleValue() / total.units().doubleValue());
        // A larger part for the treasury belongs to a fine.
        return rate <= Parameter.NETWORK_FEE.most() ? new NetworkFee(rate) : NetworkFee.NONE;
    }

    private List<Paid> paid() {
        List<Paid> all = new ArrayList<>();
        for (int at = 0; at < events.size(); at++) {
            List<Earning> earnings = events.get(at) instanceof ProjectEvent.AttemptEnded ended
                    ? ended.earnings()
                    : events.get(at) instanceof ProjectEvent.RoundSettled settled ? settled.earnings() : List.of();
            for (Earning earning : earnings) {
                all.add(new Paid(earning, inRound(payOf(earning.member().role()), at)));
            }
        }
        return all;
    }

    static Reason payOf(Role role) {
        return switch (role) {
            case SOLVER -> Reason.SOLVER_PAY;
            case COORDINATOR -> Reason.COORDINATOR_PAY;
            case AGGREGATOR -> Reason.AGGREGATOR_PAY;
            case PROPOSER -> Reason.PROPOSER_PAY;
        };
    }

    /** Each {@code Charged} has one order to its member's account. */
    Optional<Cause> penalty() {
        long earlier = order.orders()
                .filter(other -> other.index() < order.index() && other.payer().equals(order.payer()))
                .count();
        return IntStream.range(0, events.size())
                .filter(at -> events.get(at) instanceof ProjectEvent.Charged charged
                        && order.isPaidBy(charged.member().identity().address()))
                .skip(earlier)
                .mapToObj(at -> charge(at, ((ProjectEvent.Charged) events.get(at)).member()))
                .findFirst();
    }

    private Cause charge(int at, MemberKey member) {
        // PROJ-31: only a slash awaits the account's confirmation.
        boolean isSlash = event(at + 1, ProjectEvent.Owing.class).isPresent();
        Optional<Cause> verdict = verdict(at, member, isSlash);
        if (verdict.isPresent()) {
            return verdict.get();
        }
        if (!isSlash) {
            boolean appealed = member.role() == Role.SOLVER
                    && event(at + 1, ProjectEvent.Charged.class)
                            .filter(next -> next.member().equals(member))
                            .isPresent();
            return inRound(appealed ? Reason.FAILED_APPEAL : Reason.MISSED_DEADLINE, at);
        }
        Optional<ProjectEvent.StampSlashed> stamp = event(at + 2, ProjectEvent.StampSlashed.class)
                .filter(slashed -> slashed.seat().equals(member.identity()));
        if (stamp.isPresent()) {
            return new Cause(Reason.COPIED_ERROR, stamp.get().round(), Optional.empty());
        }
        if (event(at + 2, ProjectEvent.RewardSpent.class).isPresent()) {
            return inRound(Reason.DAMAGES, at);
        }
        return inRound(
                switch (member.role()) {
                    case SOLVER -> Reason.FORGED_TRAINING;
                    case PROPOSER -> Reason.OUTLIER_SET;
                    case COORDINATOR, AGGREGATOR -> Reason.FALSE_RESULT;
                },
                at);
    }

    /** A court's or a panel's verdict explains the next charge of each member that it names. */
    private Optional<Cause> verdict(int at, MemberKey member, boolean isSlash) {
        for (int before = at - 1; before >= 0; before--) {
            Event event = events.get(before);
            if (event instanceof ProjectEvent.Charged charged
                    && charged.member().equals(member)) {
                break;
            }
            if (event instanceof ProjectEvent.ChallengeEnded ended
                    && ended.convicted().contains(member)) {
                boolean withheld = ended.verdict().outcome() == ChallengeOutcome.UNAVAILABLE;
                return Optional.of(new Cause(
                        withheld ? Reason.WITHHELD_EVIDENCE : Reason.CONVICTED,
                        0,
                        Optional.of(ended.verdict().trial())));
            }
            if (isSlash && event instanceof ProjectEvent.CheckRuled ruled) {
                Optional<Cause> fine = event(before + 1, ProjectEvent.CheckChanged.class)
                        .flatMap(changed -> fine(ruled, changed, member)
                                .map(reason -> new Cause(reason, ruled.round(), Optional.of(changed.task()))));
                if (fine.isPresent()) {
                    return fine;
                }
            }
        }
        return Optional.empty();
    }

    private static Optional<Reason> fine(
            ProjectEvent.CheckRuled ruled, ProjectEvent.CheckChanged changed, MemberKey member) {
        if (!ruled.forged()) {
            return changed.check().accuser().filter(member::equals).map(accuser -> Reason.FALSE_ACCUSATION);
        }
        if (changed.check().solver().equals(member)) {
            return Optional.of(Reason.FORGED_TRAINING);
        }
        return changed.check().approvers().contains(member) ? Optional.of(Reason.APPROVED_FORGERY) : Optional.empty();
    }

    /** The round is that of the next event that ends or judges one. */
    private Cause inRound(Reason reason, int from) {
        for (Event event : events.subList(from, events.size())) {
            if (event instanceof ProjectEvent.AttemptEnded ended) {
                RoundSummary summary = ended.summary();
                return new Cause(reason, summary.round(), summary.task());
            } else if (event instanceof ProjectEvent.RoundSettled settled) {
                return new Cause(reason, settled.round(), Optional.empty());
            } else if (event instanceof ProjectEvent.CheckRuled ruled) {
                return new Cause(reason, ruled.round(), Optional.empty());
            }
        }
        return new Cause(reason);
    }

    private <E extends Event> Optional<E> event(int at, Class<E> type) {
        return events.stream()
                .skip(at)
                .limit(1)
                .filter(type::isInstance)
                .map(type::cast)
                .findFirst();
    }
}
