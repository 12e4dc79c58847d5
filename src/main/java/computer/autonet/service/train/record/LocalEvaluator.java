package computer.autonet.service.train.record;

import computer.autonet.ml.data.dataset.advice.ScoreCaveat;
import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.ml.evaluation.HeldOutMetrics;
import computer.autonet.ml.evaluation.PermutationImportance;
import computer.autonet.ml.evaluation.PermutationImportance.ColumnEffect;
import computer.autonet.ml.folder.RecordVersion;
import computer.autonet.ml.model.ClassWeights;
import computer.autonet.ml.report.ModelEvaluation;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.SavedModel;
import computer.autonet.port.training.Trainer;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.service.train.plan.TrainingInputs;
import computer.autonet.support.Interruptibly;
import computer.autonet.support.ProgressMeter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Measures a model on the owner's machine. A local run shares its trainer, and so the cached features of a frozen encoder. */
final class LocalEvaluator {
    private final Trainer trainer;
    private final ModelManifest manifest;
    private final Preprocessing preprocessing;
    private final float[] parameters;

    LocalEvaluator(Trainer trainer, SavedModel model) {
        this.trainer = trainer.withBlobs(model.frozenSource());
        this.manifest = model.manifest();
        this.preprocessing = Preprocessing.from(model.preprocessing());
        this.parameters = model.parameters().toArray();
    }

    /** The schema's metric over all examples. */
    double metric(List<EncodedExamples> sets) {
        long count = sets.stream().mapToLong(EncodedExamples::count).sum();
        try (var meter = ProgressMeter.start("evaluating", count, "examples")) {
            return manifest.schema()
                    .metric()
                    .over(sets.stream()
                            .map(set -> meter.part(set.count(), () -> measure(set)))
                            .toList());
        }
    }

    /** Empty unless the model is supervised and this machine has held-out data. The first version knows no weights, groups or caveats. */
    Optional<ModelEvaluation> evaluate(ModelDelivery.LocalInputs inputs, RecordVersion version) {
        boolean first = version == RecordVersion.V1;
        Optional<TrainingInputs> read = inputs.read().filter(any -> !first);
        // Users choose columns by their importance, which should not use up the test set.
        List<EncodedExamples> shuffled = inputs.validation().isEmpty() ? inputs.test() : inputs.validation();
        return HeldOutMetrics.measure(
                        manifest.schema(),
                        inputs.heldOut(),
                        read.map(known -> known.data().groups()).orElse(List.of()),
                        part -> Interruptibly.join(trainer.predict(manifest, parameters, part)))
                .map(metrics -> new ModelEvaluation(
                        first ? HeldOutMetrics.Measured.of(metrics.unweighted()) : metrics,
                        inputs.heldOutName(),
                        preprocessing.target(),
                        ClassWeights.of(manifest).isBalanced(),
                        importance(shuffled.get(0)),
                        first ? List.of() : caveats(inputs),
                        version));
    }

    private List<ScoreCaveat> caveats(ModelDelivery.LocalInputs inputs) {
        List<ScoreCaveat> caveats =
                new ArrayList<>(inputs.read().map(TrainingInputs::caveats).orElse(List.of()));
        inputs.unchanged(Parameters.of(parameters)).ifPresent(caveats::add);
        return caveats;
    }

    private List<ColumnEffect> importance(EncodedExamples examples) {
        Optional<Preprocessing.TableInput> table = preprocessing.input().tablePart();
        Optional<Preprocessing.TextInput> text = preprocessing.input().textPart();
        if (table.isEmpty()
                || (text.isPresent() && !ModelFamily.named(manifest.family()).cachesEmbeddings(manifest))) {
            return List.of();
        }
        List<String> sources = new ArrayList<>(table.get().sources());
        text.ifPresent(input -> sources.add(input.column()));
        return PermutationImportance.measure(
                examples,
                sources,
                manifest.costPerExample(),
                part -> measure(part).losses());
    }

    private Trainer.Measured measure(EncodedExamples examples) {
        return Interruptibly.join(trainer.measure(manifest, parameters, examples));
    }
}
