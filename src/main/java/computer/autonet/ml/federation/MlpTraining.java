package computer.autonet.ml.federation;

import computer.autonet.ml.data.dataset.MemberTable;
import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.ml.data.dataset.encode.Preprocessing.ClassTarget;
import computer.autonet.ml.data.dataset.encode.Preprocessing.TargetEncoding;
import computer.autonet.ml.model.CpuModel;
import computer.autonet.ml.model.DenseNetwork;
import computer.autonet.ml.model.RandomExamples;
import computer.autonet.ml.model.TableInputs;
import computer.autonet.ml.model.mlp.MlpFamily;
import computer.autonet.port.federation.StudyOptions;
import computer.autonet.port.federation.StudySettings;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.SavedModel;
import computer.autonet.protocol.learning.Parameters;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntToDoubleFunction;

/** Trains a table's MLP: by averaging, or by adding gradients if the members have a budget or different classes. */
record MlpTraining(StudySettings study, MemberTable table, TargetEncoding target) {
    /** Clipping harder biases a classifier toward the majority class. */
    private static final double CLIP_NORM = 6;

    private static final double GRADIENT_RATE = 0.03;

    List<StudyPreview.Sum> sums() {
        if (needsGradients(study.epsilon().isPresent())) {
            return List.of(GradientRounds.PREVIEW);
        }
        return dependsOnClasses()
                ? List.of(
                        ClassCoverage.preview(StudyPolicy.of(study)),
                        AveragingRounds.PREVIEW,
                        new StudyPreview.Sum("rounds, if members lack classes", GradientRounds.PREVIEW.discloses()))
                : List.of(AveragingRounds.PREVIEW);
    }

    JointModel train(BudgetedSums sums, JointSchema schema, int[] rows, int[] heldOut) throws InterruptedException {
        Preprocessing preprocessing = schema.preprocessing();
        Map<String, byte[]> files = Map.of(Preprocessing.FILE, preprocessing.toBytes());
        var family = new MlpFamily();
        ModelManifest manifest = family.design(new ModelFamily.Request(
                        StudyRows.references(files),
                        RandomExamples.of(preprocessing.schema(), 1, StudyRows.SEED),
                        Math.round(schema.rows()),
                        Optional.empty(),
                        0))
                .manifest();
        var model = (CpuModel) family.open(manifest, Map.of(), 1);
        Optional<EncodedExamples> own =
                rows.length == 0 ? Optional.empty() : Optional.of(table.encode(preprocessing, rows));
        Optional<EncodedExamples> unseen =
                heldOut.length == 0 ? Optional.empty() : Optional.of(table.encode(preprocessing, heldOut));
        var validation = new RoundSums.HeldOut(
                heldOut,
                parameters -> model.evaluate(parameters, unseen.orElseThrow()).losses());
        StudyPolicy policy = StudyPolicy.of(study);
        RoundSums.Kept kept;
        if (needsGradients(sums.isPrivate())
                || (dependsOnClasses()
                        && ClassCoverage.isUneven(
                                sums, policy, table.label(), study.classes().size(), rows, schema.rows()))) {
            var gradient = new ClippedGradient(
                    (DenseNetwork) model.network(),
                    target.schema(),
                    sums.isPrivate() ? CLIP_NORM : ClippedGradient.MAX_NORM);
            var rounds = new GradientRounds(
                    gradient,
                    study.rounds().orElse(GradientRounds.DEFAULT_ROUNDS),
                    GRADIENT_RATE,
                    sums.isPrivate() ? 0 : model.penalty() * schema.rows());
            kept = rounds.train(
                    policy,
                    sums,
                    model.initial(StudyRows.SEED),
                    dense(manifest.schema(), own, i -> sums.weight(rows[i])),
                    schema.rows(),
                    validation);
        } else {
            var even = AveragingRounds.of(study, manifest, schema.rows(), sums.members());
            AveragingRounds rounds = policy.keepsBestRound() && hasDefaultSchedule() ? even.withShortStart() : even;
            kept = rounds.train(policy, sums, model, model.initial(StudyRows.SEED), own, validation);
        }
        return new JointModel(
                new SavedModel(manifest, Map.of(), files, Parameters.of(kept.parameters())), kept.history());
    }

    /** A study that sets its rounds or steps has chosen averaging. */
    private boolean dependsOnClasses() {
        return study.options().training() == StudyOptions.Training.AUTO
                && hasDefaultSchedule()
                && target instanceof ClassTarget;
    }

    private boolean hasDefaultSchedule() {
        return study.rounds().isEmpty() && study.steps().isEmpty();
    }

    private boolean needsGradients(boolean noisy) {
        return noisy || study.options().training() == StudyOptions.Training.GRADIENTS;
    }

    private static ClippedGradient.Examples dense(
            ExampleSchema schema, Optional<EncodedExamples> own, IntToDoubleFunction weights) {
        ExampleSchema.Features features = schema.input().featurePart().orElseThrow();
        int width = TableInputs.width(features);
        return new ClippedGradient.Examples(
                own.map(EncodedExamples::count).orElse(0),
                rows -> TableInputs.oneHot(features, width, own.orElseThrow(), rows),
                schema.target() instanceof ExampleSchema.Classes
                        ? row -> own.orElseThrow().label(row)
                        : row -> own.orElseThrow().target(row),
                weights);
    }
}
