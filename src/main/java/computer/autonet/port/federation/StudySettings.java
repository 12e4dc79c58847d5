package computer.autonet.port.federation;

import java.util.List;
import java.util.Optional;

/**
 * What the members of a federation agree to learn. The learner checks the values, and chooses what is absent.
 *
 * @param name the study's name, for the model card and the privacy ledger
 * @param label the column to predict; absent for image folders and for a language model
 * @param classes every class, in the order of the model's outputs; empty for regression and for a language model
 * @param text the column that a text encoder reads
 * @param model {@code auto}, {@code mlp}, {@code trees}, or the name or folder of a pretrained model
 * @param columns the input columns of a table; if empty, all but the label and {@code ignored}
 * @param categorical columns to read as categories, whatever their values look like
 * @param loraRank 0 for the model's default
 * @param rounds the number of training sums
 * @param steps of each member in a round without epsilon
 * @param epsilon absent for a study without differential privacy
 */
public record StudySettings(
        String name,
        Optional<String> label,
        List<String> classes,
        Optional<String> text,
        String model,
        List<String> columns,
        List<String> ignored,
        List<String> categorical,
        int loraRank,
        Optional<Integer> rounds,
        Optional<Integer> steps,
        Optional<Double> epsilon,
        double delta,
        StudyProtocol protocol,
        StudyOptions options) {
    public static final String AUTO = "auto";
    public static final String TREES = "trees";
    public static final double DEFAULT_DELTA = 1e-6;

    public StudySettings {
        classes = List.copyOf(classes);
        columns = List.copyOf(columns);
        ignored = List.copyOf(ignored);
        categorical = List.copyOf(categorical);
    }

    /** A study with the latest protocol and no further options. */
    public StudySettings(
            String name,
            Optional<String> label,
            List<String> classes,
            Optional<String> text,
            String model,
            List<String> columns,
            List<String> ignored,
            List<String> categorical,
            int loraRank,
            Optional<Integer> rounds,
            Optional<Integer> steps,
            Optional<Double> epsilon,
            double delta) {
        this(
                name,
                label,
                classes,
                text,
                model,
                columns,
                ignored,
                categorical,
                loraRank,
                rounds,
                steps,
                epsilon,
                delta,
                StudyProtocol.LATEST,
                StudyOptions.NONE);
    }

    public StudySettings withProtocol(StudyProtocol value) {
        return new StudySettings(
                name,
                label,
                classes,
                text,
                model,
                columns,
                ignored,
                categorical,
                loraRank,
                rounds,
                steps,
                epsilon,
                delta,
                value,
                options);
    }

    public StudySettings withOptions(StudyOptions value) {
        return new StudySettings(
                name,
                label,
                classes,
                text,
                model,
                columns,
                ignored,
                categorical,
                loraRank,
                rounds,
                steps,
                epsilon,
                delta,
                protocol,
                value);
    }

    public StudySettings withModel(String value) {
        return new StudySettings(
                name,
                label,
                classes,
                text,
                value,
                columns,
                ignored,
                categorical,
                loraRank,
                rounds,
                steps,
                epsilon,
                delta,
                protocol,
                options);
    }

    public boolean trainsTrees() {
        return model.equals(TREES);
    }

    /** A study of a table with all defaults: a regression if {@code classes} is empty. */
    public static StudySettings ofTable(String name, String label, List<String> classes, Optional<Double> epsilon) {
        return new StudySettings(
                name,
                Optional.of(label),
                classes,
                Optional.empty(),
                AUTO,
                List.of(),
                List.of(),
                List.of(),
                0,
                Optional.empty(),
                Optional.empty(),
                epsilon,
                DEFAULT_DELTA);
    }
}
