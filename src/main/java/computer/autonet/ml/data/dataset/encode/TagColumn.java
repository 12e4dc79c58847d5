package computer.autonet.ml.data.dataset.encode;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.DataLimits;
import computer.autonet.ml.data.ReaderFeature;
import computer.autonet.ml.data.ReaderRevision;
import computer.autonet.ml.data.column.ColumnFormat;
import computer.autonet.ml.data.column.ColumnNotes;
import computer.autonet.ml.data.dataset.DataSummary;
import computer.autonet.ml.data.dataset.InferredLabel;
import computer.autonet.ml.data.dataset.LearningTask;
import computer.autonet.ml.data.dataset.ReadOptions;
import computer.autonet.ml.data.dataset.TrainingColumn;
import computer.autonet.ml.data.dataset.advice.RareLabels;
import computer.autonet.ml.data.dataset.encode.Preprocessing.TagTarget;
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
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the tags of a label column, and reads them for a model (DATA-40). */
public final class TagColumn {
    private static final int MAX_CHARS = 256;
    private static final int MAX_SPELLINGS = 16 * ExampleSchema.MAX_TAGS;

    private final TableFile table;
    private final int index;
    private final ColumnNotes notes;
    private final Map<String, Long> spellings = new TreeMap<>();
    private long missing;
    private long labelled;

    public TagColumn(TableFile table, int index) {
        this.table = table;
        this.index = index;
        this.notes = new ColumnNotes(table, index);
    }

    /** The label column, if the options ask for tags. */
    public static Optional<String> namedIn(ReadOptions options) {
        return options.label().filter(name -> options.task().equals(Optional.of(LearningTask.TAGS)));
    }

    /** An empty cell is a row without tags, and a word such as {@code NA} is a row without a label. */
    public static boolean isLabelled(String cell) {
        return cell.isEmpty() || !Cells.isMissing(cell);
    }

    public InferredLabel infer(ReadOptions options, Consumer<String> progress) {
        var syntax = new TagSyntax(table.revision());
        var vectors = new TagVectors();
        table.forEach("measuring", row -> {
            syntax.notice(row.cell(index), 1);
            if (isLabelled(row.cell(index))) {
                vectors.notice(row.cell(index));
            }
        });
        Optional<Integer> positions =
                vectors.length().filter(length -> table.revision().has(ReaderFeature.TAG_VECTORS));
        String separator = positions.isPresent() ? TagSets.SEPARATOR : syntax.separator();
        positions.ifPresent(this::addPositions);
        table.forEach("measuring", row -> count(row, separator, positions));
        Map<String, Long> counts = counts();
        List<String> tags = byFrequency(counts).map(Map.Entry::getKey).toList();
        if (tags.size() > ExampleSchema.MAX_TAGS) {
            throw tooMany();
        }
        if (tags.size() < 2) {
            throw new DataException(
                    DataException.Reason.DATASET_TOO_SMALL,
                    place() + (tags.isEmpty() ? " has no tags" : " has a single tag, " + Cells.list(tags)),
                    "give at least two tags, as in 'bug;login'");
        }
        String name = table.columns().get(index);
        RareLabels.check(name, counts, labelled, options);
        notes.report(progress);
        return new InferredLabel(
                new TagTarget(Cells.columnKey(name), tags, separator, positions.orElse(null)),
                ColumnFormat.PLAIN,
                new DataSummary.ColumnUse(
                        name,
                        "label",
                        tags.size() + " tags: " + DataSummary.firstFew(tags)
                                + (positions.isPresent() ? " (positions in a vector of zeros and ones)" : "")),
                missing);
    }

    /** A position that is never 1 is a tag too. */
    private void addPositions(int length) {
        if (length > ExampleSchema.MAX_TAGS) {
            throw tooMany();
        }
        IntStream.range(0, length).forEach(position -> spellings.put(Integer.toString(position), 0L));
    }

    private List<String> ones(TableRow row, int length) {
        return TagVectors.tags(row.cell(index), length)
                .orElseThrow(() -> notes.refusal(
                        row,
                        "is not a vector of " + length + " zeros and ones, as other labels are",
                        "give every row a 0 or 1 for each tag, or write NA if its tags are unknown"));
    }

    private void count(TableRow row, String separator, Optional<Integer> positions) {
        String cell = row.cell(index);
        if (!isLabelled(cell)) {
            missing++;
            return;
        }
        labelled++;
        if (cell.isEmpty()) {
            notes.add("an empty cell is a row without tags (write NA if they are unknown)", row);
        } else if (separator.equals(TagSyntax.SPACE) && cell.contains(separator)) {
            notes.add("split at spaces, because no cell has another separator", row);
        }
        for (String tag :
                positions.map(length -> ones(row, length)).orElseGet(() -> TagSyntax.split(cell, separator))) {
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

    /** The rows of each tag, under its most frequent spelling. */
    private Map<String, Long> counts() {
        Map<String, String> usual = new HashMap<>();
        Map<String, Long> counts = new TreeMap<>();
        byFrequency(spellings)
                .forEach(spelling -> counts.merge(
                        usual.computeIfAbsent(TagSyntax.key(spelling.getKey()), key -> spelling.getKey()),
                        spelling.getValue(),
                        Long::sum));
        return counts;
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
    static Function<TableRow, String> reader(int index, TagTarget target, ReaderRevision revision, ColumnNotes notes) {
        var syntax = new TagSyntax(revision);
        Map<String, Integer> known =
                Preprocessing.indexOf(target.tags().stream().map(TagSyntax::key).toList());
        return row -> {
            if (!isLabelled(row.cell(index))) {
                return "";
            }
            Optional<List<String>> ones =
                    Optional.ofNullable(target.positions()).flatMap(length -> TagVectors.tags(row.cell(index), length));
            if (ones.isEmpty() && TagVectors.isVector(row.cell(index))) {
                if (target.positions() != null) {
                    notes.add("a vector that does not have " + target.positions() + " zeros and ones is no label", row);
                    return "";
                }
                notes.add(
                        "a vector of zeros and ones is read as the tags '0' and '1', because the model knows tags by name",
                        row);
            }
            List<String> keys = ones.orElseGet(() -> TagSyntax.split(row.cell(index), target.separator())).stream()
                    .map(TagSyntax::key)
                    .flatMap(key -> known.containsKey(key) ? Stream.of(key) : syntax.splitOtherwise(key).stream())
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
}
