package computer.autonet.ml.data.dataset.split;

import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.port.training.ExampleSchema;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Recognizes a table whose few, discrete columns make equal rows inevitable. New rows will be copies too, and holding out a
 * combination of values would only keep the model from learning it.
 */
final class InputGrid {
    private static final int MAX_COMBINATIONS = 1_000;

    /** A model can interpolate in a numeric column with more values. */
    private static final int MAX_NUMBERS = 12;

    private static final int MIN_COPIES = 5;

    private final List<Set<Integer>> values = new ArrayList<>();
    private int numeric;
    private int firstMean;
    private boolean discrete;
    private long combinations;

    InputGrid(Preprocessing.InputEncoding input) {
        if (input instanceof Preprocessing.TableInput table) {
            ExampleSchema.Features features = table.schema();
            firstMean = table.firstMean();
            discrete = true;
            numeric = features.numeric();
            IntStream.range(0, numeric + features.categories().size()).forEach(i -> values.add(new HashSet<>()));
        }
    }

    void add(byte[] input) {
        ByteBuffer in = ByteBuffer.wrap(input);
        combinations = 1;
        for (int i = 0; discrete && i < values.size(); i++) {
            Set<Integer> seen = values.get(i);
            int value = in.getInt();
            // A column with label means counts once, by its code.
            seen.add(i >= firstMean && i < numeric ? 0 : value);
            combinations *= seen.size();
            discrete = combinations <= MAX_COMBINATIONS && (i >= numeric || seen.size() <= MAX_NUMBERS);
        }
    }

    /** Whether the inputs so far allow only few combinations. */
    boolean isDiscrete() {
        return discrete;
    }

    /** Whether at least half of the possible combinations occur, several times each on average. */
    boolean isCovered(long distinct, long count) {
        return discrete && 2 * distinct >= combinations && count >= MIN_COPIES * distinct;
    }
}
