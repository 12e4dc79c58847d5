package computer.autonet.ml.data.dataset.advice;

import computer.autonet.ml.data.dataset.encode.Preprocessing;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Counts the combinations of a table's input values, to tell whether unrelated rows can be equal by chance. */
final class InputSpace {
    /** These bound the heap. */
    private static final int MAX_VALUES = 10_000;

    private static final double MAX_COMBINATIONS = 1e9;
    private static final int COMBINATIONS_PER_ROW = 100;

    private final List<Set<Integer>> values = new ArrayList<>();
    private double combinations;
    private long rows;

    InputSpace(Preprocessing.InputEncoding input) {
        combinations = input instanceof Preprocessing.TableInput ? 1 : Double.POSITIVE_INFINITY;
    }

    void add(byte[] input) {
        rows++;
        if (combinations > MAX_COMBINATIONS) {
            return;
        }
        ByteBuffer in = ByteBuffer.wrap(input);
        combinations = 1;
        for (int i = 0; in.hasRemaining(); i++) {
            if (i == values.size()) {
                values.add(new HashSet<>());
            }
            Set<Integer> seen = values.get(i);
            seen.add(in.getInt());
            combinations *= seen.size() > MAX_VALUES ? Double.POSITIVE_INFINITY : seen.size();
        }
    }

    boolean isCrowded() {
        return combinations <= Math.min(MAX_COMBINATIONS, (double) COMBINATIONS_PER_ROW * rows);
    }
}
