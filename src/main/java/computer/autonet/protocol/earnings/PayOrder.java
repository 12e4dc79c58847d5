package computer.autonet.protocol.earnings;

import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.NetworkFee;
import computer.autonet.protocol.account.Payment;
import computer.autonet.protocol.agreement.AgreementEvent;
import computer.autonet.protocol.agreement.AgreementRules;
import computer.autonet.protocol.challenge.ChallengeOutcome;
import computer.autonet.protocol.committee.CommitteeEvent;
import computer.autonet.protocol.court.CourtEvent;
import computer.autonet.protocol.deployment.DeploymentRules;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.market.MarketEvent;
import computer.autonet.protocol.market.MarketRules;
import computer.autonet.protocol.problem.ProblemRules;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.process.Payload;
import computer.autonet.protocol.program.ProgramEvent;
import computer.autonet.protocol.program.ProgramRules;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A lock holder's order to pay, and what it means to the payer and the payees (HTTP-20). Accounts record only amounts, so the meaning
 * comes from the holder's entry. Funding, purchases, refunds and the treasury's share of a penalty have no cause.
 *
 * @param entry of the holder's log
 * @param index of the {@link AccountCommand.Pay} in that entry's outbox
 */
public record PayOrder(Genesis genesis, ProcessId holder, Draft entry, int index) {
    /** The cause if the payer lost this money as a penalty. */
    public Optional<Cause> penalty() {
        Kind kind = holder.kind();
        if (kind == Kind.PROJECT) {
            return new ProjectCauses(this).penalty();
        } else if (kind == Kind.COMMITTEE) {
            return Optional.of(new Cause(isObjection() ? Reason.FALSE_OBJECTION : Reason.MISSED_BEACON));
        } else if (kind == MarketRules.KIND) {
            return conviction()
                    .map(trial -> new Cause(
                            isWithheldAnswer() ? Reason.WITHHELD_EVIDENCE : Reason.CONVICTED, 0, Optional.of(trial)))
                    .or(() -> when(isMissedRequest(), Reason.MISSED_REQUEST));
        } else if (kind == AgreementRules.KIND) {
            return when(has(AgreementEvent.Charged.class), Reason.MISSED_AUDIT);
        } else if (kind == Kind.COURT) {
            return when(isForfeit(), Reason.OUTVOTED_JUROR).or(() -> when(isReportBond(), Reason.FALSE_REPORT));
        } else if (kind == ProblemRules.KIND) {
            return when(isTreasury(payments().get(0).owner()), Reason.WRONG_ANSWER);
        }
        return when(kind == ProgramRules.KIND && !has(ProgramEvent.Fuelled.class), Reason.LOST_BOND);
    }

    /**
     * The cause if a payee earned its part.
     *
     * @param credit the place of its credit in the payer's outbox, which leaves out payments of zero
     */
    public Optional<Cause> earning(int credit) {
        int position = IntStream.range(0, payments().size())
                .filter(at -> !payments().get(at).amount().isZero())
                .skip(credit)
                .findFirst()
                .orElseThrow();
        Hash payee = payments().get(position).owner();
        Kind kind = holder.kind();
        if (isCollector(payee)) {
            return Optional.empty();
        } else if (kind == Kind.PROJECT) {
            return new ProjectCauses(this).earning(position);
        } else if (kind == MarketRules.KIND) {
            return marketEarning(position, payee);
        } else if (kind == AgreementRules.KIND) {
            return when(has(AgreementEvent.Shown.class), Reason.STORAGE_PAY);
        } else if (kind == Kind.COURT) {
            boolean isJuror = Stream.concat(
                            events(CourtEvent.Settled.class).flatMap(settled -> settled.winners().stream()),
                            events(CourtEvent.ReportEnded.class).flatMap(ended -> ended.paid().stream()))
                    .anyMatch(juror -> juror.address().equals(payee));
            return when(isJuror, isForfeit() ? Reason.BOUNTY : Reason.JUROR_PAY);
        } else if (kind == ProblemRules.KIND) {
            return when(!isTreasury(payee), Reason.PROBLEM_PAY);
        } else if (kind == ProgramRules.KIND) {
            return when(!isTreasury(payee), Reason.BOUNTY);
        }
        return when(kind == DeploymentRules.KIND, Reason.HOSTING_PAY);
    }

    /** MARKET-08: a conviction pays the buyer's refund, the challenger and the treasury, in that order. */
    private Optional<Cause> marketEarning(int position, Hash payee) {
        if (conviction().isPresent()) {
            return position == 1 && !isWithheldAnswer()
                    ? Optional.of(new Cause(Reason.BOUNTY, 0, conviction()))
                    : Optional.empty();
        }
        // MARKET-03: the rest of a tab returns from the buyer's own account, or from the market's if a program paid.
        boolean isRefund = isPaidBy(payee)
                || (isPaidBy(holder.hash())
                        && payments().size() == 1
                        && events(MarketEvent.TabRefunded.class)
                                .anyMatch(tab ->
                                        tab.amount().equals(payments().get(0).amount())));
        return when(!isRefund && !isMissedRequest(), Reason.MARKET_PAY);
    }

    private boolean isWithheldAnswer() {
        return events(MarketEvent.Adjudged.class)
                .anyMatch(adjudged -> adjudged.verdict().outcome() == ChallengeOutcome.UNAVAILABLE);
    }

    private Optional<ProcessId> conviction() {
        return events(MarketEvent.Adjudged.class)
                .map(adjudged -> adjudged.verdict().trial())
                .findFirst();
    }

    /** CERT-07, COMM-08: one entry can charge silent validators, then agree on a checkpoint, then charge its objectors. */
    private boolean isObjection() {
        long silent = entry.events().stream()
                .takeWhile(event -> !(event instanceof CommitteeEvent.Agreed))
                .filter(CommitteeEvent.Charged.class::isInstance)
                .count();
        return orders().filter(order -> order.index < index).count() >= silent;
    }

    private boolean isMissedRequest() {
        return events(MarketEvent.Missed.class)
                .anyMatch(missed -> isPaidBy(missed.provider())
                        && payments()
                                .equals(List.of(new Payment(genesis.treasury().address(), missed.charge()))));
    }

    /** COURT-05: a court orders the fees first, and then one payment for each losing seat. */
    private boolean isForfeit() {
        long later = orders().filter(order -> order.index > index).count();
        return later
                < events(CourtEvent.Settled.class)
                        .mapToInt(settled -> settled.losers().size())
                        .sum();
    }

    private boolean isReportBond() {
        return index == 0 && events(CourtEvent.ReportEnded.class).anyMatch(CourtEvent.ReportEnded::dismissed);
    }

    List<Payment> payments() {
        return ((AccountCommand.Pay) entry.outbox().get(index).payload().command()).payments();
    }

    /** All orders of the entry, in sequence. */
    Stream<PayOrder> orders() {
        return IntStream.range(0, entry.outbox().size())
                .filter(at -> entry.outbox().get(at).payload() instanceof Payload.Ask ask
                        && ask.command() instanceof AccountCommand.Pay)
                .mapToObj(at -> new PayOrder(genesis, holder, entry, at));
    }

    ProcessId payer() {
        return entry.outbox().get(index).receiver();
    }

    boolean isPaidBy(Hash owner) {
        return payer().equals(ProcessId.owned(Kind.ACCOUNT, genesis.networkId(), owner));
    }

    boolean isTreasury(Hash owner) {
        return genesis.treasury().address().equals(owner);
    }

    boolean isCollector(Hash owner) {
        return NetworkFee.collector(genesis).equals(owner);
    }

    private <E extends Event> Stream<E> events(Class<E> type) {
        return entry.events().stream().filter(type::isInstance).map(type::cast);
    }

    private boolean has(Class<? extends Event> type) {
        return entry.events().stream().anyMatch(type::isInstance);
    }

    private static Optional<Cause> when(boolean applies, Reason reason) {
        return applies ? Optional.of(new Cause(reason)) : Optional.empty();
    }
}
