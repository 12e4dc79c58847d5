package computer.autonet.ml.model;

import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.TrainableModel;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Features of a {@link FrozenEncoder} that were computed elsewhere (FUNC-06). */
@FunctionalInterface
public interface FeatureSource {
    FeatureSource NONE = (examples, index) -> Optional.empty();

    Optional<float[]> find(EncodedExamples examples, int index);

    /** The features of each index. {@code compute} gets the indices that this source lacks, which may be none. */
    default List<float[]> orCompute(EncodedExamples examples, int[] indices, Function<int[], List<float[]>> compute) {
        List<Optional<float[]>> found =
                Arrays.stream(indices).mapToObj(index -> find(examples, index)).toList();
        int[] missing = IntStream.range(0, indices.length)
                .filter(i -> found.get(i).isEmpty())
                .map(i -> indices[i])
                .toArray();
        Iterator<float[]> computed = compute.apply(missing).iterator();
        return found.stream().map(row -> row.orElseGet(computed::next)).toList();
    }

    /** Makes a model ask this source before it runs its encoder, which must be the one that computed the features. */
    default void supply(TrainableModel model) {
        if (model instanceof CpuModel cpu && cpu.network() instanceof FrozenEncoder encoder) {
            encoder.use(this);
        }
    }
}
