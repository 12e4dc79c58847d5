package computer.autonet.ml.federation;

import computer.autonet.ml.data.dataset.encode.Preprocessing.NumberTarget;
import computer.autonet.ml.data.dataset.encode.Preprocessing.TargetEncoding;
import computer.autonet.port.federation.SecureSums;
import computer.autonet.port.federation.StudySettings;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.TrainableModel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Texts or chats, on which the members train LoRA adapters by averaging (FEDL-04). */
final class AdaptedRows implements ExampleRows {
    /** Each needs a pass through the whole model. */
    private static final int MAX_SCORED = 256;

    private final StudySettings study;
    private final PretrainedStart start;
    private final MemberExamples examples;
    private final TrainableModel model;
    private final List<int[]> tokens = new ArrayList<>();

    AdaptedRows(StudySettings study, PretrainedStart start, MemberExamples examples, int threads) {
        this.study = study;
        this.start = start;
        this.examples = examples;
        this.model = start.open(threads);
        examples.forEach(batch -> IntStream.range(0, batch.count()).forEach(i -> tokens.add(batch.tokens(i))));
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
        return Math.max(
                JointHistograms.length(1),
                1L + BestRoundSums.VALUES + start.manifest().parameterCount());
    }

    @Override
    public String shared() {
        return (start.preprocessing().target() instanceof NumberTarget ? "the label's range, mean and variance, " : "")
                + "updates of the adapters";
    }

    @Override
    public List<StudyPreview.Sum> sums() {
        return start.preprocessing().target() instanceof NumberTarget
                ? List.of(
                        new StudyPreview.Sum("histograms", "the number of examples, and of labels by power of two"),
                        new StudyPreview.Sum("moments", "the label's mean and variance"),
                        AveragingRounds.PREVIEW)
                : List.of(new StudyPreview.Sum("histograms", "the number of examples"), AveragingRounds.PREVIEW);
    }

    @Override
    public double rowsNeeded(PrivacyBudget budget, SecureSums.Quorum quorum) {
        throw new IllegalStateException("adapters are trained only without a budget");
    }

    @Override
    public Fitted fit(BudgetedSums sums, int[] rows, int[] heldOut) throws InterruptedException {
        TargetEncoding unscaled = start.preprocessing().target();
        boolean regression = unscaled instanceof NumberTarget;
        var histograms = JointHistograms.sum(
                sums, PublicSchema.of(study).withLabel(List.of(), examples.labels(), unscaled), rows);
        TargetEncoding target = regression ? scaled(sums, histograms, rows) : unscaled;
        var rounds = AveragingRounds.of(study, start.manifest(), Math.max(1, histograms.rows()), sums.members());
        int[] sample = spaced(heldOut);
        RoundSums.Kept kept = rounds.train(
                StudyPolicy.of(study),
                sums,
                model,
                model.initial(SEED),
                rows.length == 0 ? Optional.empty() : Optional.of(select(target, rows)),
                new RoundSums.HeldOut(
                        sample,
                        candidate -> model.evaluate(candidate, select(target, sample))
                                .losses()));
        float[] parameters = kept.parameters();
        return new Fitted(
                start.finish(target, parameters),
                histograms.rows(),
                List.of(start.manifest().schema().input() + ", read by a pretrained model with LoRA adapters"),
                List.of(),
                kept.history(),
                scored -> RowScore.of(model, parameters, select(target, spaced(scored))));
    }

    private NumberTarget scaled(BudgetedSums sums, JointHistograms histograms, int[] rows) throws InterruptedException {
        BoundedColumn label = PublicSchema.of(study).label(examples.labels(), histograms);
        var moments = JointMoments.sum(sums, List.of(label), JointMoments.Vectors.NONE, rows);
        new ColumnWarnings(sums, rows, examples.progress())
                .checkUnit(label, moments.columns().get(0), moments.rows());
        return moments.columns().get(0).asTarget(examples.labels().key());
    }

    /** Evenly spaced, because a file may be sorted by its label. */
    private static int[] spaced(int[] rows) {
        int count = Math.min(MAX_SCORED, rows.length);
        return IntStream.range(0, count)
                .map(i -> rows[(int) ((long) i * rows.length / count)])
                .toArray();
    }

    private EncodedExamples select(TargetEncoding target, int[] rows) {
        var set = EncodedExamples.builder(start.manifest().schema());
        Arrays.stream(rows).forEach(row -> set.addTokens(tokens.get(row), examples.target(target, row)));
        return set.build();
    }
}
