package computer.autonet.ml.model.llama;

import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ModelFamily;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Decoders with random weights, for the tests of other packages. */
public final class RandomDecoders {
    private RandomDecoders() {}

    /** With an adapter of rank 3 on every linear module. */
    public static ModelFamily.Design fullyAdapted(DecoderShape shape, EncodedExamples sample) {
        var request =
                new ModelFamily.Request(Map.of(), sample, sample.count(), Optional.empty(), 3, List.of("all-linear"));
        return new LlamaFamily().design(request, shape, new RandomTensors(shape));
    }
}
