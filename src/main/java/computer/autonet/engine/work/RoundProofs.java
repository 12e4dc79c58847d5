package computer.autonet.engine.work;

import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.client.Freshness;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.ProvedFacts;
import computer.autonet.engine.work.training.Duty;
import computer.autonet.engine.work.training.ParticipantContext;
import computer.autonet.engine.work.training.WorkEvent;
import computer.autonet.protocol.process.ProcessState;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.policy.RoundPolicies;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.Safeguards;
import computer.autonet.protocol.task.TaskState;
import computer.autonet.protocol.task.TaskTerms;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Checks what decides who can read a participant's work (WORK-34). The participant follows its logs live, and waits for a checkpoint
 * for a new project, for seats that have not had its data before, and before it reveals a bounty's test rows or update.
 */
final class RoundProofs {
    private enum Source {
        OWNER,
        SHARED,
        PRIVATE
    }

    private final ParticipantContext context;
    private final NetworkClient network;

    /** The seats that got the data key last, which is the same in every round. */
    private volatile Map<Identity, Hash> readers = Map.of();

    private volatile ProjectState.@Nullable Founded proved;

    RoundProofs(ParticipantContext context) {
        this.context = context;
        this.network = context.network();
    }

    /** A solver with its own data proves the base model before it commits, and the seats before it shares. */
    static void requireTime(ParticipantContext context, ProjectTerms terms) {
        if (revealsForBounty(context, terms)) {
            ProvedFacts.requireTime(context.network(), terms.phases().revealMillis());
        }
        if (context.role() == Role.SOLVER && source(terms) != Source.OWNER) {
            long commit = terms.phases().commitMillis();
            long shortest = source(terms) == Source.SHARED
                    ? Math.min(commit, terms.phases().revealMillis())
                    : commit;
            ProvedFacts.lackOfTime(context.network(), shortest).ifPresent(risk -> {
                if (terms.bounty().isPresent()) {
                    throw risk;
                }
                context.tell(new WorkEvent.Troubled(risk.code() + ": " + risk.detail()
                        + "; so a round's base model and draw are unverified, and a dishonest gateway could learn your data."
                        + " For proofs, choose a project with longer phases"));
            });
        }
    }

    /** A holder that saw a bounty's test rows, or another's update, before it committed could earn without data. */
    private static boolean revealsForBounty(ParticipantContext context, ProjectTerms terms) {
        return terms.bounty().isPresent() && (context.role() == Role.PROPOSER || context.role() == Role.SOLVER);
    }

    private boolean awaitsReveal(TaskState state) {
        return context.role() == Role.PROPOSER
                ? state instanceof TaskState.AwaitingTruth truth && truth.awaits(context.me())
                : state instanceof TaskState.AwaitingSolutions solutions
                        && solutions.evidence().commitments().containsKey(context.me())
                        && !solutions.evidence().answered().contains(context.me());
    }

    CompletionStage<Void> confirmTerms(ProjectState.Founded shown) {
        ProjectState.Founded known = proved;
        return known != null
                        && known.terms().equals(shown.terms())
                        && known.owner().equals(shown.owner())
                ? Duty.NOTHING
                : ProvedFacts.confirmTerms(network, context.project(), shown).thenRun(() -> proved = shown);
    }

    /** Checks a task against its project, whose terms are confirmed. */
    CompletionStage<Void> confirmTask(ProjectState.Founded project, ProcessState<?> task) {
        if (!network.verifies()) {
            return Duty.NOTHING;
        }
        var state = (TaskState) task.domain();
        if (TaskState.termsOf(state).filter(terms -> !belongsTo(project, terms)).isPresent()) {
            throw network.lie("shows terms for " + task.id().brief() + " that are not its project's");
        }
        if (revealsForBounty(context, project.terms()) && awaitsReveal(state)) {
            return network.proofs().confirm(task.id(), task.nextSlot(), task.head());
        }
        if (context.role() != Role.SOLVER
                || !(state instanceof TaskState.Sharing sharing && sharing.awaits(context.me()))
                || source(project.terms()) != Source.SHARED) {
            return Duty.NOTHING;
        }
        Map<Identity, Hash> seats = sharing.seating().evidence().keys();
        return readers.entrySet().containsAll(seats.entrySet())
                ? Duty.NOTHING
                : confirmSeats(project.terms(), task, seats).thenRun(() -> readers = seats);
    }

    /** The draw decides nothing if it seats every coordinator. Without time to prove it, any certified coordinator may read. */
    private CompletionStage<Void> confirmSeats(ProjectTerms terms, ProcessState<?> task, Map<Identity, Hash> seats) {
        return network.at(Freshness.RECENT)
                .state(context.project(), ProjectState.Founded.class)
                .thenCompose(certified -> {
                    Map<Identity, Hash> staked =
                            certified.map(RoundProofs::coordinators).orElse(Map.of());
                    boolean skipsDraw = staked.size() <= terms.coordinators()
                            || ProvedFacts.isTooShort(network, terms.phases().revealMillis());
                    return skipsDraw && staked.entrySet().containsAll(seats.entrySet())
                            ? Duty.NOTHING
                            : network.proofs().confirm(task.id(), task.nextSlot(), task.head());
                });
    }

    /** The hash of each coordinator's encryption key. */
    private static Map<Identity, Hash> coordinators(ProjectState.Founded project) {
        Map<Identity, Hash> keys = new HashMap<>();
        project.roster().forEach((who, member) -> {
            if (who.role() == Role.COORDINATOR) {
                member.pledge().ifPresent(key -> keys.put(who.identity(), key));
            }
        });
        return keys;
    }

    private boolean belongsTo(ProjectState.Founded project, TaskTerms task) {
        ProjectTerms terms = project.terms();
        return task.project().equals(context.project())
                && source(task) == source(terms)
                && RoundPolicies.access(task).equals(RoundPolicies.access(project))
                && task.safeguards().equals(terms.safeguards().map(Safeguards::forTask))
                && task.samples() == terms.samples()
                && task.recipe().model().equals(terms.recipe().model())
                && task.recipe().manifest().equals(terms.recipe().manifest())
                && (source(terms) == Source.OWNER
                        || task.recipe().learningRateMicros() == terms.recipe().learningRateMicros())
                && task.recipe().steps() == terms.recipe().steps()
                && task.recipe().batch() == terms.recipe().batch();
    }

    private static Source source(ProjectTerms terms) {
        return RoundPolicies.select(terms, () -> Source.OWNER, () -> Source.SHARED, () -> Source.PRIVATE);
    }

    private static Source source(TaskTerms terms) {
        return RoundPolicies.select(terms, () -> Source.OWNER, () -> Source.SHARED, () -> Source.PRIVATE);
    }
}
