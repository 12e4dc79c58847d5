package computer.autonet.protocol.project;

import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.challenge.ChallengeOutcome;
import computer.autonet.protocol.challenge.ChallengeTerms;
import computer.autonet.protocol.challenge.ChallengeVerdict;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Context;
import computer.autonet.protocol.process.Decision;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.protocol.process.RulesFeature;
import computer.autonet.protocol.project.policy.RoundPolicies;
import computer.autonet.protocol.task.TaskResult;
import computer.autonet.protocol.task.Update;
import computer.autonet.protocol.task.VerificationPolicy;
import computer.autonet.protocol.task.VoidReason;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Holds a round's pay, admits challenges of the round, enforces their verdicts, and settles it. */
public final class RoundChallenges {
    private final ProjectTransition progress;
    private final Context context;

    public RoundChallenges(ProjectTransition progress) {
        this.progress = progress;
        this.context = progress.context();
    }

    /** CHAL-03: why the project would refuse a challenge of this work now, if so. */
    public static Optional<Refusal> unfit(ProjectState.Founded project, ContestedWork work, long nowMillis) {
        ProjectTerms terms = project.terms();
        if (RoundPolicies.settlement(terms).court().isEmpty()) {
            return ProjectTerms.no(
                    "the project names no court, so its rounds are final when published",
                    "use task repeat to check an update");
        }
        Optional<PendingRound> round =
                project.nonFinal().of(work.task()).filter(held -> nowMillis < held.closesMillis());
        if (round.isEmpty()) {
            return Optional.of(new Refusal(
                    Code.WRONG_PHASE,
                    "no challenge window is open for " + work.task().brief(),
                    "challenge a published round before its window closes; see project show"));
        }
        VerificationPolicy verification = RoundPolicies.verification(terms);
        Optional<Refusal> unverifiable = work.solver().flatMap(solver -> verification.unfitUpdateChallenge());
        if (unverifiable.isPresent()) {
            return unverifiable;
        }
        if (!round.get().liability().covers(work)) {
            return ProjectTerms.no(
                    work.describe() + " was not accepted, or is already convicted",
                    "see task show for the accepted updates");
        }
        int segments = work.solver().isPresent() ? verification.scope().tracedSegments() : 0;
        return work.segment() >= 0 && work.segment() <= segments
                ? Optional.empty()
                : ProjectTerms.no(
                        "there is no segment " + work.segment(),
                        segments == 0
                                ? "name none: this work is checked as a whole"
                                : "name one from 1 to " + segments);
    }

    private ChallengeTerms terms() {
        return progress.state().terms().challenges().orElseThrow();
    }

    /** CHAL-02. */
    public void hold(Stage.Averaging averaging, ProjectCommand.Published published, List<Earning> earnings) {
        TaskResult result = averaging.result();
        var liability = new RoundLiability(
                published.reference(),
                result.sampleBeacon(),
                result.accepted().stream().map(Update::solver).toList(),
                List.copyOf(result.dividends().keySet()),
                published.signers(),
                published.wrong());
        long now = context.timestampMillis();
        progress.record(new ProjectEvent.PayHeld(new PendingRound(
                progress.state().round(),
                averaging.task().task(),
                progress.state().escrow().lock(),
                now,
                now + terms().windowMillis(),
                0,
                earnings,
                liability,
                Optional.empty())));
    }

    private boolean isFromCourt() {
        return RoundPolicies.settlement(progress.state().terms())
                .court()
                .filter(context::sentBy)
                .isPresent();
    }

    private static Decision<ProjectEvent> notFromCourt() {
        return Decision.refuse(
                Code.NOT_AUTHORISED,
                "the sender is not the project's court",
                "file the challenge at the court that project show names");
    }

    Decision<ProjectEvent> admit(ProjectCommand.ChallengeWork command) {
        if (!isFromCourt() || command.fees().isEmpty()) {
            return notFromCourt();
        }
        ProjectState.Founded project = progress.state();
        Optional<Refusal> unfit = unfit(project, command.work(), context.timestampMillis());
        if (unfit.isPresent()) {
            return new Decision.Refused<>(unfit.get());
        }
        PendingRound round = project.nonFinal().of(command.work().task()).orElseThrow();
        List<Hash> accused = round.liability().members().stream()
                .flatMap(member -> Stream.of(
                        member.identity().address(),
                        Tables.at(project.roster(), member).owner()))
                .distinct()
                .toList();
        progress.record(new ProjectEvent.Challenged(
                command.work(), new Identity(command.fees().get().owner()), accused, round.publishedMillis()));
        return progress.accepted();
    }

    /** CHAL-05. */
    Decision<ProjectEvent> enforce(ProjectCommand.Adjudge command) {
        Optional<PendingRound> tried =
                progress.state().nonFinal().of(command.work().task()).filter(held -> held.openChallenges() > 0);
        if (!isFromCourt() || command.verdict().isEmpty() || tried.isEmpty()) {
            return notFromCourt();
        }
        PendingRound round = tried.get();
        ChallengeVerdict verdict = command.verdict().get();
        List<MemberKey> convicted = round.liability()
                .convicted(command.work(), verdict.outcome(), progress.state().terms());
        progress.record(new ProjectEvent.ChallengeEnded(
                command.work(), verdict, convicted, closesMillis(round, verdict.outcome())));
        if (!convicted.isEmpty()) {
            boolean slashed = punish(convicted, verdict.outcome(), command.challenger());
            boolean withdrew = withdraw(round.round(), verdict.trial());
            if (slashed || withdrew) {
                restart();
            }
        }
        settleDue();
        return progress.accepted();
    }

    /** CHAL-07: a trial without a ruling must not use up the window. */
    private long closesMillis(PendingRound round, ChallengeOutcome outcome) {
        long extended = Math.min(
                context.timestampMillis() + terms().windowMillis(),
                round.publishedMillis() + terms().longestWindowMillis());
        return outcome == ChallengeOutcome.UNDECIDED ? Math.max(round.closesMillis(), extended) : round.closesMillis();
    }

    /** Returns whether any stake was slashed. A missing blob proves no lie, so it costs at most the charge for silence. */
    private boolean punish(List<MemberKey> convicted, ChallengeOutcome outcome, Identity challenger) {
        var penalties = new StakePenalties(progress);
        if (outcome == ChallengeOutcome.UNAVAILABLE) {
            if (!mayBeLostData()) {
                penalties.chargeWithholding(context.law(), convicted);
            }
            return false;
        }
        boolean slashed = false;
        for (MemberKey member : convicted) {
            slashed |= !penalties
                    .slashWithBounty(context.law(), member, List.of(challenger))
                    .isZero();
        }
        return slashed;
    }

    /** CHAL-10: jurors cannot tell data that its solver withheld from data that the cluster lost. */
    private boolean mayBeLostData() {
        return RulesFeature.ROUND_REMEDIES.isEnacted(context.law())
                && RoundPolicies.verification(progress.state().terms()).needsSolversData();
    }

    /** CHAL-06. If the round is already withdrawn, the later models that still stand do not descend from it. */
    private boolean withdraw(int first, ProcessId trial) {
        ProjectState.Founded project = progress.state();
        if (project.isWithdrawn(first)) {
            return false;
        }
        progress.record(new ProjectEvent.ModelsWithdrawn(
                IntStream.rangeClosed(first, project.models().size())
                        .filter(round -> !project.isWithdrawn(round))
                        .boxed()
                        .toList(),
                trial));
        return true;
    }

    /** CHAL-06: the running attempt has a withdrawn base, or draws by stakes that are gone. A false base may also have caused a pause. */
    private void restart() {
        Stage stage = progress.state().stage();
        if (stage.lapses()) {
            new AttemptFinisher(progress).abandon(VoidReason.CHALLENGE_UPHELD);
        }
        if (stage instanceof Stage.Paused) {
            progress.record(new ProjectEvent.Gathering());
        }
        if (!(stage instanceof Stage.Complete)) {
            progress.openAttempt();
        }
    }

    /** CHAL-02: pays every round whose turn has come. */
    void settleDue() {
        if (!isOldestDue()) {
            return;
        }
        while (isOldestDue()) {
            PendingRound oldest = progress.state().nonFinal().pending().get(0);
            // CHAL-11: a conviction of the average has cleared its dissenters.
            PendingRound round = oldest.withoutPayOf(oldest.liability().dissenters());
            new StakePenalties(progress).slash(context.law(), round.liability().dissenters(), Optional.empty());
            if (!round.earnings().isEmpty()) {
                new AttemptFinisher(progress).pay(round.lock(), round.earnings());
            }
            RoundPolicies.pay(progress.state().terms()).release(progress, round.lock());
            progress.record(new ProjectEvent.RoundSettled(round.round(), round.earnings()));
        }
        progress.afterSettlement();
    }

    private boolean isOldestDue() {
        long due = progress.state().nonFinal().dueMillis();
        return due > 0 && due <= context.timestampMillis();
    }
}
