package computer.autonet.ml.data.dataset.advice;

import computer.autonet.ml.data.table.Cells;
import computer.autonet.ml.data.table.TableFile;
import computer.autonet.ml.data.table.TableRow;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Finds the groups and the order in time that make a table's random split flatter the score (DATA-33). It samples the rows while
 * they are read anyway, and fits models only for the few columns that pass a screening.
 */
public final class SplitProbe {
    private static final int MAX_ROWS = 1_500;

    /** A wider table is judged by its first and last columns, where keys and dates usually are. */
    private static final int FIRST_COLUMNS = 32;

    private static final int LAST_COLUMNS = 8;
    private static final int MAX_INPUTS = 64;
    private static final int MAX_CELL_CHARS = 64;

    /** Of all columns' samples together. */
    private static final int MAX_GROUP_ROWS = 24_000;

    private static final int MAX_MEASURED = 2;
    private static final double MAX_GROUP_SHARE = 0.2;

    private record Sampled(long line, ProbeRow row, List<String> cells) {}

    private record Column(int index, String key, GroupSample groups) {}

    private final TableFile table;
    private final RecordLayout layout;
    private final Optional<String> knownGroups;
    private final List<Column> columns = new ArrayList<>();
    private final TreeMap<Long, Sampled> lowest = new TreeMap<>();

    /**
     * @param reserved the names of the label and of other columns that cannot decide a split
     * @param knownGroups a column by which the split already keeps rows together
     */
    public SplitProbe(TableFile table, RecordLayout layout, List<String> reserved, Optional<String> knownGroups) {
        this.table = table;
        this.knownGroups = knownGroups.map(Cells::columnKey);
        List<String> excluded = reserved.stream().map(Cells::columnKey).toList();
        int width = table.columns().size();
        int capacity = Math.min(MAX_ROWS, MAX_GROUP_ROWS / Math.min(width, FIRST_COLUMNS + LAST_COLUMNS));
        Set<String> keys = new HashSet<>();
        for (int index = 0; index < width; index++) {
            String key = Cells.columnKey(table.columns().get(index));
            boolean watched =
                    index < FIRST_COLUMNS || index >= width - LAST_COLUMNS || this.knownGroups.equals(Optional.of(key));
            if (watched && !key.isEmpty() && !excluded.contains(key) && keys.add(key)) {
                columns.add(new Column(index, key, new GroupSample(capacity)));
            }
        }
        // The first input of each watched column comes before all others.
        List<RecordInput> inputs = new ArrayList<>();
        List<RecordInput> others = new ArrayList<>();
        for (RecordInput input : layout.inputs()) {
            (keys.remove(input.column()) ? inputs : others).add(input);
        }
        inputs.addAll(others);
        this.layout = layout.with(List.copyOf(inputs.subList(0, Math.min(MAX_INPUTS, inputs.size()))));
    }

    public void add(TableRow source, byte[] record) {
        var row = new ProbeRow(layout, ByteBuffer.wrap(record));
        if (knownGroups.isEmpty()) {
            for (Column column : columns) {
                column.groups().add(source, column.index(), row);
            }
        }
        if (lowest.size() < MAX_ROWS || row.hash < lowest.lastKey()) {
            List<String> cells = new ArrayList<>(columns.size());
            for (Column column : columns) {
                String cell = source.cell(column.index());
                cells.add(cell.length() > MAX_CELL_CHARS ? "#" + cell.hashCode() : cell);
            }
            lowest.putIfAbsent(row.hash, new Sampled(source.line(), row, cells));
            if (lowest.size() > MAX_ROWS) {
                lowest.pollLastEntry();
            }
        }
    }

    /**
     * At most one caveat about groups, and one about time.
     *
     * @param leaking the keys of columns that give the label away, and would hide the gap of any other
     */
    List<ScoreCaveat> finish(List<String> leaking, LeakAdvice advice) {
        List<Sampled> sample = new ArrayList<>(lowest.values());
        sample.sort(Comparator.comparingLong(Sampled::line));
        List<ProbeRow> rows = sample.stream().map(Sampled::row).toList();
        Map<String, List<String>> cells = new HashMap<>();
        List<GroupProbe> groups = new ArrayList<>();
        List<TimeProbe> times = new ArrayList<>();
        for (int i = 0; i < columns.size(); i++) {
            Column column = columns.get(i);
            List<String> values = new ArrayList<>(sample.size());
            for (Sampled row : sample) {
                values.add(row.cells().get(i));
            }
            cells.put(column.key(), values);
            TimeProbe.screen(layout, column.key(), rows, values).ifPresent(times::add);
            GroupProbe.screen(layout, column.key(), column.groups())
                    .filter(probe -> isSpreadOut(values))
                    .ifPresent(groups::add);
        }
        return groups.isEmpty() && times.isEmpty() ? List.of() : measure(groups, times, cells, leaking, advice);
    }

    private List<ScoreCaveat> measure(
            List<GroupProbe> groups,
            List<TimeProbe> times,
            Map<String, List<String>> cells,
            List<String> leaking,
            LeakAdvice advice) {
        List<String> timeKeys = times.stream().map(probe -> probe.column).toList();
        groups.sort(Comparator.comparingDouble(GroupProbe::rank));
        times.sort(Comparator.comparingDouble(TimeProbe::contrast));
        Optional<Map.Entry<String, ScoreGap>> byGroup = groups.stream()
                .limit(MAX_MEASURED)
                .flatMap(probe ->
                        probe
                                .measure(others(leaking, probe.column()))
                                .map(gap -> Map.entry(probe.column(), gap))
                                .stream())
                .findFirst();
        // Rows of one day form a group too, and a split by time keeps them together.
        Optional<Map.Entry<String, ScoreGap>> byDay = byGroup.filter(found -> timeKeys.contains(found.getKey()));
        Optional<String> grouping =
                byDay.isPresent() ? Optional.empty() : knownGroups.or(() -> byGroup.map(Map.Entry::getKey));
        Optional<Map.Entry<String, ScoreGap>> byTime = times.stream()
                .limit(MAX_MEASURED)
                .flatMap(probe -> probe
                        .measure(others(leaking, probe.column), grouping.map(cells::get))
                        .map(gap -> Map.entry(probe.column, gap))
                        .stream())
                .findFirst();
        List<ScoreCaveat> caveats = new ArrayList<>();
        byGroup.filter(found -> byDay.isEmpty() || byTime.isEmpty()).ifPresent(found -> {
            ScoreCaveat caveat = advice.groups(spelling(found.getKey()), found.getValue(), byDay.isPresent());
            caveats.add(
                    byDay.isEmpty() && isOrdinaryInput(found.getKey(), found.getValue())
                            ? new ScoreCaveat(caveat.code(), caveat.message())
                            : caveat);
        });
        byTime.ifPresent(found -> caveats.add(advice.times(spelling(found.getKey()), found.getValue())));
        return caveats;
    }

    /** The values of a helpful category, such as a postcode, usually recur, and a split by it would only take it from the model. */
    private boolean isOrdinaryInput(String key, ScoreGap gap) {
        return layout.indexOf(key) >= 0 && !GroupProbe.isNamedAsKey(key) && !gap.wide();
    }

    private static Set<String> others(List<String> keys, String key) {
        Set<String> others = new HashSet<>(keys);
        others.remove(key);
        return others;
    }

    /** Whether most cells are filled, and no value is frequent enough to be an ordinary category or a default. */
    private static boolean isSpreadOut(List<String> cells) {
        Map<String, Integer> counts = new HashMap<>();
        int missing = 0;
        for (String cell : cells) {
            if (Cells.isMissing(cell)) {
                missing++;
            } else if (counts.merge(cell, 1, Integer::sum) > MAX_GROUP_SHARE * cells.size()) {
                return false;
            }
        }
        return 2 * missing < cells.size();
    }

    private String spelling(String key) {
        return table.columns().get(table.require(key));
    }
}
