package computer.autonet.ml.data.dataset;

import computer.autonet.ml.data.dataset.encode.ExampleSource;
import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.ml.data.dataset.encode.Preprocessing.TableInput;
import computer.autonet.ml.data.table.Cells;
import computer.autonet.ml.data.table.TableRow;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Tells whether a command's options could have led release aea9c0ea to a stored preprocessing. Runs do not record options. */
record LegacyOptions(ReadOptions options, Preprocessing stored) {
    private static final Set<String> NEVER_READ = Set.of("", "id", "index", "rowid", "row_id", "unnamed:_0");
    private static final Pattern NUMBER = Pattern.compile("-?\\d+([.,]\\d+)?");
    private static final int FEW_VALUES = 20;
    private static final int MAX_CATEGORY_CHARS = 256;

    /** Whether that release had every option that is given. */
    boolean existed() {
        return options.equals(new ReadOptions(
                        options.label(),
                        options.text(),
                        options.task(),
                        options.ignored(),
                        options.categorical(),
                        options.decimal(),
                        options.imageSize(),
                        options.maxTokens())
                .asLegacy());
    }

    boolean matchColumnNames() {
        List<String> inputs = stored.input().columns();
        if (options.task().orElse(stored.task()) != stored.task()) {
            return false;
        }
        if (inputs.isEmpty()) {
            return stored.input() instanceof Preprocessing.ImageInput
                    && options.columns().isEmpty();
        }
        if (!options.label()
                .map(Cells::columnKey)
                .equals(Optional.of(stored.target().column()))) {
            return false;
        }
        if (!(stored.input() instanceof TableInput table)) {
            return options.text().map(Cells::columnKey).stream().toList().equals(inputs);
        }
        Set<String> declared = keys(options.categorical());
        return Collections.disjoint(keys(options.ignored()), inputs)
                && table.numeric().stream().noneMatch(column -> declared.contains(column.column()))
                && table.categorical().stream()
                        .allMatch(column -> declared.contains(column.column())
                                || !column.categories().stream().allMatch(NUMBER.asMatchPredicate()));
    }

    /** False if the table has a column that the run did not read, but that release would have read with these options. */
    boolean explainUnreadColumns(ExampleSource source) {
        if (!(stored.input() instanceof TableInput)) {
            return true;
        }
        Set<String> explained = keys(options.ignored());
        explained.addAll(NEVER_READ);
        explained.addAll(stored.input().columns());
        explained.add(stored.target().column());
        List<String> columns = source.table().orElseThrow().columns().stream()
                .map(Cells::columnKey)
                .toList();
        Set<String> declared = keys(options.categorical());
        List<UnreadColumn> unread = IntStream.range(0, columns.size())
                .filter(index -> !explained.contains(columns.get(index)))
                .mapToObj(index -> new UnreadColumn(index, declared.contains(columns.get(index))))
                .toList();
        if (!unread.isEmpty()) {
            source.forEach(example -> unread.forEach(column -> column.add(example.row.orElseThrow())));
        }
        return unread.stream().noneMatch(UnreadColumn::isUsable);
    }

    private static Set<String> keys(List<String> names) {
        return names.stream().map(Cells::columnKey).collect(Collectors.toCollection(HashSet::new));
    }

    private static final class UnreadColumn {
        private final int index;
        private final boolean categorical;
        private final Set<Integer> valueHashes = new HashSet<>();
        private boolean numbers = true;
        private boolean shortValues = true;

        UnreadColumn(int index, boolean categorical) {
            this.index = index;
            this.categorical = categorical;
        }

        void add(TableRow row) {
            String value = Cells.category(row.cell(index));
            numbers &= value.isEmpty() || NUMBER.matcher(value).matches();
            shortValues &= value.length() <= MAX_CATEGORY_CHARS;
            if (valueHashes.size() <= FEW_VALUES) {
                valueHashes.add(value.hashCode());
            }
        }

        boolean isUsable() {
            return valueHashes.size() > 1
                    && (categorical || numbers || (shortValues && valueHashes.size() <= FEW_VALUES));
        }
    }
}
