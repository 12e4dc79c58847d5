package computer.autonet.ml.federation;

import computer.autonet.ml.data.dataset.ParsedColumn;
import computer.autonet.ml.data.dataset.encode.Preprocessing.ClassTarget;
import computer.autonet.ml.data.dataset.encode.Preprocessing.NumberTarget;
import computer.autonet.ml.data.dataset.encode.Preprocessing.TargetEncoding;
import computer.autonet.ml.model.CpuModel;
import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.port.federation.SecureSums;
import computer.autonet.port.federation.StudySettings;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.MemoryAllowance;
import computer.autonet.port.training.TrainableModel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Texts or images, on whose frozen embeddings the members train a linear head (FEDL-05). They add gradients also without a budget,
 * because averaging local models loses accuracy when members have different classes.
 */
final class EmbeddedRows implements ExampleRows {
    /** The root mean square length of the centred embeddings on which the head is trained. */
    private static final double LENGTH = 4;
    /** The width at which the learning rates were chosen. */
    private static final double USUAL_WIDTH = 384;
    /** Bounds the scaling when noise makes the mean as long as the embeddings. */
    private static final double MIN_SPREAD = 0.02;

    private record Tuning(double rate, double prior, double clipNorm) {
        /** Chosen on validation rows of banking77's training set. */
        static Tuning of(boolean classes, boolean noisy) {
            if (noisy) {
                return classes ? new Tuning(0.08, 0.5, 1.5) : new Tuning(0.03, 20, 3);
            }
            return new Tuning(classes ? 0.3 : 0.1, classes ? 2 : 20, ClippedGradient.MAX_NORM);
        }
    }

    private final StudySettings study;
    private final PretrainedStart start;
    private final MemberExamples examples;
    private final CpuModel model;
    private final LinearHead head;
    private final TargetEncoding unscaled;
    private final List<float[]> embeddings = new ArrayList<>();

    EmbeddedRows(StudySettings study, PretrainedStart start, MemberExamples examples, CpuModel model) {
        this.study = study;
        this.start = start;
        this.examples = examples;
        this.model = model;
        this.head = LinearHead.of(model);
        this.unscaled = start.preprocessing().target();
        MemoryAllowance.require("embedding the examples", (long) count() * head.width() * Float.BYTES);
    }

    @Override
    public List<String> columns() {
        return start.columns();
    }

    @Override
    public MemberExamples examples() {
        return examples;
    }

    @Override
    public long longestSum() {
        return Math.max(JointHistograms.length(2), head.layout().size() + (long) BestRoundSums.VALUES);
    }

    @Override
    public String shared() {
        return "the length and the mean of the embeddings, "
                + (unscaled instanceof NumberTarget ? "the label's range, mean and variance, " : "")
                + "clipped gradients";
    }

    @Override
    public List<StudyPreview.Sum> sums() {
        String values = "the embeddings' lengths" + (unscaled instanceof NumberTarget ? " and the labels" : "");
        return List.of(
                new StudyPreview.Sum("histograms", "the number of examples, and counts by power of two of " + values),
                new StudyPreview.Sum("moments", "the mean embedding, and the mean and variance of " + values),
                GradientRounds.PREVIEW);
    }

    /** The gradients of a class's rows must add up to more than the noise on that class's weights. */
    @Override
    public double rowsNeeded(PrivacyBudget budget, SecureSums.Quorum quorum) {
        double noise = budget.totalDeviation(new PrivacyBudget.Release(PrivacyBudget.Stage.TRAINING, 1, 1), quorum);
        return Math.max(
                JointHistograms.rowsNeeded(2, budget, quorum), head.outputs() * Math.sqrt(head.width()) * noise / 2);
    }

    @Override
    public Fitted fit(BudgetedSums sums, int[] rows, int[] heldOut) throws InterruptedException {
        ParsedColumn lengths = embed();
        boolean classes = unscaled instanceof ClassTarget;
        PublicSchema declared = PublicSchema.of(study);
        var histograms =
                JointHistograms.sum(sums, declared.withLabel(List.of(lengths), examples.labels(), unscaled), rows);
        BoundedColumn length = histograms.require(0, lengths, "the embeddings");
        List<BoundedColumn> bounded =
                classes ? List.of(length) : List.of(length, declared.label(examples.labels(), histograms));
        var moments = JointMoments.sum(
                sums, bounded, new JointMoments.Vectors(head.width(), length.high(), embeddings::get), rows);
        TargetEncoding target = classes ? unscaled : moments.columns().get(1).asTarget(unscaled.column());
        if (!classes) {
            new ColumnWarnings(sums, rows, examples.progress())
                    .checkUnit(bounded.get(1), moments.columns().get(1), moments.rows());
        }
        double[] centre = moments.meanVector();
        double factor = LENGTH / spread(moments.columns().get(0), centre);

        Tuning tuning = Tuning.of(classes, sums.isPrivate());
        var rounds = new GradientRounds(
                new ClippedGradient(head, target.schema(), tuning.clipNorm()),
                study.rounds().orElse(GradientRounds.DEFAULT_ROUNDS),
                tuning.rate() * Math.sqrt(USUAL_WIDTH / head.width()),
                tuning.prior());
        var own = new ClippedGradient.Examples(
                rows.length,
                batch -> standardized(rows, batch, centre, factor),
                i -> examples.target(target, rows[i]),
                i -> sums.weight(rows[i]));
        var validation = new RoundSums.HeldOut(
                heldOut,
                candidate -> scores(head.unstandardized(candidate, centre, factor), target, heldOut).stream()
                        .mapToDouble(RowScore::loss)
                        .toArray());
        RoundSums.Kept kept = rounds.train(
                StudyPolicy.of(study), sums, new float[head.layout().size()], own, moments.rows(), validation);
        float[] parameters = head.unstandardized(kept.parameters(), centre, factor);
        return new Fitted(
                start.finish(target, parameters),
                moments.rows(),
                List.of(start.manifest().schema().input() + ", embedded by a frozen encoder"),
                List.of(),
                kept.history(),
                scored -> scores(parameters, target, scored));
    }

    /** Runs the encoder, unless it has run. Returns the embeddings' lengths. */
    private ParsedColumn embed() {
        if (embeddings.isEmpty()) {
            examples.progress().accept(String.format(Locale.ROOT, "embedding %,d examples", count()));
            Function<EncodedExamples, List<float[]>> encoder = head.inputsOf(model);
            List<float[]> computed = new ArrayList<>();
            examples.forEach(batch -> computed.addAll(encoder.apply(batch)));
            embeddings.addAll(computed);
        }
        var lengths = new ParsedColumn("length");
        for (float[] embedding : embeddings) {
            double length = Math.sqrt(ClippedGradient.squares(embedding, 0, embedding.length));
            lengths.add(Double.isFinite(length) ? ParsedColumn.CellKind.NUMBER : ParsedColumn.CellKind.MISSING, length);
        }
        return lengths;
    }

    /** The root mean square distance of the embeddings from their mean. */
    private static double spread(JointMoments.Spread length, double[] centre) {
        double squares = length.mean() * length.mean() + length.scale() * length.scale();
        double shared = Arrays.stream(centre).map(value -> value * value).reduce(0, Double::sum);
        return Math.sqrt(Math.max(squares - shared, MIN_SPREAD * squares));
    }

    private FloatMatrix standardized(int[] rows, int[] batch, double[] centre, double factor) {
        FloatMatrix inputs = FloatMatrix.zeros(batch.length, centre.length);
        float[] values = inputs.values();
        for (int i = 0; i < batch.length; i++) {
            float[] embedding = embeddings.get(rows[batch[i]]);
            for (int j = 0; j < centre.length; j++) {
                values[i * centre.length + j] = (float) ((embedding[j] - centre[j]) * factor);
            }
        }
        return inputs;
    }

    private List<RowScore> scores(float[] parameters, TargetEncoding target, int[] rows) {
        return Arrays.stream(rows)
                .mapToObj(row -> score(parameters, target, row))
                .toList();
    }

    private RowScore score(float[] parameters, TargetEncoding target, int row) {
        float[] outputs = head.outputs(parameters, embeddings.get(row));
        float truth = examples.target(target, row);
        if (target instanceof ClassTarget) {
            return new RowScore(TrainableModel.mostProbable(outputs) == (int) truth ? 1 : 0, truth, softmax(outputs));
        }
        double error = (double) outputs[0] - truth;
        return new RowScore(error * error, truth, outputs);
    }

    private static float[] softmax(float[] logits) {
        double largest = logits[TrainableModel.mostProbable(logits)];
        double[] powers = IntStream.range(0, logits.length)
                .mapToDouble(i -> StrictMath.exp(logits[i] - largest))
                .toArray();
        double sum = Arrays.stream(powers).sum();
        float[] probabilities = new float[logits.length];
        for (int i = 0; i < logits.length; i++) {
            probabilities[i] = (float) (powers[i] / sum);
        }
        return probabilities;
    }
}
