package computer.autonet.ml.device;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/** Operators that merge or select rows. */
final class DeviceRows {
    /** Adds {@code weight} times row {@code from} of one matrix to row {@code to} of another. */
    private record Term(int from, int to, float weight) {
        Term reversed() {
            return new Term(to, from, weight);
        }
    }

    private DeviceRows() {}

    static DeviceTensor mean(DeviceTape tape, DeviceTensor x, int[] lengths) {
        List<Term> terms = new ArrayList<>();
        for (int sequence = 0; sequence < lengths.length; sequence++) {
            for (int token = 0; token < lengths[sequence]; token++) {
                terms.add(new Term(terms.size(), sequence, 1f / lengths[sequence]));
            }
        }
        x.requireShape(terms.size(), x.columns());
        DeviceBuffer y = tape.activation(lengths.length * x.columns());
        add(tape, terms, x.buffer(), lengths.length, x.columns(), new DeviceTensor.Sum(null, y));
        return tape.record(
                lengths.length,
                x.columns(),
                y,
                List.of(x),
                dy -> add(tape, terms.stream().map(Term::reversed).toList(), dy, x.rows(), x.columns(), x.sum()));
    }

    static DeviceTensor select(DeviceTape tape, DeviceTensor x, int[] rows) {
        List<Term> terms = IntStream.range(0, rows.length)
                .filter(i -> rows[i] >= 0)
                .mapToObj(i -> new Term(i, Objects.checkIndex(rows[i], x.rows()), 1))
                .toList();
        int size = rows.length * x.columns();
        DeviceBuffer y = tape.activation(size);
        tape.queue().forElements("select_rows", size, x.columns(), tape.table(rows), x.buffer(), y);
        return tape.record(
                rows.length, x.columns(), y, List.of(x), dy -> add(tape, terms, dy, x.rows(), x.columns(), x.sum()));
    }

    static void addBiasGradient(DeviceTape tape, DeviceBuffer dy, int rows, DeviceTensor bias) {
        List<Term> terms =
                IntStream.range(0, rows).mapToObj(row -> new Term(row, 0, 1)).toList();
        add(tape, terms, dy, 1, bias.columns(), bias.sum());
    }

    /** Groups the terms by their target row, in their order, so that each element is one item's sum and needs no atomics. */
    private static void add(
            DeviceTape tape, List<Term> terms, DeviceBuffer x, int rows, int columns, DeviceTensor.Sum sum) {
        int[] table = new int[rows + 1 + 2 * terms.size()];
        table[0] = rows + 1;
        terms.forEach(term -> table[term.to() + 1] += 2);
        for (int row = 0; row < rows; row++) {
            table[row + 1] += table[row];
        }
        int[] next = Arrays.copyOf(table, rows);
        for (Term term : terms) {
            table[next[term.to()]++] = term.from();
            table[next[term.to()]++] = Float.floatToRawIntBits(term.weight());
        }
        tape.queue().forElements("add_rows", rows * columns, columns, tape.table(table), x, sum.start(), sum.target());
    }
}
