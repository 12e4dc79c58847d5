package computer.autonet.ml.data.table;

import computer.autonet.ml.data.DataLimits;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Gives each nested field of a record a column, such as {@code address.city} or {@code scores.0}. */
final class FieldColumns {
    private static final int MAX_KEY_CHARS = 1_000;

    private final String file;
    private final List<String> names = new ArrayList<>();
    private final Map<String, Integer> indexByKey = new HashMap<>();
    private final Map<String, Integer> indexByPath = new HashMap<>();
    private final Set<String> emptyFields = new TreeSet<>();

    private final Map<Integer, Long> occurrences = new HashMap<>();
    private long records;

    FieldColumns(String file) {
        this.file = file;
    }

    List<String> names() {
        return Collections.unmodifiableList(names);
    }

    Map<String, Integer> indexByKey() {
        return indexByKey;
    }

    String path(String parent, String key) {
        String path = parent.isEmpty() ? key : parent + "." + key;
        if (path.length() > MAX_KEY_CHARS) {
            throw DataLimits.exceeded("a key in " + file, MAX_KEY_CHARS, "characters", "shorten it");
        }
        return path;
    }

    /** The column of a field, which is added if it is new. */
    int index(String path) {
        Integer known = indexByPath.get(path);
        return known != null
                ? known
                : indexByKey.computeIfAbsent(Cells.columnKey(path), key -> {
                    TableFile.checkWidth(file, names.size() + 1);
                    indexByPath.put(path, names.size());
                    names.add(Cells.clean(path));
                    return names.size() - 1;
                });
    }

    /** Records an empty list or object, which gives no cell. */
    void addEmpty(String path) {
        if (!path.isEmpty() && emptyFields.size() < DataLimits.MAX_COLUMNS) {
            emptyFields.add(path);
        }
    }

    /** Names the fields that never gave a column. */
    void reportUnread(Consumer<String> notes) {
        List<String> unread = emptyFields.stream()
                .filter(path -> !indexByPath.containsKey(path))
                .filter(path -> {
                    String prefix = path + ".";
                    return names.stream().noneMatch(name -> name.startsWith(prefix));
                })
                .toList();
        if (!unread.isEmpty()) {
            notes.accept(file + ": fields that hold only empty lists or objects are left out: " + Cells.list(unread));
        }
    }

    /** Counts the fields of a record, including those that are null. */
    void count(RowBuilder record) {
        records++;
        record.columns().forEach(column -> occurrences.merge(column, 1L, Long::sum));
    }

    /** The fields that most of the counted records have. */
    List<String> usual() {
        return IntStream.range(0, names.size())
                .filter(column -> 2 * occurrences.getOrDefault(column, 0L) > records)
                .mapToObj(names::get)
                .toList();
    }

    /** Adds the fields that no record has, because a refusal would show that none has them (FEDL-12). */
    void expect(Set<String> keys, Consumer<String> warnings) {
        for (String key : new TreeSet<>(keys)) {
            if (!indexByKey.containsKey(key)) {
                warnings.accept(file + " has no key " + Cells.quote(key) + ", so it is missing in every row");
                var unused = index(key);
            }
        }
    }
}
