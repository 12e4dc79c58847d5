package computer.autonet.service.work;

import computer.autonet.base.Causes;
import computer.autonet.client.Failures;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.RefusedException;
import computer.autonet.engine.work.training.RevealedRows;
import computer.autonet.ml.selection.BountyBaseline;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ModelDefinition;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.SavedModel;
import computer.autonet.port.training.Trainer;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.project.BountyStatus;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.task.BountyFloor;
import computer.autonet.protocol.task.Truth;
import computer.autonet.support.UserError;
import computer.autonet.terminal.BountyText;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/** A holder's recomputation of a bounty's floor from the test rows that were revealed first (FIT-13, FIT-14). */
record FloorCheck(NetworkClient client, ProjectState.Founded project, BountyFloor floor) {
    /**
     * @param overstated also true if the owner's rows or model are unavailable, because an owner could otherwise prevent the check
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
        var downloading = new AtomicBoolean();
        var unused = RevealedRows.first(client, project)
                .thenCompose(first -> first.or(() -> current)
                        .map(truth -> recompute(trainer, initial, truth, result, downloading)
                                .thenApply(Optional::of))
                        .orElseGet(() -> CompletableFuture.completedFuture(Optional.empty())))
                .whenComplete((finding, failure) -> result.complete(
                        failure == null ? finding : Optional.of(failed(Causes.of(failure), downloading.get()))));
        return client.timer()
                .within(millis, result)
                .exceptionally(late -> Optional.of(
                        downloading.get()
                                ? withheld("the first test rows or the initial model did not arrive in time")
                                : unchecked("this machine needs more time than the deadline allows")));
    }

    /** @param downloading set while the check waits for the owner's blobs */
    private CompletionStage<Finding> recompute(
            Trainer trainer,
            Supplier<CompletionStage<Parameters>> initial,
            Truth truth,
            CompletableFuture<?> result,
            AtomicBoolean downloading) {
        var model = (ModelManifest) ModelDefinition.of(project.terms().recipe());
        return client.law().thenCompose(law -> {
            downloading.set(true);
            return RevealedRows.read(client, model, truth, law)
                    .thenCombineAsync(
                            initial.get(),
                            (rows, parameters) -> {
                                downloading.set(false);
                                var start = new SavedModel(model, Map.of(), Map.of(), parameters);
                                var baseline = new BountyBaseline(trainer, start, () -> !result.isDone());
                                return rows.map(set -> compare(baseline, set))
                                        .orElseGet(() -> withheld("the first test rows are unreadable"));
                            },
                            client.timer().blocking());
        });
    }

    /** A gateway that is busy or out of reach says nothing about the owner's blobs. */
    private static Finding failed(Throwable cause, boolean downloading) {
        boolean unavailable =
                Failures.isOfOthers(cause) || (cause instanceof RefusedException refused && !refused.is(Code.FULL));
        return downloading && unavailable
                ? withheld("the network does not deliver the first test rows or the initial model")
                : unchecked(String.valueOf(cause.getMessage()));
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

    private static Finding unchecked(String why) {
        return new Finding(
                false, "warning: the floor could not be recomputed (" + why + "), so only the owner vouches for it");
    }
}
