package computer.autonet.ml.model;

import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** Sequences of token ids, laid end to end without padding. */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record PackedSequences(int[] tokens, int[] positions, int[] lengths) {
    public static PackedSequences of(List<int[]> sequences) {
        return new PackedSequences(
                sequences.stream().flatMapToInt(Arrays::stream).toArray(),
                sequences.stream()
                        .flatMapToInt(ids -> IntStream.range(0, ids.length))
                        .toArray(),
                sequences.stream().mapToInt(ids -> ids.length).toArray());
    }
}
