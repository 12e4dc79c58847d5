package computer.autonet.ml.data.dataset.split;

import computer.autonet.ml.data.dataset.encode.CategoryStatistics;
import computer.autonet.ml.data.dataset.encode.ExampleSource;
import computer.autonet.ml.data.dataset.encode.LabelMeans;
import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.ml.data.dataset.encode.Preprocessing.CategoricalColumn;
import computer.autonet.ml.data.dataset.encode.Preprocessing.TableInput;
import computer.autonet.ml.data.dataset.encode.TableSource;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;

/**
 * Fits a table's {@link LabelMeans} on the training side of a split, so that no example's input depends on its own label (DATA-31).
 * Until {@link #finish}, records hold {@link LabelMeans#numbered category numbers} in place of the means.
 */
final class CrossFitting {
    /** A column whose means start at the numeric input {@code first}. */
    private record Column(String name, int first, int width, CategoryStatistics statistics) {}

    /** Gives one of a column's means for the number that a record holds instead. */
    private interface Lookup {
        float mean(Column column, int number, int input);
    }

    private final Preprocessing preprocessing;
    private final List<Column> columns = new ArrayList<>();

    /** @param minRows the training rows that a category needs for a new mean, also in an earlier model */
    CrossFitting(Preprocessing preprocessing, int minRows) {
        this.preprocessing = preprocessing;
        if (preprocessing.input() instanceof TableInput table) {
            int first = table.firstMean();
            for (CategoricalColumn column : table.categorical()) {
                LabelMeans means = column.means();
                if (means != null) {
                    columns.add(new Column(
                            column.column(),
                            first,
                            means.width(),
                            new CategoryStatistics(means, preprocessing.target().schema(), minRows)));
                    first += means.width();
                }
            }
        }
    }

    /** The same rows with category numbers. */
    ExampleSource numbered(ExampleSource source) {
        return columns.isEmpty()
                ? source
                : ((TableSource) source)
                        .with(preprocessing.withInput(table().withMeans((name, means) -> means.numbered())));
    }

    private TableInput table() {
        return (TableInput) preprocessing.input();
    }

    /** Counts a training record, and returns it with its fold beside each number. Records of one group share a fold. */
    byte[] add(byte[] record, long group, float weight) {
        if (columns.isEmpty()) {
            return record;
        }
        int fold = Math.floorMod(new SplittableRandom(group).nextLong(), CategoryStatistics.FOLDS);
        ByteBuffer marked = ByteBuffer.wrap(record.clone());
        for (Column column : columns) {
            int offset = Float.BYTES * (1 + column.first());
            int number = (int) marked.getFloat(offset);
            if (number > 0) {
                column.statistics().add(number - 1, fold, marked.getFloat(0), weight);
                marked.putFloat(offset, number * CategoryStatistics.FOLDS + fold);
            }
        }
        return marked.array();
    }

    /** Replaces the numbers in all sets, and returns the preprocessing with the fitted means; empty if it has none. */
    Optional<Preprocessing> finish(SpooledSets shards, List<SpooledSets> heldOut) {
        if (columns.isEmpty()) {
            return Optional.empty();
        }
        Map<String, LabelMeans> fitted = new HashMap<>();
        columns.forEach(column -> fitted.put(column.name(), column.statistics().fit()));
        Lookup otherFolds = (column, number, input) -> (float) column.statistics()
                .meanWithout(number % CategoryStatistics.FOLDS, number / CategoryStatistics.FOLDS - 1, input);
        Lookup allFolds = (column, number, input) ->
                Objects.requireNonNull(fitted.get(column.name())).value(number - 1, input);
        shards.rewrite(set -> withMeans(set, otherFolds));
        heldOut.forEach(sets -> sets.rewrite(set -> withMeans(set, allFolds)));
        return Optional.of(preprocessing.withInput(table().withMeans(fitted::getOrDefault)));
    }

    private EncodedExamples withMeans(EncodedExamples set, Lookup lookup) {
        var features = (ExampleSchema.Features) set.schema().input();
        float[] numbers = new float[features.numeric()];
        int[] codes = new int[features.categories().size()];
        var result = EncodedExamples.localBuilder(set.schema());
        for (int row = 0; row < set.count(); row++) {
            for (int input = 0; input < numbers.length; input++) {
                numbers[input] = set.numeric(row, input);
            }
            for (int input = 0; input < codes.length; input++) {
                codes[input] = set.category(row, input);
            }
            for (Column column : columns) {
                int number = (int) numbers[column.first()];
                for (int input = 0; number > 0 && input < column.width(); input++) {
                    numbers[column.first() + input] = lookup.mean(column, number, input);
                }
            }
            result.withTargetOf(set, row).addFeatures(numbers, codes, 0).weigh(set.weight(row));
        }
        return result.build();
    }
}
