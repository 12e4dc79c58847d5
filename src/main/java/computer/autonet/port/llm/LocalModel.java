package computer.autonet.port.llm;

import computer.autonet.port.training.Quantization;
import computer.autonet.protocol.trial.ReplayableModel;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.function.Consumer;

/**
 * A chat model that runs in this process on the reproducible kernels, with quantized weights and greedy decoding. Equal arguments give
 * equal answers on every machine. Thread-safe; concurrent calls are computed as one batch.
 */
public interface LocalModel extends Writer, AutoCloseable {
    /** The choices for the weights, with the default first. Each enlists under another name. */
    List<Quantization> QUANTIZATIONS = List.of(Quantization.INT8, Quantization.INT4);

    /** Opens local models. It is loaded only when needed, so that other commands start quickly. */
    interface Opener {
        LocalModel open(String nameOrFolder, Quantization quantization, int threads, Consumer<String> progress);
    }

    /**
     * Opens a model by its Hugging Face name or its folder, and downloads it if necessary. Its weights enter memory with the first
     * answer. All open handles of one model share one copy, with the threads of the first.
     *
     * @throws computer.autonet.base.CodedException if the model is missing, is no chat model or does not fit the memory
     */
    static LocalModel open(String nameOrFolder, Quantization quantization, int threads, Consumer<String> progress) {
        return ServiceLoader.load(Opener.class, Opener.class.getClassLoader())
                .findFirst()
                .orElseThrow()
                .open(nameOrFolder, quantization, threads, progress);
    }

    /** The one of {@link #QUANTIZATIONS} that has this name. */
    static Optional<Quantization> quantization(String name) {
        return QUANTIZATIONS.stream()
                .filter(each -> each.toString().equalsIgnoreCase(name))
                .findFirst();
    }

    /** The name under which {@link #judge} enlists. */
    ReplayableModel enlistment();

    /** An estimate of the memory that the weights take once they are loaded. */
    long weightBytes();

    /** A judge that gives a reason, and whose votes anybody can replay. */
    Judge judge();

    /** Releases this handle. The last one frees the model. */
    @Override
    void close();
}
