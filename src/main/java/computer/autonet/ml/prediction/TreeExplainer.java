package computer.autonet.ml.prediction;

import computer.autonet.ml.data.Cancellation;
import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.ml.model.trees.TreeShap;
import computer.autonet.ml.model.trees.TreesFamily;
import computer.autonet.ml.tensor.kernel.ParallelLoop;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.PredictionDetails;
import computer.autonet.port.training.SavedModel;
import computer.autonet.protocol.learning.Tree;
import computer.autonet.protocol.learning.TreeEnsemble;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ObjIntConsumer;
import java.util.stream.IntStream;

/** Gives a tree model's Shapley values by the table's columns, and for a plain regression in the label's unit. Threads can share it. */
final class TreeExplainer {
    /** Bounds the contributions that are in memory at once. */
    private static final int MAX_VALUES = 1 << 21;

    private final List<String> columns;
    private final List<String> labels;
    private final TreeShap shap;
    private final double[] bases;
    private final double unit;
    private final ParallelLoop loop;

    TreeExplainer(SavedModel model, Preprocessing preprocessing, List<int[]> covers, int threads) {
        TreeEnsemble ensemble =
                TreesFamily.read(model.manifest(), model.parameters().toArray());
        requireCovers(ensemble.trees(), covers);
        List<String> sources = preprocessing.input().tablePart().orElseThrow().sources();
        columns = sources.stream().distinct().toList();
        shap = new TreeShap(
                ensemble, covers, sources.stream().mapToInt(columns::indexOf).toArray());
        bases = shap.bases();
        loop = new ParallelLoop(threads);
        List<String> names = preprocessing.outputNames();
        // Two classes share one score, which is the second one's.
        labels = names.subList(Math.max(0, names.size() - bases.length), names.size());
        ExampleSchema schema = model.manifest().schema();
        if (schema.target() instanceof ExampleSchema.Regression target) {
            unit = schema.hasLogLink() ? 1 : target.scale();
            bases[0] = schema.hasLogLink()
                    ? bases[0] + StrictMath.log(target.scale())
                    : target.value(bases[0]) + preprocessing.predictedValue(0).doubleValue();
        } else {
            unit = 1;
        }
    }

    static boolean supports(SavedModel model) {
        return model.manifest().family().equals(TreesFamily.NAME);
    }

    private static void requireCovers(List<Tree> trees, List<int[]> covers) {
        if (covers.size() != trees.size()
                || IntStream.range(0, trees.size())
                        .anyMatch(i -> covers.get(i).length != trees.get(i).splits() + 1)
                || covers.stream().flatMapToInt(Arrays::stream).anyMatch(cover -> cover < 1)) {
            throw StatisticsJson.malformed();
        }
    }

    /** Passes on each row's explanations with the row's index, in order. */
    void explain(EncodedExamples rows, ObjIntConsumer<List<PredictionDetails.Contributions>> results) {
        int step = Math.max(1, MAX_VALUES / bases.length / columns.size());
        for (int from = 0; from < rows.count(); from += step) {
            Cancellation.check();
            int[] part =
                    IntStream.range(from, Math.min(rows.count(), from + step)).toArray();
            double[][][] values = shap.contributions(rows.select(part), loop);
            for (int row : part) {
                double[][] outputs = values[row - from];
                results.accept(
                        IntStream.range(0, bases.length)
                                .mapToObj(output -> named(output, outputs[output]))
                                .toList(),
                        row);
            }
        }
    }

    private PredictionDetails.Contributions named(int output, double[] values) {
        Map<String, Double> byColumn = new LinkedHashMap<>();
        for (int i = 0; i < values.length; i++) {
            byColumn.put(columns.get(i), values[i] * unit);
        }
        return new PredictionDetails.Contributions(
                labels.isEmpty() ? Optional.empty() : Optional.of(labels.get(output)),
                bases[output],
                Collections.unmodifiableMap(byColumn));
    }
}
