package computer.autonet.service.work;

import computer.autonet.base.Causes;
import computer.autonet.client.NetworkClient;
import computer.autonet.engine.work.training.RevealedRows;
import computer.autonet.ml.selection.BountyBaseline;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ModelDefinition;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.SavedModel;
import computer.autonet.port.training.Trainer;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.bounty.BountyStatus;
import computer.autonet.protocol.task.BountyFloor;
import computer.autonet.protocol.task.Truth;
import computer.autonet.support.UserError;
import computer.autonet.terminal.BountyText;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** A holder's recomputation of a bounty's floor from the test rows that were revealed first (FIT-13, FIT-14). */
record FloorCheck(NetworkClient client, ProjectState.Founded project, BountyFloor floor) {
    /**
     * @param overstated also true if the check fails or is late, because an owner can provoke that
     * @param text a sentence for the holder
     */
    record Finding(boolean overstated, String text) {
        UserError refusal(String remedy) {
            return new UserError("FLOOR_OVERSTATED", text, remedy);
        }
    }

    /** Empty unless the project is a bounty with a floor. */
    static Optional<FloorCheck> of(NetworkClient client, ProjectState.Founded project) {
        return BountyStatus.of(project)
                .flatMap(status -> status.terms().floor())
                .map(floor -> new FloorCheck(client, project, floor));
    }

    /**
     * Empty if no rows are revealed yet. A check that fails or runs out of time is a finding too, because the holder's deadline comes first.
     *
     * @param initial reads the bounty's initial model
     * @param current the set of the running attempt, if it is revealed
     */
    CompletionStage<Optional<Finding>> run(
            Trainer trainer, Supplier<CompletionStage<Parameters>> initial, Optional<Truth> current, long millis) {
        var result = new CompletableFuture<Optional<Finding>>();
        var unused = RevealedRows.first(client, project)
                .thenCompose(first -> first.or(() -> current)
                        .map(truth -> recompute(trainer, initial, truth, result).thenApply(Optional::of))
                        .orElseGet(() -> CompletableFuture.completedFuture(Optional.empty())))
                .whenComplete((finding, failure) -> result.complete(
                        failure == null
                                ? finding
                                : Optional.of(withheld(
                                        String.valueOf(Causes.of(failure).getMessage())))));
        return client.timer()
                .within(millis, result)
                .exceptionally(late -> Optional.of(withheld("the check did not end in time")));
    }

    private CompletionStage<Finding> recompute(
            Trainer trainer, Supplier<CompletionStage<Parameters>> initial, Truth truth, CompletableFuture<?> result) {
        var model = (ModelManifest) ModelDefinition.of(project.terms().recipe());
        return client.law()
                .thenCompose(law -> RevealedRows.read(client, model, truth, law)
                        .thenCombineAsync(
                                initial.get(),
                                (rows, parameters) -> {
                                    var start = new SavedModel(model, Map.of(), Map.of(), parameters);
                                    var baseline = new BountyBaseline(trainer, start, () -> !result.isDone());
                                    return rows.map(set -> compare(baseline, set))
                                            .orElseGet(() -> withheld("the first test rows are unreadable"));
                                },
                                client.timer().blocking()));
    }

    private Finding compare(BountyBaseline baseline, EncodedExamples revealed) {
        // An owner that has the stated rows reveals a set of this size. A smaller one would widen the bound.
        int expected = SlicedHoldout.bountySizes(floor.rows(), project.terms().rounds(), true)
                .get(0);
        int rows = revealed.count() >= expected ? floor.rows() : revealed.count();
        BountyBaseline.Bound bound = baseline.bound(revealed, rows);
        boolean overstated = !bound.admits(floor);
        return new Finding(
                overstated,
                String.format(
                        Locale.ROOT,
                        "the floor of %s is %s: the %,d revealed test rows remove %s of the loss, and %,d such rows would remove at most %s",
                        BountyText.percent(floor.removed()),
                        overstated ? "too high" : "plausible",
                        revealed.count(),
                        BountyText.percent(bound.removed()),
                        rows,
                        BountyText.percent(bound.highest())));
    }

    private static Finding withheld(String why) {
        return new Finding(true, "the floor cannot be checked, and may be too high: " + why);
    }
}
