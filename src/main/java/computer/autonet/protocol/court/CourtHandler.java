package computer.autonet.protocol.court;

import computer.autonet.base.Amount;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.Tables;
import computer.autonet.protocol.account.Backing;
import computer.autonet.protocol.account.Payment;
import computer.autonet.protocol.challenge.Challenge;
import computer.autonet.protocol.constitution.ConstitutionCommand;
import computer.autonet.protocol.court.CourtState.Founded;
import computer.autonet.protocol.draw.Seeds;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.process.Acts;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Context;
import computer.autonet.protocol.process.Decision;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.protocol.process.RulesFeature;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.trial.CourtTerms;
import computer.autonet.protocol.trial.TrialCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Handles commands for an existing court. */
record CourtHandler(Founded state, Context context) implements CourtCommand.Visitor<Decision<CourtEvent>> {
    private static Decision<CourtEvent> invalid(String found, String remedy) {
        return Decision.refuse(Code.INVALID_ARGUMENT, found, remedy);
    }

    private CourtTerms terms() {
        return state.terms();
    }

    /** Why a command has no fit lock behind it. */
    private Optional<Refusal> unlessLocked(Optional<Backing> backing, String purpose, Amount least) {
        if (backing.isEmpty() || !context.sentBy(context.accountOf(backing.get().owner()))) {
            return Optional.of(new Refusal(
                    Code.NOT_AUTHORISED,
                    context.origin() + " has locked nothing for this",
                    "send it with a lock from your own account"));
        }
        Backing lock = backing.get();
        long until = context.timestampMillis() + 2 * terms().longestMillis();
        return lock.purpose().equals(purpose)
                        && lock.asset().isAtn()
                        && lock.amount().covers(least)
                        && lock.untilMillis() >= until
                ? Optional.empty()
                : Optional.of(new Refusal(
                        Code.STAKE_TOO_LOW,
                        lock.asset().describe(lock.amount()) + " as '" + lock.purpose() + "' until "
                                + lock.untilMillis(),
                        "lock at least " + least + " ATN as " + purpose + " until " + until + " or later"));
    }

    @Override
    public Decision<CourtEvent> on(CourtCommand.Found command) {
        return Decision.refuse(Code.ALREADY_DONE, "the court was founded before", "found another one");
    }

    /** COURT-02. */
    @Override
    public Decision<CourtEvent> on(CourtCommand.Enlist command) {
        Optional<Refusal> against = unlessLocked(command.backing(), CourtCommand.Enlist.PURPOSE, terms().bond());
        if (against.isPresent()) {
            return new Decision.Refused<>(against.get());
        }
        Backing lock = command.backing().orElseThrow();
        var who = new Identity(lock.owner());
        if (state.jurors().containsKey(who)) {
            return Decision.refuse(
                    Code.ALREADY_JOINED, who.brief() + " is a juror here", "resign first to lock another stake");
        }
        if (state.jurors().size() >= CourtRules.MAX_JURORS) {
            return Decision.refuse(
                    Code.FULL, CourtRules.MAX_JURORS + " jurors have enlisted", "enlist at another court");
        }
        if (command.model().isEmpty() != (terms().models() == 0)
                || command.model().length() > CourtRules.MAX_NAME) {
            return invalid(
                    "the model '"
                            + command.model()
                                    .substring(0, Math.min(64, command.model().length())) + "'",
                    terms().models() == 0
                            ? "name none: people judge here"
                            : "name the language model that you judge with, in at most " + CourtRules.MAX_NAME
                                    + " characters");
        }
        Optional<Refusal> otherModel = SingleModelCourt.unfitJudge(terms(), command.model());
        if (otherModel.isPresent()) {
            return new Decision.Refused<>(otherModel.get());
        }
        var sitting = new CourtTransition(state, context);
        sitting.record(new CourtEvent.Enlisted(
                who,
                new Juror(
                        lock.root(),
                        lock.lock(),
                        lock.amount(),
                        Amount.ZERO,
                        command.model(),
                        context.timestampMillis(),
                        lock.untilMillis())));
        return sitting.accepted();
    }

    /** COURT-03. */
    @Override
    public Decision<CourtEvent> on(CourtCommand.Resign command) {
        Identity who = context.signer();
        if (!state.jurors().containsKey(who)) {
            return Decision.refuse(Code.NOT_A_MEMBER, who.brief() + " is no juror here", "nothing is left to do");
        }
        if (state.resigned().containsKey(who)) {
            return Decision.refuse(Code.ALREADY_DONE, "you leave when your trials are over", "nothing is left to do");
        }
        var sitting = new CourtTransition(state, context);
        sitting.record(new CourtEvent.Resigned(who, context.timestampMillis()));
        sitting.dismiss();
        return sitting.accepted();
    }

    private Amount fees(int round) {
        return terms().fee().share(terms().seats(round), 1);
    }

    /** COURT-04. */
    @Override
    public Decision<CourtEvent> on(CourtCommand.Claim command) {
        if (command.sum().units().bitLength() > Amount.MAX_BITS - 1) {
            return invalid("the sum is " + command.sum(), "claim less");
        }
        Optional<Refusal> against =
                unlessLocked(command.backing(), CourtCommand.Claim.PURPOSE, fees(0).plus(command.sum()));
        if (against.isPresent()) {
            return new Decision.Refused<>(against.get());
        }
        Optional<Refusal> unfit = Dispute.unfit(command)
                .or(() -> Dispute.unfitForJudges(command, context.law()))
                .or(() -> SingleModelCourt.unfitClaim(terms(), command));
        if (unfit.isPresent()) {
            return new Decision.Refused<>(unfit.get());
        }
        if (terms().models() == 0 && command.recomputed()) {
            return invalid("people judge at this court", "use a court of language models");
        }
        Filing filing = Dispute.filing(command, command.backing().orElseThrow(), state, context);
        Optional<Refusal> excess =
                filing.matter().unlessAdmitted(command.images().size());
        if (excess.isPresent()) {
            return new Decision.Refused<>(excess.get());
        }
        var sitting = new CourtTransition(state, context);
        if (TextReview.isOfProject(command.question())) {
            sitting.review(filing, command.images());
        } else {
            sitting.begin(filing, command.images());
        }
        return sitting.accepted();
    }

    /** COURT-07. */
    @Override
    public Decision<CourtEvent> on(CourtCommand.Review command) {
        Optional<Refusal> against = unlessLocked(command.backing(), CourtCommand.Claim.PURPOSE, fees(0));
        if (against.isPresent()) {
            return new Decision.Refused<>(against.get());
        }
        Optional<Refusal> unfit = TextReview.unfit(command.text(), state);
        return unfit.isPresent()
                ? new Decision.Refused<>(unfit.get())
                : Acts.<CourtEvent>in(context)
                        .ask(
                                context.owned(
                                        Kind.CONSTITUTION, context.genesis().networkId()),
                                new ConstitutionCommand.Refer(
                                        command.text(), command.backing().orElseThrow()))
                        .accept();
    }

    /** COURT-08. */
    @Override
    public Decision<CourtEvent> on(CourtCommand.Refer command) {
        Optional<Refusal> against = unlessLocked(command.backing(), CourtCommand.Claim.PURPOSE, fees(0));
        if (against.isPresent()) {
            return new Decision.Refused<>(against.get());
        }
        Optional<Refusal> unfit = Referral.unfit(command.proposal(), state, context.law());
        return unfit.isPresent()
                ? new Decision.Refused<>(unfit.get())
                : Acts.<CourtEvent>in(context)
                        .ask(
                                command.proposal(),
                                Referral.request(command.backing().orElseThrow(), state))
                        .accept();
    }

    /** COURT-09. */
    @Override
    public Decision<CourtEvent> on(CourtCommand.FileChallenge command) {
        Optional<Refusal> against = unlessLocked(command.backing(), CourtCommand.Claim.PURPOSE, fees(0))
                .or(() -> command.unfit(command.backing().orElseThrow(), context));
        if (against.isPresent()) {
            return new Decision.Refused<>(against.get());
        }
        if (terms().models() > 0) {
            return invalid("language models judge at this court", "use a court whose jurors compute");
        }
        return Acts.<CourtEvent>in(context)
                .ask(
                        command.subject(),
                        ((Challenge) command.challenge()).with(command.backing().orElseThrow()))
                .accept();
    }

    /** REPORT-01. */
    @Override
    public Decision<CourtEvent> on(CourtCommand.Report command) {
        if (terms().fee().units().bitLength() > Genesis.MAX_ISSUED_BITS) {
            return invalid("the fee of this court exceeds all ATN", "report to the constitution's court");
        }
        Amount deposit = ReportTrial.deposit(context.self(), terms(), context.genesis(), context.law());
        Optional<Refusal> against = unlessLocked(command.backing(), CourtCommand.Claim.PURPOSE, deposit)
                .or(() -> command.unfit(command.backing().orElseThrow(), context));
        return against.isPresent()
                ? new Decision.Refused<>(against.get())
                : Acts.<CourtEvent>in(context)
                        .ask(command.project(), new ProjectCommand.Describe(command))
                        .accept();
    }

    /** REPORT-03. */
    @Override
    public Decision<CourtEvent> on(CourtCommand.Answer command) {
        Optional<Backing> lock = command.backing().filter(told -> context.sentBy(context.accountOf(told.owner())));
        @Nullable Docket docket = state.trials().get(command.number());
        if (docket == null || docket.report().isEmpty()) {
            return Decision.refuse(
                    Code.WRONG_PHASE, "number " + command.number() + " is no open report", "see court show");
        }
        if (lock.isEmpty() || !docket.parties().contains(lock.get().owner())) {
            return Decision.refuse(
                    Code.NOT_AUTHORISED,
                    context.origin() + " is not a party's account",
                    "answer as the project's owner");
        }
        var sitting = new CourtTransition(state, context);
        sitting.acts().send(docket.trial(), new TrialCommand.Testify(lock.get().owner(), command.text()));
        sitting.release(Fund.of(lock.get()));
        return sitting.accepted();
    }

    /** CONST-12. */
    @Override
    public Decision<CourtEvent> on(CourtCommand.Hear command) {
        if (command.citation().isEmpty()
                || !context.sentBy(
                        context.owned(Kind.CONSTITUTION, context.genesis().networkId()))) {
            return Decision.refuse(
                    Code.NOT_AUTHORISED, context.origin() + " is not the constitution", "file a claim or a report");
        }
        var sitting = new CourtTransition(state, context);
        Filing filing = command.filing();
        if (filing.text().filter(text -> TextReview.isTried(text, state)).isPresent()) {
            sitting.release(filing.fund());
        } else {
            sitting.open(
                    filing.cited(state.nextTrial(), command.citation().get(), context.law()),
                    command.images(),
                    command.statement());
        }
        return sitting.accepted();
    }

    /** COURT-06. */
    @Override
    public Decision<CourtEvent> on(CourtCommand.Contest command) {
        @Nullable Docket docket = state.trials().get(command.number());
        if (docket == null || docket.over()) {
            return Decision.refuse(
                    Code.WRONG_PHASE,
                    "number " + command.number() + " is not being tried",
                    "appeal before a ruling stands");
        }
        int round = docket.funds().size();
        Optional<List<Identity>> named = docket.namedJurors();
        Amount fees = named.map(jurors -> terms().fee().share(jurors.size(), 1)).orElse(fees(round));
        Optional<Refusal> against = round > (named.isPresent() ? 1 : CourtTerms.MAX_APPEALS)
                ? CourtRules.refuse(round - 1 + " appeals were made", "accept the ruling")
                : unlessLocked(command.backing(), CourtCommand.Claim.PURPOSE, fees);
        if (against.isEmpty() && docket.report().isPresent()) {
            against = ReportTrial.unlessLasting(command.backing().orElseThrow(), context);
        }
        if (against.isPresent()) {
            return new Decision.Refused<>(against.get());
        }
        Backing lock = command.backing().orElseThrow();
        var sitting = new CourtTransition(state, context);
        sitting.record(new CourtEvent.Contested(command.number(), Fund.of(lock)));
        sitting.acts().send(docket.trial(), new TrialCommand.Appeal(round));
        return sitting.accepted();
    }

    private Optional<Decision<CourtEvent>> unlessTrial(long number) {
        @Nullable Docket docket = state.trials().get(number);
        return docket != null && !docket.over() && context.sentBy(docket.trial())
                ? Optional.empty()
                : Optional.of(Decision.refuse(
                        Code.NOT_AUTHORISED,
                        context.origin() + " is not trial " + number + " of this court",
                        "let the trial itself ask"));
    }

    @Override
    public Decision<CourtEvent> on(CourtCommand.Convene command) {
        Optional<Decision<CourtEvent>> foreign = unlessTrial(command.number());
        return foreign.isPresent()
                ? foreign.get()
                : Acts.<CourtEvent>in(context)
                        .event(new CourtEvent.Convened(command.number(), context.timestampMillis()))
                        .accept();
    }

    @Override
    public Decision<CourtEvent> on(CourtCommand.Empanel command) {
        Optional<Decision<CourtEvent>> foreign = unlessTrial(command.number());
        if (foreign.isPresent()) {
            return foreign.get();
        }
        Docket docket = Tables.at(state.trials(), command.number());
        if (!state.convened().containsKey(command.number())) {
            return Decision.refuse(Code.ALREADY_DONE, "its jurors are drawn", "nothing is left to do");
        }
        var sitting = new CourtTransition(state, context);
        List<Identity> drawn = sitting.draw(
                docket,
                Seeds.jurors(command.beacon().value(), docket.trial().hash(), command.round()),
                terms().seats(command.round()));
        sitting.record(new CourtEvent.Seated(command.number(), drawn));
        sitting.acts()
                .send(
                        docket.trial(),
                        new TrialCommand.Summon(
                                command.round(),
                                drawn.stream().map(sitting::seatOf).toList()));
        sitting.dismiss();
        return sitting.accepted();
    }

    /** COURT-05. */
    @Override
    public Decision<CourtEvent> on(CourtCommand.Settle command) {
        Optional<Decision<CourtEvent>> foreign = unlessTrial(command.number());
        if (foreign.isPresent()) {
            return foreign.get();
        }
        Docket docket = Tables.at(state.trials(), command.number());
        CourtCommand.Settle votes =
                docket.challenge().isPresent() && RulesFeature.EXCUSED_JURORS.isEnacted(context.law())
                        ? ReferredChallenge.withExcusedJurors(command)
                        : command;
        var sitting = new CourtTransition(state, context);
        if (docket.appealJury().isPresent()) {
            votes = SingleModelCourt.payJurors(docket, command, sitting);
        }
        Dues dues = Dues.of(votes.ruling(), votes.liable());
        if (docket.report().isPresent()) {
            var report = new ReportSettlement(docket, command, terms(), context);
            votes = report.stakedVotes();
            dues = report.settle(sitting);
        }
        for (int round = 0; round < docket.funds().size(); round++) {
            Fund fund = docket.funds().get(round);
            List<Payment> payments = new ArrayList<>();
            if (round < dues.fees().size()) {
                dues.fees().get(round).forEach(juror -> payments.add(new Payment(juror.address(), terms().fee())));
            }
            if (round == 0) {
                Dispute.award(docket, command.ruling()).ifPresent(payments::add);
                SingleModelCourt.unearnedFees(
                                docket, votes, dues, terms(), context.genesis().treasury())
                        .ifPresent(payments::add);
            }
            sitting.pay(fund.owner(), fund.lock(), payments);
            sitting.release(fund);
        }
        dues = AbsentJurors.settle(votes, dues, sitting, context);
        List<Payment> forfeit = dues.forfeit(docket, terms(), context.genesis().treasury());
        dues.losers()
                .forEach(loser -> sitting.pay(
                        loser.address(), Tables.at(state.jurors(), loser).lock(), forfeit));
        Amount lost = forfeit.stream().map(Payment::amount).reduce(Amount.ZERO, Amount::plus);
        TextReview.tell(docket, command.ruling(), sitting);
        sitting.record(
                new CourtEvent.Settled(command.number(), dues.losers(), dues.winners(), lost, votes.abstainers()));
        Referral.tell(docket, command.ruling(), sitting);
        docket.challenge()
                .ifPresent(referred ->
                        sitting.acts().send(referred.subject(), referred.verdict(docket.trial(), command.ruling())));
        sitting.dismiss();
        sitting.archive();
        return sitting.accepted();
    }
}
