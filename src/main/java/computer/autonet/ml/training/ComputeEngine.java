package computer.autonet.ml.training;

import computer.autonet.ml.tensor.BackendSwitchable;
import computer.autonet.ml.training.djl.DjlBackend;
import computer.autonet.port.training.TrainableModel;
import computer.autonet.port.training.TrainingException;
import java.util.Locale;

/** What computes the models of manifests: the values of {@code --engine}. */
public enum ComputeEngine {
    /** Autonet's kernels, which give the same bits everywhere. */
    CPU,
    /** PyTorch through DJL, on a GPU if it finds one. Its results cannot be replayed. */
    DJL;

    /** Moves a model that was just opened to this engine. */
    public TrainableModel apply(TrainableModel model, int threads) {
        if (this == CPU) {
            return model;
        }
        if (model instanceof BackendSwitchable<?> switchable) {
            return (TrainableModel) switchable.on(new DjlBackend(threads));
        }
        throw new TrainingException(
                TrainingException.Reason.ENGINE_UNAVAILABLE,
                "this kind of model does not run on DJL",
                "leave out --engine");
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
