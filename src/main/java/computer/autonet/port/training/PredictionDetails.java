package computer.autonet.port.training;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a user asked to know about one prediction besides the model's output.
 *
 * @param chosen the class or the tags that a threshold selects
 * @param explanations one for a regression or two classes, otherwise one for each class or tag; empty if not asked for
 */
public record PredictionDetails(
        Optional<List<String>> chosen, Optional<Bounds> interval, List<Contributions> explanations) {
    public static final PredictionDetails NONE = new PredictionDetails(Optional.empty(), Optional.empty(), List.of());

    /** In the label's unit. */
    public record Bounds(Number low, Number high) {}

    /** The terms of a score; {@code label} is its class or tag. */
    public record Contributions(Optional<String> label, double base, Map<String, Double> byColumn) {}

    /** The predicted class. */
    public String label(float[] probabilities, List<String> classes) {
        return chosen.map(only -> only.get(0)).orElseGet(() -> classes.get(TrainableModel.mostProbable(probabilities)));
    }

    /** The predicted tags. */
    public List<String> tags(float[] probabilities, List<String> names) {
        return chosen.orElseGet(() -> TagSets.chosen(probabilities, TagSets.THRESHOLD, names));
    }

    /** The only explanation, or that of the most probable class or tag. */
    public Optional<Contributions> explanation(float[] output) {
        return explanations.size() > 1
                ? Optional.of(explanations.get(TrainableModel.mostProbable(output)))
                : explanations.stream().findFirst();
    }
}
