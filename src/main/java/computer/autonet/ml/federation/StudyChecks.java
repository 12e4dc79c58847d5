package computer.autonet.ml.federation;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.DataLimits;
import computer.autonet.ml.data.column.CategoryMatcher;
import computer.autonet.ml.data.dataset.ReadOptions;
import computer.autonet.ml.data.table.CellType;
import computer.autonet.ml.data.table.Cells;
import computer.autonet.ml.data.table.DecimalMark;
import computer.autonet.port.federation.StudyOptions;
import computer.autonet.port.federation.StudySettings;
import computer.autonet.port.training.TrainingPlan;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Refuses settings that are out of range or contradict each other, before any data is read (FEDL-01). */
final class StudyChecks {
    private static final double MIN_EPSILON = 0.1;
    private static final double MAX_EPSILON = 100;
    private static final double MIN_DELTA = 1e-12;
    private static final double MAX_DELTA = 1e-3;
    /** A federation has at most 1,000 sums. */
    private static final int MAX_ROUNDS = 990;

    private StudyChecks() {}

    static void check(StudySettings study, ReadOptions reading) {
        refuseIf(
                Stream.of(reading.label(), reading.text(), reading.task(), reading.imageSize(), reading.maxTokens())
                                .anyMatch(Optional::isPresent)
                        || !Stream.of(reading.ignored(), reading.categorical(), reading.numeric())
                                .allMatch(List::isEmpty),
                "the study file decides what all members read",
                "leave out --label, --text, --task, --ignore, --categorical, --numeric, --image-size and --max-tokens");
        study.epsilon().ifPresent(epsilon -> inRange("epsilon", epsilon, MIN_EPSILON, MAX_EPSILON, "0.1 to 100"));
        inRange("delta", study.delta(), MIN_DELTA, MAX_DELTA, "1e-12 to 1e-3");
        study.rounds().ifPresent(rounds -> inRange("rounds", rounds, 1, MAX_ROUNDS, "1 to " + MAX_ROUNDS));
        study.steps()
                .ifPresent(
                        steps -> inRange("steps", steps, 1, TrainingPlan.MAX_STEPS, "1 to " + TrainingPlan.MAX_STEPS));
        List<String> classes = study.classes();
        refuseIf(
                classes.size() == 1 || classes.size() > DataLimits.MAX_CLASSES,
                "the study has " + classes.size() + (classes.size() == 1 ? " class" : " classes"),
                "list 2 to " + DataLimits.MAX_CLASSES + ", or none for a regression");
        refuseIf(
                classes.stream()
                                .map(name ->
                                        CategoryMatcher.key(Cells.clean(name), CellType.UNTYPED, DecimalMark.POINT))
                                .filter(name -> !name.isEmpty())
                                .distinct()
                                .count()
                        < classes.size(),
                "the study's classes " + Cells.list(classes) + " include an empty or a repeated one",
                "list each class once");
        refuseIf(
                study.label().isPresent()
                        && study.label()
                                .map(Cells::columnKey)
                                .equals(study.text().map(Cells::columnKey)),
                "the study's label is also its text",
                "give each column one use");
        checkOptions(study);
    }

    private static void checkOptions(StudySettings study) {
        study.options()
                .person()
                .map(Cells::columnKey)
                .ifPresent(person -> refuseIf(
                        Stream.concat(study.label().stream(), study.text().stream())
                                .map(Cells::columnKey)
                                .anyMatch(person::equals),
                        "the study's person is also its label or text",
                        "give each column one use"));
        StudyOptions.Training training = study.options().training();
        refuseIf(
                training == StudyOptions.Training.AVERAGING && study.epsilon().isPresent(),
                "epsilon cannot cover averaging",
                "leave out training or epsilon");
        refuseIf(
                training == StudyOptions.Training.GRADIENTS && study.steps().isPresent(),
                "with gradients, each round is one step",
                "leave out steps, or set rounds");
    }

    static void checkEvaluation(StudySettings study) {
        StudyOptions options = study.options();
        refuseIf(
                Stream.of(study.rounds(), study.steps(), options.sampleRange()).anyMatch(Optional::isPresent)
                        || study.loraRank() != 0
                        || options.training() != StudyOptions.Training.AUTO
                        || !Stream.of(
                                        study.columns(),
                                        study.ignored(),
                                        study.categorical(),
                                        options.ranges().keySet(),
                                        options.categories().keySet())
                                .allMatch(Collection::isEmpty),
                "an evaluation trains nothing, and the model decides how the data is read",
                "leave out rounds, steps, lora, training, columns, ignore, categorical, ranges, categories and sample-range");
    }

    static void checkTable(StudySettings study) {
        refuseIf(
                !Set.of(StudySettings.AUTO, "mlp", "trees").contains(study.model()) || study.loraRank() != 0,
                "a federation trains an MLP or trees on a table, and the study has "
                        + (study.loraRank() != 0 ? "lora" : "the model " + Cells.quote(study.model())),
                "leave out model and lora, or name a text column with text");
        refuseIf(
                study.epsilon().isPresent() && study.steps().isPresent(),
                "with epsilon, each round is one step",
                "leave out steps, or set rounds");
        if (study.trainsTrees()) {
            checkTrees(study);
        }
    }

    /** FEDT-01. */
    private static void checkTrees(StudySettings study) {
        refuseIf(
                study.epsilon().isPresent(),
                "trees cannot be trained with epsilon",
                "write model=mlp to train an MLP with epsilon");
        refuseIf(
                study.steps().isPresent() || study.options().training() != StudyOptions.Training.AUTO,
                "each round of trees is one boosting step",
                "leave out steps and training, or set rounds");
        refuseIf(
                study.classes().size() > TreeTraining.MAX_CLASSES,
                "a federation's trees take at most " + TreeTraining.MAX_CLASSES + " classes, and the study has "
                        + study.classes().size(),
                "write model=mlp, or merge rare classes");
    }

    /** For a study that starts from a pretrained model, with adapters or only a head. */
    static void checkPretrained(StudySettings study, boolean adapters) {
        refuseIf(
                study.options().training()
                        == (adapters ? StudyOptions.Training.GRADIENTS : StudyOptions.Training.AVERAGING),
                "adapters are trained by averaging, and heads by gradients",
                "leave out training");
        refuseIf(
                Set.of("mlp", "trees", "cnn", "jepa", "conv-jepa").contains(study.model()),
                "a federation cannot train " + study.model() + " on texts or images",
                "leave out model, or name a pretrained one");
        refuseIf(
                !study.columns().isEmpty() || !study.categorical().isEmpty(),
                "a federation's pretrained model reads only the text or the image",
                "leave out columns and categorical");
        refuseIf(
                adapters && study.epsilon().isPresent(),
                "LoRA adapters cannot be trained with epsilon",
                "leave out epsilon, or train a head on a frozen encoder");
        refuseIf(
                !adapters && study.steps().isPresent(),
                "each round of a head's training is one step",
                "leave out steps, or set rounds");
    }

    private static void inRange(String key, Number value, double min, double max, String range) {
        boolean valid = value.doubleValue() >= min && value.doubleValue() <= max;
        refuseIf(!valid, "the study's " + key + " " + value + " is out of range", "give " + range);
    }

    static void refuseIf(boolean wrong, String problem, String remedy) {
        if (wrong) {
            throw new DataException(DataException.Reason.OPTIONS_INVALID, problem, remedy);
        }
    }
}
