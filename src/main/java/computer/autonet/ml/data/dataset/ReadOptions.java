package computer.autonet.ml.data.dataset;

import computer.autonet.ml.data.table.DecimalMark;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A user's choices for reading data. Whatever is absent is inferred.
 *
 * @param label the column to predict
 * @param text the column for a text model, which reads no other
 * @param categorical columns to read as categories, whatever their values look like
 */
public record ReadOptions(
        Optional<String> label,
        Optional<String> text,
        Optional<LearningTask> task,
        List<String> ignored,
        List<String> categorical,
        Optional<DecimalMark> decimal,
        Optional<Integer> imageSize,
        Optional<Integer> maxTokens) {
    public static final ReadOptions DEFAULTS = of(Optional.empty(), Optional.empty(), Optional.empty());

    public static ReadOptions of(Optional<String> label, Optional<String> text, Optional<DecimalMark> decimal) {
        return new ReadOptions(
                label, text, Optional.empty(), List.of(), List.of(), decimal, Optional.empty(), Optional.empty());
    }

    public static ReadOptions labelled(String label) {
        return of(Optional.of(label), Optional.empty(), Optional.empty());
    }

    /** Every column that these options name. */
    List<String> columns() {
        return Stream.of(label.stream(), text.stream(), ignored.stream(), categorical.stream())
                .flatMap(names -> names)
                .toList();
    }
}
