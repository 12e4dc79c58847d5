package computer.autonet.ml.data.dataset.advice;

import computer.autonet.ml.data.dataset.ParsedColumn;
import computer.autonet.ml.data.dataset.ParsedColumn.CellKind;
import computer.autonet.ml.data.table.TableFile;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntToDoubleFunction;

/** Runs the checks for leaks on a federation member's table. Their results are only shown to that member, and change no sum (DATA-33). */
public final class MemberLeaks {
    private static final float MISSING = -Float.MAX_VALUE;
    private static final int WEEK_SECONDS = 7 * 86_400;
    private static final int YEAR_SECONDS = 31_556_952;

    private final List<RecordInput> inputs = new ArrayList<>();
    private final List<IntToDoubleFunction> readers = new ArrayList<>();
    private final ParsedColumn label;
    private final RecordLayout layout;

    /** @param classes 0 if the label is a number */
    public MemberLeaks(List<ParsedColumn> columns, ParsedColumn label, int classes) {
        this.label = label;
        for (ParsedColumn column : columns) {
            CellKind kind = usualKind(column);
            if (kind == CellKind.DATE) {
                add(column, RecordInput.Kind.DATE, row -> column.value(row, kind));
                add(column, RecordInput.Kind.NUMBER, row -> column.value(row, kind) % WEEK_SECONDS);
                add(column, RecordInput.Kind.NUMBER, row -> column.value(row, kind) % YEAR_SECONDS);
            } else {
                add(
                        column,
                        kind == CellKind.WORD ? RecordInput.Kind.CATEGORY : RecordInput.Kind.NUMBER,
                        row -> column.value(row, kind));
            }
        }
        layout = new RecordLayout(inputs, columns.size(), classes, 1, false);
    }

    private void add(ParsedColumn column, RecordInput.Kind kind, IntToDoubleFunction reader) {
        inputs.add(
                new RecordInput(column.key(), inputs.size(), kind, kind == RecordInput.Kind.CATEGORY ? -1 : MISSING));
        readers.add(reader);
    }

    private static CellKind usualKind(ParsedColumn column) {
        Map<CellKind, Integer> counts = new EnumMap<>(Map.of(CellKind.NUMBER, 0));
        for (int row = 0; row < column.size(); row++) {
            counts.merge(column.kind(row), 1, Integer::sum);
        }
        counts.remove(CellKind.MISSING);
        return Collections.max(counts.entrySet(), Map.Entry.comparingByValue()).getKey();
    }

    /**
     * Reads the table once more.
     *
     * @param used for each row of the table, whether the columns have it
     */
    public List<ScoreCaveat> check(TableFile table, BitSet used, Optional<String> person) {
        var probe = new SplitProbe(table, layout, List.of(label.key()), person);
        var seen = new AtomicInteger();
        var parsed = new AtomicInteger();
        table.forEach("checking", row -> {
            if (used.get(seen.getAndIncrement())) {
                probe.add(row, record(parsed.getAndIncrement()));
            }
        });
        var leaks = new LabelLeakCheck(layout);
        new SplittableRandom(1)
                .ints(0, Math.max(1, label.size()))
                .distinct()
                .limit(Math.min(LabelLeakCheck.MAX_ROWS, label.size()))
                .forEach(row -> leaks.add(record(row)));
        return leaks.caveats(table, Optional.of(probe), LeakAdvice.STUDY_FILE);
    }

    private byte[] record(int row) {
        ByteBuffer record = ByteBuffer.allocate(Float.BYTES * (1 + inputs.size()));
        record.putFloat((float) label.value(row, CellKind.NUMBER));
        for (RecordInput input : inputs) {
            float cell = (float) readers.get(input.position()).applyAsDouble(row);
            float value = Float.isFinite(cell) ? cell : input.missing();
            if (input.kind() == RecordInput.Kind.CATEGORY) {
                record.putInt((int) value);
            } else {
                record.putFloat(value);
            }
        }
        return record.array();
    }
}
