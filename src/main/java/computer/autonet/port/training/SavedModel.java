package computer.autonet.port.training;

import computer.autonet.base.BlobId;
import computer.autonet.protocol.learning.Parameters;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A trained model with everything needed to run it: the contents of its manifest's blobs, by name, and its parameters. */
public record SavedModel(
        ModelManifest manifest, Map<String, byte[]> frozen, Map<String, byte[]> preprocessing, Parameters parameters) {
    /** The hash under which the network published the parameters. */
    public BlobId id() {
        return BlobId.of(parameters.encode());
    }

    /** Builds the model, and checks the structure of the parameters. */
    public TrainableModel open(int threads) {
        TrainableModel model = ModelFamily.named(manifest.family()).open(manifest, frozen, threads);
        model.validate(parameters);
        return model;
    }

    /** The number of values in each tensor of {@code blob} if it is the parameter vector, for which the model is opened; otherwise empty. */
    public List<Integer> tensorSizes(byte[] blob) {
        return Arrays.equals(blob, parameters.encode())
                ? open(1).tensors().stream()
                        .map(TrainableModel.TensorShape::size)
                        .toList()
                : List.of();
    }

    /** All that participants need of the model: frozen weights, preprocessing files and parameters. */
    public List<byte[]> blobs() {
        return Stream.of(frozen.values(), preprocessing.values(), List.of(parameters.encode()))
                .flatMap(Collection::stream)
                .toList();
    }
}
