package computer.autonet.service.train.bounty;

import computer.autonet.ml.data.dataset.ImportedData;
import computer.autonet.ml.selection.BountyBaseline;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.SavedModel;
import computer.autonet.port.training.Trainer;
import computer.autonet.protocol.project.bounty.BountyStatus;
import computer.autonet.service.train.TrainingListener;
import computer.autonet.service.train.plan.TrainingInputs;
import computer.autonet.service.train.record.ModelDelivery;
import computer.autonet.service.train.run.ProjectFollower;
import computer.autonet.service.work.SlicedHoldout;
import computer.autonet.support.Interruptibly;
import computer.autonet.terminal.BountyText;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The model of a bounty's test rows alone, which is saved in place of a worse one from the holders (FIT-15).
 *
 * @param saved trained on all test rows
 * @param scored the same with {@code --test}, and otherwise trained without the validation rows of {@code inputs}
 * @param reason why it is the better one
 */
public record OwnModel(SavedModel saved, SavedModel scored, ModelDelivery.LocalInputs inputs, String reason) {
    private static final int ROWS_PER_VALIDATION_ROW = 5;

    static BountyBaseline baseline(Trainer trainer, SavedModel initial) {
        return new BountyBaseline(trainer.withBlobs(initial.frozenSource()), initial, () -> true);
    }

    /** Empty if the bought model is at least as good, the project is no bounty with a floor, or this machine lacks its test rows. */
    public static Optional<OwnModel> ifBetter(
            Trainer trainer,
            ProjectFollower.Finished run,
            ModelDelivery.LocalInputs inputs,
            SavedModel bought,
            TrainingListener listener) {
        Optional<BountyStatus> status = run.bounty()
                .map(BountyShares::status)
                .filter(bounty -> bounty.terms().floor().isPresent());
        if (status.isEmpty()) {
            return Optional.empty();
        }
        if (inputs.read().isEmpty()) {
            if (status.get().nextFloorMicros() > 0) {
                listener.warning(
                        "the holders' model stayed below the floor; the owner's original command saves the better model of the test rows alone");
            }
            return Optional.empty();
        }
        listener.status("training on the test rows alone, for comparison");
        EncodedExamples rows = inputs.validation().get(0);
        BountyBaseline baseline = baseline(trainer, inputs.initial());
        BountyBaseline.Score alone = baseline.crossValidate(
                rows,
                SlicedHoldout.forBounty(rows, run.terms().rounds(), true)
                        .sizes()
                        .get(0));
        if (inputs.test().isEmpty()) {
            return alone.removed() > status.get().removed()
                    ? Optional.of(validated(
                            baseline,
                            inputs,
                            alone.stages(),
                            "they remove " + BountyText.percent(alone.removed()) + " of the loss, and the holders "
                                    + BountyText.percent(status.get().removed())))
                    : Optional.empty();
        }
        SavedModel own = baseline.train(rows, alone.stages());
        double ownLoss = loss(trainer, own, inputs.test().get(0));
        double boughtLoss = loss(trainer, bought, inputs.test().get(0));
        String reason = String.format(
                Locale.ROOT, "its loss on --test is %.4f, and that of the holders' model %.4f", ownLoss, boughtLoss);
        return ownLoss < boughtLoss ? Optional.of(new OwnModel(own, own, inputs, reason)) : Optional.empty();
    }

    /** A score on rows that the model has learned would be far too good. */
    private static OwnModel validated(
            BountyBaseline baseline, ModelDelivery.LocalInputs inputs, int stages, String reason) {
        EncodedExamples rows = inputs.validation().get(0);
        EncodedExamples heldOut = part(rows, true);
        var read = new TrainingInputs(
                inputs.initial(), new ImportedData(List.of(), 0, heldOut, List.of(), 0), inputs.data());
        return new OwnModel(
                baseline.train(rows, stages),
                baseline.train(part(rows, false), stages),
                new ModelDelivery.LocalInputs(
                        inputs.initial(),
                        inputs.data(),
                        List.of(),
                        List.of(heldOut),
                        inputs.encoder(),
                        inputs.cipher(),
                        inputs.source(),
                        Optional.of(read)),
                reason);
    }

    private static EncodedExamples part(EncodedExamples rows, boolean heldOut) {
        return rows.select(IntStream.range(0, rows.count())
                .filter(row -> (row % ROWS_PER_VALIDATION_ROW == 0) == heldOut)
                .toArray());
    }

    private static double loss(Trainer trainer, SavedModel model, EncodedExamples rows) {
        return Interruptibly.join(trainer.withBlobs(model.frozenSource())
                        .measure(model.manifest(), model.parameters().toArray(), rows))
                .loss();
    }

    /** Whether the scores are those of another model than the saved one. */
    public boolean isRefitted() {
        return inputs.test().isEmpty();
    }
}
