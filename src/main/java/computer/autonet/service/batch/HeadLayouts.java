package computer.autonet.service.batch;

import computer.autonet.base.Bytes;
import computer.autonet.ml.data.text.InputTokenizer;
import computer.autonet.ml.inference.EntitySpans;
import computer.autonet.ml.inference.PretrainedHeads;
import computer.autonet.port.market.PieceRows;
import computer.autonet.port.market.TokenRows;
import computer.autonet.port.training.TagSets;
import computer.autonet.port.training.TrainableModel;
import computer.autonet.service.output.ResultColumn;
import computer.autonet.service.predict.PredictionTable;
import computer.autonet.support.UserError;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The columns in which a pretrained text head's results are written. */
final class HeadLayouts {
    private HeadLayouts() {}

    private static float[] floats(List<Bytes> outputs) {
        return PieceRows.floats(outputs.get(0)).orElseThrow();
    }

    /** The logit of a model with one output, and on request its sigmoid. */
    record Score(boolean withProbability) implements ResultLayout {
        @Override
        public List<ResultColumn> columns() {
            return withProbability
                    ? List.of(
                            ResultColumn.float32("score"),
                            ResultColumn.float32("probability").inArray())
                    : List.of(ResultColumn.float32("score").inArray());
        }

        @Override
        public List<@Nullable Object> cells(InputLines.Line line, List<Bytes> outputs) {
            float score = floats(outputs)[0];
            return withProbability
                    ? Arrays.asList(score, PretrainedHeads.probability(score))
                    : Collections.singletonList(score);
        }
    }

    /**
     * The most probable class, or with {@code several} every label that is more likely than not.
     *
     * @param withAll whether each label has a column for its probability
     */
    record Classes(List<String> labels, boolean several, boolean withAll) implements ResultLayout {
        @Override
        public List<ResultColumn> columns() {
            List<ResultColumn> columns = new ArrayList<>(
                    several
                            ? List.of(ResultColumn.list("tags", ResultColumn.text("tag")))
                            : List.of(ResultColumn.text("class"), ResultColumn.float32("probability")));
            if (withAll) {
                labels.forEach(label -> columns.add(ResultColumn.float32(PredictionTable.PROBABILITY_PREFIX + label)
                        .inArray()));
            }
            return columns;
        }

        @Override
        public List<@Nullable Object> cells(InputLines.Line line, List<Bytes> outputs) {
            float[] probabilities = floats(outputs);
            List<@Nullable Object> cells = new ArrayList<>();
            if (several) {
                cells.add(TagSets.chosen(probabilities, TagSets.THRESHOLD, labels));
            } else {
                int best = TrainableModel.mostProbable(probabilities);
                cells.add(labels.get(best));
                cells.add(probabilities[best]);
            }
            for (int i = 0; withAll && i < probabilities.length; i++) {
                cells.add(probabilities[i]);
            }
            return cells;
        }
    }

    /** The entities of the text that a line carries in place of a label. */
    record EntityList(List<String> labels, Supplier<InputTokenizer> splitter, int positions) implements ResultLayout {
        @Override
        public List<ResultColumn> columns() {
            return List.of(ResultColumn.list(
                    "entities",
                    ResultColumn.struct(
                            "entity",
                            ResultColumn.text("text"),
                            ResultColumn.text("label"),
                            ResultColumn.integer("start"),
                            ResultColumn.integer("end"),
                            ResultColumn.float32("score"))));
        }

        @Override
        public List<@Nullable Object> cells(InputLines.Line line, List<Bytes> outputs) {
            InputTokenizer.Words words = splitter.get().words(line.truth());
            List<List<TokenRows.Label>> windows = outputs.stream()
                    .map(output -> TokenRows.labels(output, labels.size()).orElseThrow())
                    .toList();
            List<TokenRows.Label> tokens = splitter.get()
                    .windows(positions)
                    .join(windows, words.tokens())
                    .orElseThrow(() -> new UserError(
                            "ANSWER_INVALID",
                            "a provider has not labelled exactly the tokens of the text",
                            "find the false answers by running the command again with --check 100%"));
            return Collections.singletonList(EntitySpans.find(line.truth(), words.words(), tokens, labels).stream()
                    .map(entity -> List.of(entity.text(), entity.label(), entity.start(), entity.end(), entity.score()))
                    .toList());
        }
    }
}
