package computer.autonet.ml.data.table;

import computer.autonet.ml.data.Cancellation;
import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.DataFile;
import java.io.BufferedReader;
import java.io.IOException;
import java.util.List;
import java.util.function.ObjLongConsumer;

/** Reads a text file by lines, in any encoding and compression that a table can have. */
public final class TextLines {
    private TextLines() {}

    /** The first lines that are not blank; none if the file is not text. */
    public static List<String> first(DataFile file, int count) {
        try {
            return file.isText()
                    ? TableFile.sample(file)
                            .lines()
                            .filter(line -> !line.isBlank())
                            .limit(count)
                            .toList()
                    : List.of();
        } catch (IOException e) {
            throw DataException.unreadable(file.name(), e);
        }
    }

    /** Streams the lines that are not blank, with their numbers. There is at least one. */
    public static void forEach(DataFile file, ObjLongConsumer<String> lines) {
        boolean found = false;
        try (TableText text = TableText.open(file);
                var reader = new BufferedReader(text)) {
            long number = 1;
            for (String line = reader.readLine(); line != null; line = reader.readLine()) {
                Cancellation.check();
                if (!line.isBlank()) {
                    found = true;
                    lines.accept(line, number);
                }
                text.startRow(++number);
            }
        } catch (IOException e) {
            throw DataException.unreadable(file.name(), e);
        }
        if (!found) {
            throw new DataException(
                    DataException.Reason.DATASET_TOO_SMALL, file.name() + " is empty", "give at least one line");
        }
    }
}
