package computer.autonet.ml.data.dataset;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.ScratchFolder;
import computer.autonet.ml.data.column.ColumnFormat;
import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.ml.data.dataset.encode.Preprocessing.NumericColumn;
import computer.autonet.ml.data.table.DecimalMark;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.TableColumns;
import computer.autonet.port.training.TableColumns.Column;
import computer.autonet.support.Notice;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One row for a table model, entered cell by cell. It is read as a CSV file, so it is encoded exactly as {@code predict} does. */
public final class TableForm {
    /** A first column that no model reads. Without it, a row of missing values would be a blank line. */
    private static final String ROW_COLUMN = "autonet_form_row";

    private static final MathContext EXAMPLE_DIGITS = new MathContext(4);

    private TableForm() {}

    /** The model must read a table without text. */
    public static TableColumns columns(Map<String, byte[]> files) {
        Preprocessing model = Preprocessing.from(files);
        Preprocessing.TableInput table = model.input().tablePart().orElseThrow();
        Stream<Column> numbers = table.numeric().stream()
                .map(column -> new Column(column.column(), List.of(), example(column, model.format(column.column()))));
        Stream<Column> categories = table.categorical().stream()
                .map(column -> new Column(column.column(), column.hasBuckets() ? List.of() : column.known(), ""));
        return new TableColumns(
                Stream.concat(numbers, categories).toList(), model.target().column());
    }

    private static String example(NumericColumn column, ColumnFormat format) {
        ColumnFormat.Dates dates = format.dates();
        if (dates != null) {
            return dates.timeOnly() ? "14:30" : "2024-01-31";
        }
        if (!Double.isFinite(column.mean())) {
            return "";
        }
        String mean = new BigDecimal(column.mean(), EXAMPLE_DIGITS)
                        .add(column.adjusted().exactOffset().orElse(BigDecimal.ZERO))
                        .stripTrailingZeros()
                        .toPlainString()
                + (format.clock() == null ? "" : format.unit());
        return format.mark() == DecimalMark.COMMA ? mean.replace('.', ',') : mean;
    }

    /**
     * Encodes the row. Notes and errors name no file.
     *
     * @param cells by column; one that is absent is missing
     */
    public static EncodedExamples encode(Map<String, String> cells, Map<String, byte[]> files, Consumer<String> notes) {
        List<String> columns = Preprocessing.from(files).input().columns();
        String csv = line(ROW_COLUMN, columns.stream())
                + line("1", columns.stream().map(column -> cells.getOrDefault(column, "")));
        if (csv.indexOf('\0') >= 0) {
            // The reader detects formats by content, and could take the file for an archive.
            throw DataException.malformed("a cell or column name has a NUL character", "enter plain text");
        }
        try (var scratch = ScratchFolder.create()) {
            Path file = Files.writeString(scratch.newPath(), csv);
            return read(file, files, text -> withoutPosition(text, file), notes);
        } catch (IOException e) {
            throw DataException.scratchFailed(e);
        }
    }

    private static String withoutPosition(String message, Path file) {
        return message.replaceAll(Pattern.quote(file.toString()) + "(, line \\d+)?[,:]? ?", "")
                .replaceFirst("^column \\d+ \\((.*?)\\):", "column $1:")
                .replaceFirst("(: '')? \\(1 row\\)$", "");
    }

    private static EncodedExamples read(
            Path file, Map<String, byte[]> files, UnaryOperator<String> anonymous, Consumer<String> notes) {
        List<EncodedExamples> rows = new ArrayList<>();
        try {
            PredictionInputs.read(
                    file,
                    ReadOptions.DEFAULTS,
                    files,
                    line -> {
                        if (Notice.in(line).isPresent()) {
                            notes.accept(anonymous.apply(line.substring(line.indexOf(' ') + 1)));
                        }
                    },
                    batch -> rows.add(batch.inputs()));
        } catch (DataException e) {
            throw new DataException(e.reason(), anonymous.apply(e.problem()), anonymous.apply(e.remedy()), e);
        }
        return rows.get(0);
    }

    private static String line(String first, Stream<String> others) {
        return others.map(cell -> cell.matches("[\\w.-]*") ? cell : '"' + cell.replace("\"", "\"\"") + '"')
                .collect(Collectors.joining(",", first + ",", "\n"));
    }
}
