package computer.autonet.ml.data.tasks;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.ReaderFeature;
import computer.autonet.ml.data.column.CellInterpreter;
import computer.autonet.ml.data.dataset.ReadOptions;
import computer.autonet.ml.data.table.CellType;
import computer.autonet.ml.data.table.Cells;
import computer.autonet.ml.data.table.DecimalMark;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads the truths of {@code --reward number}. Later files keep the first one's decimal mark, unless they prove the other. */
final class NumericAnswers {
    private final ReadOptions options;
    private Optional<DecimalMark> first = Optional.empty();

    NumericAnswers(ReadOptions options) {
        this.options = options;
    }

    /** The questions of one file with their truths as plain decimals. {@code types} has the type of each answer's cell. */
    List<TaskText> read(List<TaskText> questions, List<CellType> types) {
        DecimalMark usual = first.filter(known -> options.revision().has(ReaderFeature.NUMERIC_ANSWERS))
                .orElse(DecimalMark.POINT);
        DecimalMark mark = options.decimal()
                .or(() -> Stream.of(usual, DecimalMark.POINT, DecimalMark.COMMA)
                        .filter(each -> IntStream.range(0, questions.size())
                                .allMatch(i -> number(questions.get(i), types.get(i), each)
                                        .isPresent()))
                        .findFirst())
                .orElse(usual);
        first = first.or(() -> Optional.of(mark));
        List<TaskText> plain = new ArrayList<>();
        for (TaskText question : questions) {
            BigDecimal truth = number(question, types.get(plain.size()), mark)
                    .orElseThrow(() -> DataException.malformed(
                            question.place() + ": the answer " + Cells.quote(question.truth()) + " is not a number",
                            "correct it, or use another --reward"));
            plain.add(new TaskText(
                    question.level(),
                    question.prompt(),
                    truth.stripTrailingZeros().toPlainString(),
                    question.place()));
        }
        return plain;
    }

    /** Worked solutions, as in GSM8K, put their result after four hashes. */
    private Optional<BigDecimal> number(TaskText question, CellType type, DecimalMark mark) {
        String truth = question.truth();
        return CellInterpreter.number(
                truth.substring(truth.contains("####") ? truth.lastIndexOf("####") + 4 : 0),
                type,
                mark,
                options.revision());
    }
}
