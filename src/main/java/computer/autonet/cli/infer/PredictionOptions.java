package computer.autonet.cli.infer;

import computer.autonet.port.training.ModelFiles;
import computer.autonet.service.predict.PredictionOutput;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags and the output that {@code predict} and {@code infer} share. */
public final class PredictionOptions {
    enum Mark {
        POINT,
        COMMA
    }

    enum Order {
        DMY,
        MDY,
        YMD
    }

    @Option(
            names = "--text",
            paramLabel = "COLUMN",
            description = "The text column, if its name differs from that in the training data.")
    @Nullable
    String text;

    @Option(
            names = "--decimal",
            paramLabel = "MARK",
            description = "The decimal mark: point or comma. Default: the model's, unless the numbers prove another.")
    @Nullable
    Mark decimal;

    @Option(
            names = "--date-order",
            paramLabel = "ORDER",
            description =
                    "How to read 01/02/03: dmy, mdy or ymd. Default: the model's, unless the dates prove another.")
    @Nullable
    Order dateOrder;

    @Option(
            names = "--encoding",
            paramLabel = "NAME",
            description = "The encoding of a text file, such as windows-1251. Default: UTF-8.")
    @Nullable
    String encoding;

    @Option(
            names = "--sheet",
            paramLabel = "NAME",
            description =
                    "The sheet of an xlsx workbook, by name or number. Default: the first with the model's columns.")
    @Nullable
    String sheet;

    @Option(
            names = "--out",
            paramLabel = "FILE",
            description =
                    "Write the predictions to this file instead of printing them: .csv, .parquet, .npy or .jsonl.")
    @Nullable
    Path out;

    @Option(names = "--probabilities", description = "Add a column probability_CLASS for each class.")
    boolean probabilities;

    @Option(
            names = "--keep",
            paramLabel = "COLUMN",
            description =
                    "Copy this column of the input, such as an id, to the result. Repeat it, or separate names by commas.")
    List<String> keep = new ArrayList<>();

    public boolean anyGiven() {
        return text != null || decimal != null || dateOrder != null || out != null || !keep.isEmpty();
    }

    public ModelFiles.InputFile file(Path input) {
        return new ModelFiles.InputFile(
                input,
                Optional.ofNullable(text),
                Optional.ofNullable(decimal).map(Mark.COMMA::equals),
                Optional.ofNullable(dateOrder).map(Order::name),
                Optional.ofNullable(encoding),
                Optional.ofNullable(sheet),
                Optional.empty(),
                keep);
    }

    public PredictionOutput output(boolean json) {
        return new PredictionOutput(Optional.ofNullable(out), probabilities, json, false);
    }
}
