package computer.autonet.service.work;

import computer.autonet.base.Causes;
import computer.autonet.base.ProcessId;
import computer.autonet.client.RefusedException;
import computer.autonet.engine.work.training.Duties;
import computer.autonet.engine.work.training.Duty;
import computer.autonet.engine.work.training.ParticipantContext;
import computer.autonet.engine.work.training.ProjectView;
import computer.autonet.port.training.Examples;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.TaskState;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A bounty's solver. It recomputes the floor before its first update becomes public, and leaves if the floor is overstated (FIT-14). */
final class BountyHolder extends PrivateSolver {
    private final Consumer<String> notes;
    private final Consumer<Throwable> left;
    private volatile @Nullable ProjectView latest;
    private volatile Optional<FloorCheck.Finding> finding = Optional.empty();

    /** @param left is told why, once the holder has left and owes nothing more */
    static Duties duties(ProjectTerms promised, Consumer<String> notes, Consumer<Throwable> left) {
        return new Duties() {
            @Override
            public Duty solver(ParticipantContext context, Examples data) {
                return new BountyHolder(context, data, promised, notes, left);
            }
        };
    }

    private BountyHolder(
            ParticipantContext context,
            Examples data,
            ProjectTerms promised,
            Consumer<String> notes,
            Consumer<Throwable> left) {
        super(context, data, promised);
        this.notes = notes;
        this.left = left;
    }

    @Override
    public CompletionStage<Void> perform(ProjectView situation) {
        latest = situation;
        return super.perform(situation);
    }

    @Override
    protected CompletionStage<Void> reveal(ProcessId task, TaskState.Evidence evidence) {
        return super.reveal(task, evidence)
                .thenRun(
                        () -> finding.filter(FloorCheck.Finding::overstated)
                                .ifPresent(
                                        found -> left.accept(
                                                found.refusal(
                                                        "your update stayed secret, and you have left without a fine; get the stake back with account withdraw after its lock time"))));
    }

    @Override
    protected CompletionStage<Boolean> isWorthRevealing(TaskState.Evidence evidence, Supplier<byte[]> update) {
        return super.isWorthRevealing(evidence, update)
                .thenCompose(worth -> worth ? acceptsFloor(evidence) : CompletableFuture.completedFuture(false));
    }

    private CompletionStage<Boolean> acceptsFloor(TaskState.Evidence evidence) {
        return check(evidence)
                .thenCompose(checked ->
                        finding.filter(FloorCheck.Finding::overstated).isPresent()
                                ? leave().thenApply(done -> false)
                                : CompletableFuture.completedFuture(true));
    }

    private CompletionStage<Void> check(TaskState.Evidence evidence) {
        ProjectView situation = Objects.requireNonNull(latest);
        Optional<FloorCheck> check = FloorCheck.of(context.network(), situation.project());
        if (finding.isPresent() || check.isEmpty()) {
            return NOTHING;
        }
        long untilDeadline = situation.task().orElseThrow().state().deadline().orElseThrow()
                - context.network().timer().millis();
        long millis =
                Math.max(0, Math.min(untilDeadline, evidence.terms().phases().revealMillis()) / 2);
        ProjectTerms terms = situation.project().terms();
        // The copy on this machine comes first, so the owner cannot prevent the check by withdrawing the model.
        return check.get()
                .run(
                        context.trainer(),
                        () -> context.model(terms.initialModel(), terms.recipe()),
                        evidence.truths().values().stream().findFirst(),
                        millis)
                .thenAccept(found -> {
                    finding = found;
                    found.filter(each -> !each.overstated())
                            .map(FloorCheck.Finding::text)
                            .ifPresent(notes);
                });
    }

    /** Before the update is withheld, because that can end the attempt, and the next one would draw this holder again. */
    private CompletionStage<Void> leave() {
        return Duty.done(context.submit(context.project(), new ProjectCommand.Leave(Role.SOLVER)))
                .exceptionallyCompose(failure ->
                        Causes.of(failure) instanceof RefusedException refused && refused.is(Code.ALREADY_DONE)
                                ? NOTHING
                                : CompletableFuture.failedFuture(failure));
    }
}
