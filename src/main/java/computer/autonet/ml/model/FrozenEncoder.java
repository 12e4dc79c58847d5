package computer.autonet.ml.model;

import computer.autonet.ml.tensor.Backend;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.TrainableModel;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** A network whose head reads the output of pretrained layers. */
public interface FrozenEncoder {
    /** Whether training leaves those layers unchanged. */
    boolean isFrozen();

    /** From now on, a frozen encoder takes the features that its cache lacks from {@code source} if it can. */
    void use(FeatureSource source);

    /** Runs the frozen layers, without a cache. An example's features do not depend on the others. */
    List<float[]> features(Backend backend, EncodedExamples examples);

    /** Computes the features of a set; empty unless the model has a frozen encoder. */
    static Optional<Function<EncodedExamples, List<float[]>>> of(TrainableModel model) {
        if (model instanceof CpuModel cpu && cpu.network() instanceof FrozenEncoder encoder && encoder.isFrozen()) {
            return Optional.of(examples -> encoder.features(cpu.backend(), examples));
        }
        return Optional.empty();
    }
}
