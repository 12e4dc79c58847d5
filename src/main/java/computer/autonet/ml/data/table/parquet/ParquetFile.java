package computer.autonet.ml.data.table.parquet;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.DataFile;
import computer.autonet.ml.data.SizeBudget;
import computer.autonet.ml.data.SpoolFile;
import computer.autonet.ml.data.table.Cells;
import computer.autonet.port.file.FileFormat;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.ObjLongConsumer;
import java.util.stream.IntStream;

/**
 * The records of a Parquet file. Each row group is decoded column by column into a temporary file, so the heap holds the
 * dictionary and pages of only one column, however wide the table is.
 */
public final class ParquetFile {
    private final DataFile file;
    private final ParquetFooter footer;
    private final ParquetField root;
    private final List<ArrowType> arrowTypes;
    private final List<ParquetField> leaves = new ArrayList<>();

    /** The columns in which pandas stores an unnamed index. */
    private final List<String> index;

    private interface Decoding<T> {
        T run() throws IOException;
    }

    public ParquetFile(DataFile file) {
        this.file = file;
        footer = decode(file, () -> ParquetFooter.read(file));
        root = decode(file, () -> ParquetField.root(file.name(), footer.schema, leaves));
        Optional<List<ArrowType>> declared =
                footer.arrowSchema.flatMap(schema -> ArrowType.parse(schema, leaves.size()));
        if (declared.isEmpty() && footer.arrowSchema.isPresent()) {
            file.note(file.name() + ": its Arrow schema is unreadable, so any durations are numbers without a unit");
        }
        arrowTypes = declared.orElse(Collections.nCopies(leaves.size(), ArrowType.PLAIN));
        index = root.children().stream()
                .map(ParquetField::name)
                .filter(name -> name.matches("__index_level_\\d+__"))
                .toList();
        if (!index.isEmpty()) {
            file.note(file.name() + ": the unnamed index of pandas is left out: " + Cells.list(index));
        }
    }

    /** The number of records that the footer declares. */
    public long rows() {
        return footer.groups.stream().mapToLong(ParquetFooter.Group::rows).sum();
    }

    /** The column names, unless a field is nested. */
    public Optional<List<String>> flatColumns() {
        return root.children().stream()
                        .anyMatch(
                                field -> field.isRepeated() || !field.children().isEmpty())
                ? Optional.empty()
                : Optional.of(root.children().stream()
                        .map(ParquetField::name)
                        .filter(name -> !index.contains(name))
                        .toList());
    }

    /** Streams the records with their numbers from 1. Each scalar is null or a {@link TypedText}. */
    public void forEach(ObjLongConsumer<JsonNode> records) {
        try (FileChannel channel = FileChannel.open(file.path())) {
            SizeBudget unpacked = file.budget();
            SizeBudget decoded = file.budget();
            long number = 0;
            for (ParquetFooter.Group group : footer.groups) {
                try (var spool = new SpoolFile()) {
                    IntFunction<SpooledColumn> column = i -> SpooledColumn.decode(
                            file,
                            leaves.get(i),
                            arrowTypes.get(i),
                            new ParquetPages(
                                    file.name(), channel, group.chunks().get(i), leaves.get(i), unpacked),
                            spool,
                            decoded);
                    var assembler = new RecordAssembler(
                            file.name(),
                            decode(
                                    file,
                                    () -> IntStream.range(0, leaves.size())
                                            .mapToObj(column)
                                            .toList()));
                    for (long row = 1; row <= group.rows(); row++) {
                        boolean last = row == group.rows();
                        records.accept(
                                decode(file, () -> assembler.next(root, last)).remove(index), ++number);
                    }
                }
            }
        } catch (IOException e) {
            throw DataException.unreadable(file.name(), e);
        }
    }

    /** The library reports damage with unchecked exceptions. */
    private static <T> T decode(DataFile file, Decoding<T> decoding) {
        try {
            return decoding.run();
        } catch (DataException e) {
            throw e;
        } catch (IOException | RuntimeException | StackOverflowError e) {
            throw DataException.damaged(file.name(), FileFormat.PARQUET, e);
        }
    }
}
