package computer.autonet.ml.data.dataset;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.DataLimits;
import computer.autonet.ml.data.column.ColumnFormat;
import computer.autonet.ml.data.column.ColumnNotes;
import computer.autonet.ml.data.dataset.Preprocessing.TagTarget;
import computer.autonet.ml.data.table.Cells;
import computer.autonet.ml.data.table.TableFile;
import computer.autonet.ml.data.table.TableRow;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.TagSets;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the tags of a label column, and reads them for a model (DATA-40). */
final class TagColumn {
    private static final int MAX_CHARS = 256;
    private static final int MAX_SPELLINGS = 16 * ExampleSchema.MAX_TAGS;

    private final TableFile table;
    private final int index;
    private final ColumnNotes notes;
    private final Map<String, Long> spellings = new TreeMap<>();
    private long missing;

    TagColumn(TableFile table, int index) {
        this.table = table;
        this.index = index;
        this.notes = new ColumnNotes(table, index);
    }

    /** The label column, if the options ask for tags. */
    static Optional<String> namedIn(ReadOptions options) {
        return options.label().filter(name -> options.task().equals(Optional.of(LearningTask.TAGS)));
    }

    /** An empty cell is a row without tags, and a word such as {@code NA} is a row without a label. */
    static boolean isLabelled(String cell) {
        return cell.isEmpty() || !Cells.isMissing(cell);
    }

    InferredLabel infer(Consumer<String> progress) {
        var syntax = new TagSyntax();
        table.forEach("measuring", row -> syntax.notice(row.cell(index), 1));
        String separator = syntax.separator();
        table.forEach("measuring", row -> count(row, separator));
        List<String> tags = tags();
        if (tags.size() > ExampleSchema.MAX_TAGS) {
            throw tooMany();
        }
        if (tags.size() < 2) {
            throw new DataException(
                    DataException.Reason.DATASET_TOO_SMALL,
                    place() + (tags.isEmpty() ? " has no tags" : " has a single tag, " + Cells.list(tags)),
                    "give at least two tags, as in 'bug;login'");
        }
        notes.report(progress);
        String name = table.columns().get(index);
        return new InferredLabel(
                new TagTarget(Cells.columnKey(name), tags, separator),
                ColumnFormat.PLAIN,
                new DataSummary.ColumnUse(name, "label", tags.size() + " tags: " + DataSummary.firstFew(tags)),
                missing);
    }

    private void count(TableRow row, String separator) {
        String cell = row.cell(index);
        if (!isLabelled(cell)) {
            missing++;
            return;
        }
        if (cell.isEmpty()) {
            notes.add("an empty cell is a row without tags (write NA if they are unknown)", row);
        } else if (separator.equals(TagSyntax.SPACE) && cell.contains(separator)) {
            notes.add("split at spaces, because no cell has another separator", row);
        }
        for (String tag : TagSyntax.split(cell, separator)) {
            if (tag.length() > MAX_CHARS) {
                throw notes.refusal(
                        row, "has a tag of more than " + MAX_CHARS + " characters", "separate tags with ';'");
            }
            spellings.merge(tag, 1L, Long::sum);
            if (spellings.size() > MAX_SPELLINGS) {
                throw tooMany();
            }
        }
    }

    /** By frequency, and each in its most frequent spelling. */
    private List<String> tags() {
        Map<String, String> usual = new HashMap<>();
        Map<String, Long> counts = new TreeMap<>();
        byFrequency(spellings)
                .forEach(spelling -> counts.merge(
                        usual.computeIfAbsent(TagSyntax.key(spelling.getKey()), key -> spelling.getKey()),
                        spelling.getValue(),
                        Long::sum));
        return byFrequency(counts).map(Map.Entry::getKey).toList();
    }

    private static Stream<Map.Entry<String, Long>> byFrequency(Map<String, Long> counts) {
        return counts.entrySet().stream().sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()));
    }

    private String place() {
        return TrainingColumn.place(table, index);
    }

    private DataException tooMany() {
        return DataLimits.exceeded(place(), ExampleSchema.MAX_TAGS, "tags", "check the label, or remove rare tags");
    }

    /** Gives a row's known tags as {@link TagSets#split} reads them; empty if it has no label, or only unknown tags. */
    static Function<TableRow, String> reader(int index, TagTarget target, ColumnNotes notes) {
        Map<String, Integer> known =
                Preprocessing.indexOf(target.tags().stream().map(TagSyntax::key).toList());
        return row -> {
            if (!isLabelled(row.cell(index))) {
                return "";
            }
            List<String> keys = TagSyntax.split(row.cell(index), target.separator()).stream()
                    .map(TagSyntax::key)
                    .flatMap(key -> known.containsKey(key) ? Stream.of(key) : splitOtherwise(key))
                    .toList();
            if (!known.keySet().containsAll(keys)) {
                notes.add("a tag unknown to the model is left out, also from the score", row);
            }
            String tags = keys.stream()
                    .flatMap(key -> Stream.ofNullable(known.get(key)))
                    .distinct()
                    .sorted()
                    .map(target.tags()::get)
                    .collect(Collectors.joining(TagSets.SEPARATOR));
            return keys.isEmpty() ? TagSets.NONE : tags;
        };
    }

    /** New data may have another separator than the training table. */
    private static Stream<String> splitOtherwise(String key) {
        return TagSyntax.SEPARATORS.stream()
                .filter(key::contains)
                .findFirst()
                .map(separator -> TagSyntax.split(key, separator))
                .orElseGet(() -> List.of(key))
                .stream();
    }
}
