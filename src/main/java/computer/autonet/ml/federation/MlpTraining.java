package computer.autonet.ml.federation;

import computer.autonet.ml.data.dataset.MemberTable;
import computer.autonet.ml.data.dataset.Preprocessing;
import computer.autonet.ml.data.dataset.Preprocessing.ClassTarget;
import computer.autonet.ml.data.dataset.Preprocessing.TargetEncoding;
import computer.autonet.ml.model.CpuModel;
import computer.autonet.ml.model.DenseNetwork;
import computer.autonet.ml.model.RandomExamples;
import computer.autonet.ml.model.TableInputs;
import computer.autonet.ml.model.mlp.MlpFamily;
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

/** Trains a table's MLP: by averaging, or by adding gradients if the members have a budget or different classes. */
record MlpTraining(StudySettings study, MemberTable table, TargetEncoding target) {
    /** Clipping harder biases a classifier toward the majority class. */
    private static final double CLIP_NORM = 6;

    private static final double GRADIENT_RATE = 0.03;

    List<StudyPreview.Sum> sums() {
        return List.of(study.epsilon().isPresent() ? GradientRounds.PREVIEW : AveragingRounds.PREVIEW);
    }

    TrainedModel train(BudgetedSums sums, JointSchema schema, int[] rows, int[] heldOut) throws InterruptedException {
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
        float[] parameters;
        String training;
        if (sums.isPrivate() || cannotAverage(sums, rows)) {
            var gradient = new ClippedGradient(
                    (DenseNetwork) model.network(),
                    target.schema(),
                    sums.isPrivate() ? CLIP_NORM : ClippedGradient.MAX_NORM);
            var rounds = new GradientRounds(
                    gradient,
                    study.rounds().orElse(GradientRounds.DEFAULT_ROUNDS),
                    GRADIENT_RATE,
                    sums.isPrivate() ? 0 : model.penalty() * schema.rows());
            parameters =
                    rounds.train(sums, model.initial(StudyRows.SEED), dense(manifest.schema(), own), schema.rows());
            training = rounds.describe();
        } else {
            var rounds = AveragingRounds.of(study, manifest, schema.rows(), sums.members());
            parameters = rounds.train(sums, model, model.initial(StudyRows.SEED), own);
            training = rounds.describe();
        }
        return new TrainedModel(
                new SavedModel(manifest, Map.of(), files, Parameters.of(parameters)), TrainingHistory.of(training));
    }

    /** A study that sets its rounds or steps has chosen averaging. */
    private boolean cannotAverage(BudgetedSums sums, int[] rows) throws InterruptedException {
        return study.rounds().isEmpty()
                && study.steps().isEmpty()
                && target instanceof ClassTarget classes
                && ClassCoverage.isUneven(sums, table.label(), classes.labels().size(), rows);
    }

    private static ClippedGradient.Examples dense(ExampleSchema schema, Optional<EncodedExamples> own) {
        ExampleSchema.Features features = schema.input().featurePart().orElseThrow();
        int width = TableInputs.width(features);
        return new ClippedGradient.Examples(
                own.map(EncodedExamples::count).orElse(0),
                rows -> TableInputs.oneHot(features, width, own.orElseThrow(), rows),
                schema.target() instanceof ExampleSchema.Classes
                        ? row -> own.orElseThrow().label(row)
                        : row -> own.orElseThrow().target(row));
    }
}
