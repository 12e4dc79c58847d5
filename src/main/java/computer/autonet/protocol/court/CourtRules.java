package computer.autonet.protocol.court;

import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.Backing;
import computer.autonet.protocol.challenge.Challenge;
import computer.autonet.protocol.challenge.ChallengeAdmitted;
import computer.autonet.protocol.constitution.ConstitutionCommand;
import computer.autonet.protocol.constitution.ConstitutionEvent;
import computer.autonet.protocol.court.CourtState.Founded;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.process.Acts;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Context;
import computer.autonet.protocol.process.Decision;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.protocol.process.Rules;
import computer.autonet.protocol.process.RulesFeature;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectEvent;
import computer.autonet.protocol.proposal.ProposalEvent;
import computer.autonet.protocol.trial.TrialCommand;
import java.util.List;
import java.util.Optional;

/** Decides for courts: who can be drawn, who pays for a trial, and what jurors earn and lose. */
public final class CourtRules implements Rules<CourtState, CourtCommand, CourtEvent> {
    public static final Kind KIND = Kind.COURT;

    static final int MAX_NAME = 100;
    static final int MAX_TEXT = 10_000;
    static final int MAX_JURORS = 10_000;
    static final int MAX_PARTIES = 10;
    static final int MAX_RULINGS = 9;

    /** The newest trials, which stay in the state when they are over. */
    static final int KEPT_TRIALS = 100;

    static final int MAX_ARCHIVED = 1_000;

    @Override
    public Kind kind() {
        return KIND;
    }

    @Override
    public CourtState initial(ProcessId id, Genesis genesis) {
        return NetworkCourt.initial(id, genesis);
    }

    @Override
    public boolean exists(CourtState state) {
        return state instanceof Founded;
    }

    static Optional<Refusal> unfit(CourtCommand.Found founding, Context context) {
        if (founding.name().isBlank() || founding.name().length() > MAX_NAME) {
            return refuse("a name of " + founding.name().length() + " characters", "name it with 1 to " + MAX_NAME);
        }
        Optional<Refusal> unfit = founding.terms().unfit();
        if (founding.terms().hasSingleModel()) {
            unfit = unfit.or(() -> RulesFeature.REPLAYABLE_JUDGES.unlessEnacted(context.law()));
        }
        if (!founding.terms().jurors().isEmpty()) {
            unfit = unfit.or(
                    () -> RulesFeature.PROJECT_REPORTS.unlessEnacted(context.law(), "a court with named jurors"));
        }
        return founding.terms().images()
                ? unfit.or(() -> RulesFeature.JUDGED_IMAGES.unlessEnacted(context.law()))
                : unfit;
    }

    static Optional<Refusal> refuse(String found, String remedy) {
        return Optional.of(new Refusal(Code.INVALID_ARGUMENT, found, remedy));
    }

    @Override
    public Decision<CourtEvent> decide(CourtState state, CourtCommand command, Context context) {
        if (state instanceof Founded founded) {
            return command.accept(new CourtHandler(founded, context));
        }
        if (!(command instanceof CourtCommand.Found found)) {
            return Decision.refuse(Code.WRONG_PHASE, "the court is not founded", "found it first");
        }
        if (!context.sentBy(context.accountOf(found.owner().address()))) {
            return Decision.refuse(
                    Code.NOT_AUTHORISED,
                    context.origin() + " is not the account of " + found.owner().brief(),
                    "found it from its founder's own account");
        }
        Optional<Refusal> unfit = unfit(found, context);
        if (unfit.isPresent()) {
            return new Decision.Refused<>(unfit.get());
        }
        Acts<CourtEvent> acts =
                Acts.<CourtEvent>in(context).event(new CourtEvent.Begun(found.owner(), found.name(), found.terms()));
        // A court needs no money.
        found.backing().ifPresent(fund -> acts.send(context.sender(), new AccountCommand.Release(fund.lock(), 0)));
        return acts.accept();
    }

    @Override
    public CourtState evolve(CourtState state, CourtEvent event) {
        return event instanceof CourtEvent.Begun begun ? begun.begun() : event.evolve((Founded) state);
    }

    /** COURT-07, COURT-08: the text waits for a verdict, or the proposal has said what it is about. */
    @Override
    public Decision.Accepted<CourtEvent> onDone(CourtState state, Command ours, List<Event> events, Context context) {
        var sitting = new CourtTransition((Founded) state, context);
        Optional<Backing> referred = Referral.fees(ours);
        if (referred.isPresent()) {
            events.stream()
                    .filter(ProposalEvent.Referred.class::isInstance)
                    .forEach(about -> Referral.begin(referred.get(), (ProposalEvent.Referred) about, sitting, context));
        } else if (ours instanceof ProjectCommand.Describe asked
                && asked.report() instanceof CourtCommand.Report report) {
            events.stream()
                    .filter(ProjectEvent.Described.class::isInstance)
                    .forEach(facts -> ReportTrial.begin(report, (ProjectEvent.Described) facts, sitting, context));
        } else if (ours instanceof Challenge challenge) {
            events.stream()
                    .filter(ChallengeAdmitted.class::isInstance)
                    .forEach(facts -> sitting.open(
                            ReferredChallenge.filing(challenge, (ChallengeAdmitted) facts, sitting.state(), context)));
        } else if (ours instanceof ConstitutionCommand.Refer refer) {
            events.stream()
                    .filter(ConstitutionEvent.Referred.class::isInstance)
                    .forEach(about -> TextReview.begin(refer, (ConstitutionEvent.Referred) about, sitting, context));
        }
        return sitting.accepted();
    }

    /** An appeal that came too late costs nothing, and neither does what is not for this court to decide. */
    @Override
    public Decision.Accepted<CourtEvent> onBounce(CourtState state, Command ours, Refusal refusal, Context context) {
        var sitting = new CourtTransition((Founded) state, context);
        Optional<Backing> referred = Referral.fees(ours);
        if (referred.isPresent()) {
            sitting.release(Fund.of(referred.get()));
        } else if (ours instanceof ConstitutionCommand.Refer refer) {
            sitting.release(Fund.of(refer.fees()));
        } else if (ours instanceof Challenge challenge) {
            sitting.release(Fund.of(challenge.fees().orElseThrow()));
        } else if (ours instanceof ProjectCommand.Describe asked
                && asked.report() instanceof CourtCommand.Report report) {
            sitting.release(Fund.of(report.backing().orElseThrow()));
        } else if (ours instanceof ConstitutionCommand.Cite cite && cite.answer() instanceof CourtCommand.Hear hear) {
            sitting.release(hear.filing().fund());
        } else if (ours instanceof TrialCommand.Appeal) {
            sitting.state().trials().forEach((number, docket) -> {
                if (context.sentBy(docket.trial()) && !docket.over()) {
                    Fund last = docket.funds().get(docket.funds().size() - 1);
                    sitting.record(new CourtEvent.Declined(number));
                    sitting.release(last);
                }
            });
        }
        return sitting.accepted();
    }
}
