package computer.autonet.ml.training;

import computer.autonet.ml.tensor.Backend;
import computer.autonet.ml.tensor.BackendSwitchable;
import computer.autonet.ml.training.djl.DjlBackend;
import computer.autonet.port.training.TrainableModel;
import computer.autonet.port.training.TrainingException;
import java.util.Locale;

/** What computes the models of manifests: the values of {@code --engine}. */
public enum ComputeEngine {
    /** Autonet's kernels, which give the same bits everywhere. */
    CPU,
    /** The same bits on a device: through NVIDIA's driver if it has a card, and otherwise through OpenCL. */
    GPU,
    /** As {@link #GPU}, but only through OpenCL. */
    OPENCL,
    /** PyTorch through DJL, on a GPU if it finds one. Its results cannot be replayed. */
    DJL;

    public boolean usesDevice() {
        return this == GPU || this == OPENCL;
    }

    /** Whether its results have the bits of the Java kernels. */
    public boolean isExact() {
        return this != DJL;
    }

    /** The back end of the work that no device takes. */
    public Backend backend(int threads) {
        return this == DJL ? new DjlBackend(threads) : Backend.cpu(threads);
    }

    /** Moves a model that was just opened to this engine. */
    public TrainableModel apply(TrainableModel model, int threads) {
        return place(model, backend(threads));
    }

    /** Moves a model that was just opened, and so is on the CPU, to a back end. */
    public static TrainableModel place(TrainableModel model, Backend backend) {
        if (model instanceof BackendSwitchable<?> switchable && !(backend instanceof Backend.Cpu)) {
            return (TrainableModel) switchable.on(backend);
        }
        requireCpu(backend);
        return model;
    }

    /** For a model that cannot change its back end. */
    public static void requireCpu(Backend backend) {
        if (!(backend instanceof Backend.Cpu)) {
            throw new TrainingException(
                    TrainingException.Reason.ENGINE_UNAVAILABLE,
                    "this kind of model does not run on DJL",
                    "leave out --engine");
        }
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
