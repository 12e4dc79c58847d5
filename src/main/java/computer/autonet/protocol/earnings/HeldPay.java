package computer.autonet.protocol.earnings;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.protocol.market.MarketRequest;
import computer.autonet.protocol.market.MarketState;
import computer.autonet.protocol.market.MarketTerms;
import computer.autonet.protocol.project.Earning;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.PendingRound;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.check.CheckStep;
import computer.autonet.protocol.project.check.UpdateCheck;
import java.util.ArrayList;
import java.util.List;

/**
 * Pay for finished work that awaits checks or the end of a challenge window. It can still be lost. The network fee is already deducted.
 *
 * @param round of a project; 0 in a market
 * @param dueMillis when the window closes; 0 if checks or a trial decide the time
 */
public record HeldPay(Reason reason, int round, Amount amount, long dueMillis) {
    /** CHAL-02, CHECK-09: one row for each pending round and role. An open check counts as if it approves. */
    public static List<HeldPay> of(ProjectState.Founded project, Identity who) {
        List<HeldPay> held = new ArrayList<>();
        for (PendingRound round : project.nonFinal().pending()) {
            List<Earning> earnings = new ArrayList<>(round.earnings());
            round.checks()
                    .ifPresent(checks -> checks.updates().stream()
                            .flatMap(check -> earners(check).stream())
                            .forEach(member -> earnings.add(
                                    new Earning(member, project.terms().updatePay(checks.law())))));
            long due = round.checks().isPresent() || round.openChallenges() > 0 ? 0 : round.closesMillis();
            earnings.stream()
                    .map(Earning::member)
                    .distinct()
                    .filter(member -> member.identity().equals(who)
                            && !round.liability().dissenters().contains(member))
                    .forEach(member -> held.add(new HeldPay(
                            ProjectCauses.payOf(member.role()),
                            round.round(),
                            project.escrow().fee().net(total(earnings, member)),
                            due)));
        }
        return held;
    }

    private static List<MemberKey> earners(UpdateCheck check) {
        return check.step() instanceof CheckStep.Closed closed
                ? closed.earners()
                : MemberKey.together(List.of(check.solver()), check.approvers());
    }

    private static Amount total(List<Earning> earnings, MemberKey member) {
        return earnings.stream()
                .filter(earning -> earning.member().equals(member))
                .map(Earning::amount)
                .reduce(Amount.ZERO, Amount::plus);
    }

    /** MARKET-07: one row for the provider's share of all its unsettled answers, due when the last one's window closes. */
    public static List<HeldPay> of(MarketState market, Hash provider) {
        List<MarketRequest> answers = market.answered().values().stream()
                .filter(request -> request.provider().equals(provider))
                .toList();
        if (answers.isEmpty()) {
            return List.of();
        }
        MarketTerms terms = market.terms().orElseThrow();
        Amount total = answers.stream()
                .map(answer -> terms.networkFee().net(terms.lessRoyalty(answer.cost())))
                .reduce(Amount.ZERO, Amount::plus);
        long due = answers.get(answers.size() - 1).dueMillis() + market.outageMillis() + terms.windowMillis();
        return List.of(new HeldPay(Reason.MARKET_PAY, 0, total, due));
    }
}
