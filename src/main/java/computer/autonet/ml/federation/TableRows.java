package computer.autonet.ml.federation;

import computer.autonet.base.Hash;
import computer.autonet.ml.data.dataset.MemberReading;
import computer.autonet.ml.data.dataset.MemberTable;
import computer.autonet.ml.data.dataset.ParsedColumn;
import computer.autonet.ml.data.dataset.encode.Preprocessing.TargetEncoding;
import computer.autonet.port.federation.SecureSums;
import computer.autonet.port.federation.StudySettings;
import computer.autonet.port.training.SavedModel;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** A table, from which the members learn a schema and then a model. */
record TableRows(StudySettings study, MemberTable table, TargetEncoding target, Consumer<String> lines)
        implements StudyRows {
    TableRows {
        if (study.trainsTrees()) {
            new TreeTraining(study, table).requireMemory();
        }
    }

    @Override
    public List<String> columns() {
        return table.inputs().stream().map(ParsedColumn::key).toList();
    }

    @Override
    public int count() {
        return table.rows();
    }

    @Override
    public Hash fingerprint() {
        return table.fingerprint();
    }

    @Override
    public MemberReading reading() {
        return table.reading();
    }

    @Override
    public List<String> used() {
        List<String> withheld = Identifiers.withheld(study, reading());
        return Stream.concat(columns().stream().filter(key -> !withheld.contains(key)), Stream.of(target.column()))
                .toList();
    }

    @Override
    public long longestSum() {
        return Math.max(
                JointHistograms.length(JointSchema.counted(PublicSchema.of(study), table, target)
                        .size()),
                study.trainsTrees() ? trees().longestSum() : 0);
    }

    @Override
    public String shared() {
        return "counts of each column's values by size or hash, means and variances, "
                + (study.epsilon().isPresent()
                        ? "clipped gradients"
                        : "counts of the classes, "
                                + (study.trainsTrees() ? "quantiles, histograms of gradients" : "model updates"));
    }

    @Override
    public double rowsNeeded(PrivacyBudget budget, SecureSums.Quorum quorum) {
        return JointHistograms.rowsNeeded(
                JointSchema.counted(PublicSchema.of(study), table, target).size(), budget, quorum);
    }

    @Override
    public Fitted fit(BudgetedSums sums, int[] rows, int[] heldOut) throws InterruptedException {
        var schema = new JointSchema(sums, study, table, target, rows, lines);
        JointModel trained = train(sums, schema, rows, heldOut);
        SavedModel model = trained.model();
        return new Fitted(
                model,
                schema.rows(),
                schema.describe(),
                schema.dropped(),
                trained.history(),
                scored -> RowScore.of(
                        model.open(1), model.parameters().toArray(), table.encode(schema.preprocessing(), scored)));
    }

    @Override
    public List<StudyPreview.Sum> sums() {
        return Stream.concat(
                        Stream.of(
                                new StudyPreview.Sum(
                                        "histograms",
                                        "the row count, and each undeclared column's counts by power of two, year or hash of a word; a member who guesses a word can look up its count"),
                                new StudyPreview.Sum("moments", "the mean and variance of each numeric column")),
                        trainingSums().stream())
                .toList();
    }

    private List<StudyPreview.Sum> trainingSums() {
        return study.trainsTrees() ? TreeTraining.SUMS : mlp().sums();
    }

    private JointModel train(BudgetedSums sums, JointSchema schema, int[] rows, int[] heldOut)
            throws InterruptedException {
        return study.trainsTrees()
                ? trees().train(sums, schema, rows, heldOut)
                : mlp().train(sums, schema, rows, heldOut);
    }

    TreeTraining trees() {
        return new TreeTraining(study, table);
    }

    private MlpTraining mlp() {
        return new MlpTraining(study, table, target);
    }
}
