package computer.autonet.ml.data.dataset;

import computer.autonet.ml.data.DataFile;
import computer.autonet.ml.data.FileOptions;
import computer.autonet.ml.data.ReaderRevision;
import computer.autonet.ml.data.ScratchFolder;
import computer.autonet.ml.data.column.DateOrder;
import computer.autonet.ml.data.table.DecimalMark;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A user's choices for reading data. Whatever is absent is inferred.
 *
 * @param label the column to predict
 * @param text the column for a text model
 * @param categorical columns to read as categories, whatever their values look like
 * @param numeric columns whose numbers are used as they are, even if they look like identifiers, dates or outliers
 * @param prefersPairs whether a preference pair takes precedence over a chat, reply or text in the same record
 */
public record ReadOptions(
        Optional<String> label,
        Optional<String> text,
        Optional<LearningTask> task,
        List<String> ignored,
        List<String> categorical,
        Optional<DecimalMark> decimal,
        Optional<Integer> imageSize,
        Optional<Integer> maxTokens,
        FileOptions fileOptions,
        List<String> numeric,
        Optional<DateOrder> dateOrder,
        boolean prefersPairs) {
    public static final ReadOptions DEFAULTS = of(Optional.empty(), Optional.empty(), Optional.empty());

    public ReadOptions(
            Optional<String> label,
            Optional<String> text,
            Optional<LearningTask> task,
            List<String> ignored,
            List<String> categorical,
            Optional<DecimalMark> decimal,
            Optional<Integer> imageSize,
            Optional<Integer> maxTokens) {
        this(
                label,
                text,
                task,
                ignored,
                categorical,
                decimal,
                imageSize,
                maxTokens,
                FileOptions.DEFAULTS,
                List.of(),
                Optional.empty());
    }

    public ReadOptions(
            Optional<String> label,
            Optional<String> text,
            Optional<LearningTask> task,
            List<String> ignored,
            List<String> categorical,
            Optional<DecimalMark> decimal,
            Optional<Integer> imageSize,
            Optional<Integer> maxTokens,
            FileOptions fileOptions,
            List<String> numeric,
            Optional<DateOrder> dateOrder) {
        this(
                label,
                text,
                task,
                ignored,
                categorical,
                decimal,
                imageSize,
                maxTokens,
                fileOptions,
                numeric,
                dateOrder,
                false);
    }

    public static ReadOptions of(Optional<String> label, Optional<String> text, Optional<DecimalMark> decimal) {
        return new ReadOptions(
                label, text, Optional.empty(), List.of(), List.of(), decimal, Optional.empty(), Optional.empty());
    }

    public static ReadOptions labelled(String label) {
        return of(Optional.of(label), Optional.empty(), Optional.empty());
    }

    public ReadOptions withFileOptions(FileOptions chosen) {
        return new ReadOptions(
                label,
                text,
                task,
                ignored,
                categorical,
                decimal,
                imageSize,
                maxTokens,
                chosen,
                numeric,
                dateOrder,
                prefersPairs);
    }

    public ReadOptions withDateOrder(Optional<DateOrder> order) {
        return new ReadOptions(
                label,
                text,
                task,
                ignored,
                categorical,
                decimal,
                imageSize,
                maxTokens,
                fileOptions,
                numeric,
                order,
                prefersPairs);
    }

    ReadOptions withTask(LearningTask chosen) {
        return new ReadOptions(
                label,
                text,
                Optional.of(chosen),
                ignored,
                categorical,
                decimal,
                imageSize,
                maxTokens,
                fileOptions,
                numeric,
                dateOrder,
                prefersPairs);
    }

    /** See {@link FileOptions#legacy}. */
    public boolean legacy() {
        return fileOptions.legacy();
    }

    public ReaderRevision revision() {
        return fileOptions.revision();
    }

    /** See {@link FileOptions#atMost}. */
    public ReadOptions atMost(ReaderRevision latest) {
        return withFileOptions(fileOptions.atMost(latest));
    }

    ReadOptions ignoring(String column) {
        List<String> more = Stream.concat(ignored.stream(), Stream.of(column)).toList();
        return new ReadOptions(
                label,
                text,
                task,
                more,
                categorical,
                decimal,
                imageSize,
                maxTokens,
                fileOptions,
                numeric,
                dateOrder,
                prefersPairs);
    }

    DataFile file(Path path, Consumer<String> notes) {
        return file(path, ScratchFolder.nameOf(path), notes);
    }

    public DataFile file(Path path, String name, Consumer<String> notes) {
        return new DataFile(path, name, fileOptions, notes);
    }

    /** Every column that these options name. */
    public List<String> columns() {
        return Stream.of(label.stream(), text.stream(), ignored.stream(), categorical.stream(), numeric.stream())
                .flatMap(names -> names)
                .toList();
    }
}
