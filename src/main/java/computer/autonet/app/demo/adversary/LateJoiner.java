package computer.autonet.app.demo.adversary;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.engine.work.training.Duty;
import computer.autonet.engine.work.training.ParticipantContext;
import computer.autonet.engine.work.training.ProjectView;
import computer.autonet.engine.work.training.WorkEvent;
import computer.autonet.protocol.draw.Roster;
import computer.autonet.protocol.draw.SeededDraw;
import computer.autonet.protocol.draw.Seeds;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.project.Invitation;
import computer.autonet.protocol.project.Member;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.Proposal;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.role.Role;
import java.math.BigInteger;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * {@link Behaviour#LATE_JOINER}: waits until the seed of a draw is public, tries stakes until one would be drawn, and joins with that.
 * If it has no place then, it leaves at once, so that it would work only where it chose to.
 */
final class LateJoiner implements Duty {
    /** With three places and equal stakes hardly ever more than ten are needed. */
    private static final int MOST_TRIES = 1_000;

    private final ParticipantContext context;
    private final Identity me;
    private final Duty owed;

    /** The attempt whose draw it means to win. */
    private volatile @Nullable Hash chosen;

    /** @param owed what it does where it has won */
    LateJoiner(ParticipantContext context, Duty owed) {
        this.context = context;
        this.me = context.key().identity();
        this.owed = owed;
    }

    /** A draw whose seed everybody can compute. */
    private record Draw(Proposal proposal, Hash seed, int places) {}

    private Optional<Draw> draw(ProjectState.Founded project) {
        Stage stage = project.stage();
        if (context.role() == Role.SOLVER) {
            if (stage instanceof Stage.Drawing drawing) {
                return Optional.of(solvers(project, drawing.proposal(), drawing.beacon()));
            }
            return stage instanceof Stage.Running running && running.committees() == 0
                    ? Optional.of(solvers(project, running.proposal(), running.beacon()))
                    : Optional.empty();
        }
        if (context.role() == Role.AGGREGATOR || context.role() == Role.PROPOSER) {
            return stage instanceof Stage.Running running && running.seats().isPresent()
                    ? Optional.of(
                            context.role() == Role.AGGREGATOR ? aggregators(running) : proposers(project, running))
                    : Optional.empty();
        }
        return stage instanceof Stage.Running running
                ? committee(running)
                        .map(seats -> new Draw(
                                running.proposal(),
                                Seeds.committee(running.beacon(), seats.reference()),
                                project.terms().coordinators()))
                : Optional.empty();
    }

    private static Draw solvers(ProjectState.Founded project, Proposal proposal, Hash beacon) {
        return new Draw(
                proposal,
                Seeds.solvers(beacon, proposal.reference()),
                project.terms().solvers());
    }

    private static Draw aggregators(Stage.Running running) {
        Proposal proposal = running.proposal();
        return new Draw(
                proposal,
                Seeds.aggregators(running.beacon(), proposal.reference()),
                proposal.law().count(Parameter.AGGREGATORS));
    }

    /** Of the next round; all have equal weights. */
    private Draw proposers(ProjectState.Founded project, Stage.Running running) {
        return new Draw(
                running.proposal(),
                Seeds.proposers(running.beacon(), context.project(), project.round() + 1),
                project.terms().truths());
    }

    private static Optional<Invitation> committee(Stage.Running running) {
        return running.invitation().or(running::seats);
    }

    @Override
    public Optional<Amount> stake(ProjectView situation, Amount usual) {
        return draw(situation.project()).flatMap(draw -> winning(situation.project(), draw, usual));
    }

    private Optional<Amount> winning(ProjectState.Founded project, Draw draw, Amount least) {
        var places = new TreeMap<>(
                project.eligible(context.role(), draw.proposal().law()).places());
        for (int more = 0; more < MOST_TRIES; more++) {
            Amount stake = least.plus(new Amount(BigInteger.valueOf(more)));
            places.put(me, new Roster.Place(me.address(), stake));
            Roster roster = new Roster(places);
            if (new SeededDraw()
                    .draw(draw.seed(), context.role() == Role.PROPOSER ? roster.equally() : roster, draw.places())
                    .contains(me)) {
                context.tell(new WorkEvent.Misbehaved(
                        project.round(), "joins after the draw, with a stake that would have won"));
                chosen = draw.proposal().reference();
                return Optional.of(stake);
            }
        }
        return Optional.empty();
    }

    /** Whether it was asked in the attempt that it chose. */
    private boolean hasWon(ProjectState.Founded project) {
        Hash attempt = chosen;
        if (attempt == null) {
            return false;
        }
        Stage stage = project.stage();
        if (context.role() == Role.AGGREGATOR || context.role() == Role.PROPOSER) {
            return stillGoesOn(stage, attempt)
                    || stage instanceof Stage.Proposing proposing
                            && proposing.proposers().contains(me);
        }
        if (stage instanceof Stage.Drawing drawing) {
            return drawing.proposal().reference().equals(attempt)
                    && drawing.invitation().hasAsked(me);
        }
        return stage instanceof Stage.Running running
                && running.proposal().reference().equals(attempt)
                && (running.solvers().contains(me)
                        || committee(running)
                                .filter(seats -> seats.hasAsked(me))
                                .isPresent());
    }

    /** Only then can it know whether it has won. */
    private static boolean stillGoesOn(Stage stage, Hash attempt) {
        Stage running = stage instanceof Stage.Averaging averaging ? averaging.task() : stage;
        return running instanceof Stage.Running task
                && task.proposal().reference().equals(attempt);
    }

    @Override
    public CompletionStage<Void> perform(ProjectView situation) {
        if (hasWon(situation.project())) {
            return owed.perform(situation);
        }
        Member member = situation.project().roster().get(new MemberKey(context.role(), me));
        return member == null || member.leaving()
                ? NOTHING
                : Duty.done(context.submit(context.project(), new ProjectCommand.Leave(context.role())));
    }

    @Override
    public Optional<String> owed(ProjectView situation) {
        return hasWon(situation.project()) ? owed.owed(situation) : Optional.empty();
    }
}
