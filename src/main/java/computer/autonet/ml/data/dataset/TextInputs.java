package computer.autonet.ml.data.dataset;

import computer.autonet.ml.data.BadRows;
import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.DataFile;
import computer.autonet.ml.data.FileOptions;
import computer.autonet.ml.data.ScratchFolder;
import computer.autonet.ml.data.table.CellType;
import computer.autonet.ml.data.table.Cells;
import computer.autonet.ml.data.table.TableFile;
import computer.autonet.ml.data.table.TableRow;
import computer.autonet.ml.data.table.TextLines;
import computer.autonet.port.language.ChatTurn;
import computer.autonet.port.training.ModelFiles;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads prompts, chats or texts to embed: a column of a table, or the lines of a {@code .txt} file. */
public final class TextInputs {
    private static final Pattern PLAIN_TEXT = Pattern.compile("(?is).*\\.txt(\\.(gz|bz2|xz|zst))?");

    /** A text as the file spells it, or else the {@code turns} of a chat. */
    public record TextRow(long line, String text, List<ChatTurn> turns, Map<String, String> kept) {}

    private TextInputs() {}

    /** Passes on a file that can be read repeatedly, also for a pipe or an archive. */
    public static void open(ModelFiles.InputFile input, Consumer<String> progress, Consumer<DataFile> reader) {
        var given = new DataFile(
                input.path(),
                ScratchFolder.nameOf(input.path()),
                FileOptions.of(input.encoding(), input.sheet()),
                progress);
        try (var scratch = ScratchFolder.create()) {
            DataPath data = DataPath.of(given, scratch);
            reader.accept(given.at(data.file(), data.name()));
        }
    }

    /** Unless the input names a column, it takes "prompt" or "messages" for {@code prompts}, then "text", then the only one. */
    public static void read(DataFile file, ModelFiles.InputFile input, boolean prompts, Consumer<TextRow> rows) {
        if (input.text().isEmpty()
                && input.keep().isEmpty()
                && PLAIN_TEXT.matcher(file.name()).matches()) {
            file.note("each line of " + file.name() + " is one input; if it is a table, name a column with --text");
            TextLines.forEach(file, (line, number) -> rows.accept(new TextRow(number, line, List.of(), Map.of())));
            return;
        }
        List<String> names = input.text().map(List::of).orElse(prompts ? List.of("prompt", "text") : List.of("text"));
        TableFile table = TableFile.open(file, names);
        input.text().ifPresent(table::require);
        Optional<Integer> column = names.stream()
                .flatMap(name -> table.find(name).stream())
                .findFirst()
                .or(() -> Optional.of(0).filter(only -> table.columns().size() == 1));
        boolean chats = prompts
                && input.text().isEmpty()
                && table.find("messages.0.content").isPresent();
        if (column.isEmpty() && !chats) {
            throw new DataException(
                    DataException.Reason.COLUMN_UNKNOWN,
                    table.name() + " has no column " + Cells.quote(names.get(0)),
                    "name one of " + Cells.list(table.columns()) + " with --text");
        }
        if (!chats && table.find(names.get(0)).isEmpty()) {
            file.note("reading the column " + Cells.quote(table.columns().get(column.orElseThrow())));
        }
        KeptColumns kept = KeptColumns.find(table, input.keep());
        BadRows.report(file.notes(), () -> {}, kept::cells);
        table.forEach(
                "reading",
                row -> rows.accept(new TextRow(
                        row.line(), text(row, column), chats ? turns(table, row) : List.of(), kept.cells(row))));
        table.skipped().forEach(skipped -> file.note(table.name() + ": " + skipped.describe()));
    }

    /** A final reply is the label of a training file, and is left out. */
    private static List<ChatTurn> turns(TableFile table, TableRow row) {
        List<ChatTurn> turns = Stream.iterate(0, i -> i + 1)
                .map(i -> new ChatTurn(
                        text(row, table.find("messages." + i + ".role")),
                        text(row, table.find("messages." + i + ".content"))))
                .takeWhile(turn -> !turn.role().isEmpty())
                .toList();
        int last = turns.size() - 1;
        return last > 0 && turns.get(last).role().equals("assistant") ? turns.subList(0, last) : turns;
    }

    private static String text(TableRow row, Optional<Integer> column) {
        return column.filter(index -> row.type(index) != CellType.NULL)
                .map(row.originals()::get)
                .orElse("");
    }
}
