package computer.autonet.ml.federation;

import computer.autonet.base.Hash;
import computer.autonet.ml.data.Cancellation;
import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.ml.data.dataset.encode.Preprocessing.ClassTarget;
import computer.autonet.ml.data.dataset.encode.Preprocessing.NumberTarget;
import computer.autonet.ml.data.table.Cells;
import computer.autonet.ml.folder.ModelFolder;
import computer.autonet.port.federation.SecureSums;
import computer.autonet.port.federation.StudySettings;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.MemoryAllowance;
import computer.autonet.port.training.SavedModel;
import computer.autonet.port.training.TrainableModel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/** Rows on which the members score an existing model, without training (FEDL-16). */
record EvaluatedRows(StudySettings study, SavedModel model, MemberExamples examples, TrainableModel opened)
        implements ExampleRows {
    /** Heap for a row's score, besides its outputs. */
    private static final int SCORE_BYTES = 64;

    EvaluatedRows {
        MemoryAllowance.require(
                "scoring the examples",
                (long) examples.count()
                        * (SCORE_BYTES
                                + Float.BYTES
                                        * examples.data()
                                                .preprocessing()
                                                .labels()
                                                .size()));
    }

    /** Reads the study's model, if it is the pinned one. Its config has the hashes of all its other files. */
    static SavedModel pinned(StudySettings study, Hash expected) {
        Path folder = Path.of(study.model());
        SavedModel model = ModelFolder.read(folder);
        Hash found = ModelFolder.configHash(folder);
        if (!found.equals(expected)) {
            throw new DataException(
                    DataException.Reason.DATA_MISMATCH,
                    "the study evaluates the model " + expected.toHex() + ", but " + folder + " is " + found.toHex(),
                    "get the folder on which the members agreed; its hash is the SHA-256 of config.json");
        }
        Preprocessing preprocessing = Preprocessing.from(model.preprocessing());
        StudyChecks.refuseIf(
                model.manifest().schema().hasTags(),
                folder + " predicts tags, which a study cannot score",
                "let each member score it with predict");
        StudyChecks.refuseIf(
                !(preprocessing.target() instanceof ClassTarget || preprocessing.target() instanceof NumberTarget),
                folder + " predicts no label",
                "evaluate a classifier or a regression");
        StudyChecks.refuseIf(
                !study.classes().isEmpty() && !Set.copyOf(study.classes()).equals(Set.copyOf(preprocessing.labels())),
                "the study's classes are not the model's",
                "leave out classes");
        return model;
    }

    @Override
    public List<String> columns() {
        return examples.used();
    }

    @Override
    public List<String> used() {
        Preprocessing reads = examples.data().preprocessing();
        Map<String, String> renamed = new HashMap<>();
        study.label().ifPresent(name -> renamed.put(reads.target().column(), name));
        study.text().ifPresent(name -> reads.input().textPart().ifPresent(text -> renamed.put(text.column(), name)));
        return columns().stream()
                .map(key -> Cells.columnKey(renamed.getOrDefault(key, key)))
                .toList();
    }

    @Override
    public long longestSum() {
        return Diagnostics.of(
                        examples.data().preprocessing().target(),
                        study.epsilon().isPresent())
                .orElseThrow()
                .length();
    }

    @Override
    public String shared() {
        return "counts of the model's predictions";
    }

    @Override
    public List<StudyPreview.Sum> sums() {
        return List.of();
    }

    @Override
    public double rowsNeeded(PrivacyBudget budget, SecureSums.Quorum quorum) {
        return 0;
    }

    @Override
    public Fitted fit(BudgetedSums sums, int[] rows, int[] heldOut) {
        float[] parameters = model.parameters().toArray();
        List<RowScore> scores = new ArrayList<>();
        examples.forEach(batch -> {
            if (sums.isPrivate()) {
                IntStream.range(0, batch.count())
                        .forEach(i -> scores.add(scoreAlone(parameters, batch.select(new int[] {i}))));
            } else {
                scores.addAll(RowScore.of(opened, parameters, batch));
            }
        });
        return new Fitted(
                model,
                0,
                List.of(),
                List.of(),
                TrainingHistory.of("none; the model "
                        + study.options().evaluate().orElseThrow().toHex() + " was only scored"),
                scored -> Arrays.stream(scored).mapToObj(scores::get).toList());
    }

    /** A crafted model could mix the rows of a batch, or fail on one row to stop the member. A failure counts as a wrong prediction. */
    private RowScore scoreAlone(float[] parameters, EncodedExamples row) {
        RowScore wrong = row.schema().target() instanceof ExampleSchema.Classes classes
                ? new RowScore(0, row.label(0), new float[classes.count()])
                : new RowScore(Double.POSITIVE_INFINITY, row.target(0), new float[1]);
        try {
            RowScore score = RowScore.of(opened, parameters, row).get(0);
            return score.outputs().length == wrong.outputs().length ? score : wrong;
        } catch (RuntimeException failed) {
            Cancellation.check();
            return wrong;
        }
    }
}
