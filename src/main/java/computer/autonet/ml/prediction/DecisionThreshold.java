package computer.autonet.ml.prediction;

import computer.autonet.ml.data.dataset.LearningTask;
import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.ml.data.table.Cells;
import computer.autonet.port.training.TagSets;
import computer.autonet.support.UserError;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The probability from which a class or a tag is predicted.
 *
 * @param label one of two classes; empty for a second class that is 1, true or yes, or for every tag
 */
public record DecisionThreshold(Optional<String> label, double probability) {
    /** Second classes that everybody takes for the positive one. */
    private static final Pattern POSITIVE = Pattern.compile("1|true|yes", Pattern.CASE_INSENSITIVE);

    public DecisionThreshold {
        if (!(probability >= 0 && probability <= 1)) {
            throw new UserError(
                    "OPTIONS_INVALID", "--threshold is " + probability, "give a probability from 0 to 1, such as 0.3");
        }
    }

    /** Turns a model's probabilities into its class or tags; throws if the threshold does not suit the model. */
    Function<float[], List<String>> rule(Preprocessing model) {
        List<String> names = model.outputNames();
        if (model.task() == LearningTask.TAGS) {
            if (label.isPresent()) {
                throw new UserError(
                        "OPTIONS_INVALID", "one threshold applies to all tags", "give --threshold " + probability);
            }
            return output -> TagSets.chosen(output, probability, names);
        }
        if (names.size() != 2) {
            throw new UserError(
                    "OPTIONS_INVALID",
                    "--threshold needs a model of two classes or of tags, and this one has "
                            + (names.isEmpty() ? "no" : names.size()) + " classes",
                    "leave it out");
        }
        if (label.isEmpty() && !POSITIVE.matcher(names.get(1)).matches()) {
            throw new UserError(
                    "OPTIONS_INVALID",
                    "--threshold names no class, and could apply to " + Cells.quote(names.get(0)) + " or to "
                            + Cells.quote(names.get(1)),
                    "name the class to find, as in --threshold CLASS=" + probability);
        }
        int positive = label.map(name -> indexOf(name, names)).orElse(1);
        return output -> List.of(names.get(output[positive] >= (float) probability ? positive : 1 - positive));
    }

    private static int indexOf(String name, List<String> names) {
        return names.contains(name)
                ? names.indexOf(name)
                : IntStream.range(0, names.size())
                        .filter(i -> names.get(i).equalsIgnoreCase(name))
                        .findFirst()
                        .orElseThrow(() -> new UserError(
                                "OPTIONS_INVALID",
                                "--threshold names " + Cells.quote(name) + ", which is not a class",
                                "name one of " + Cells.list(names)));
    }
}
