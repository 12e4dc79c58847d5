package computer.autonet.ml.tensor;

import computer.autonet.ml.tensor.cpu.CpuOps;
import computer.autonet.ml.tensor.cpu.HeapPages;
import computer.autonet.port.training.DeviceFootprint;
import java.util.function.Function;

/** Runs the passes of a model on one implementation of {@link Ops}. */
public interface Backend {
    /** Runs one forward pass and at most one backward pass. The result must not hold any of its tensors. */
    <R> R run(Function<Ops<?>, R> pass);

    /** Runs a forward pass without parameters, losses or gradients, so that it needs no tape. Several threads may call it at once. */
    default <R> R infer(Function<Ops<?>, R> pass) {
        return run(pass);
    }

    /** Completes "does not run on". */
    default String name() {
        return "this engine";
    }

    default boolean supports(ModelKind workload) {
        return true;
    }

    /** The back end for one model, which keeps room for it while it is in use. Throws unless the model fits the back end's own memory. */
    default Backend admit(DeviceFootprint model) {
        return this;
    }

    default Batching batching() {
        return Batching.CPU;
    }

    /**
     * Opens the memory for one decoder's keys and values. A back end with pages of its own also implements {@link
     * TransformerOps#cachedAttention}.
     *
     * @param model what the decoder needs beside its pages
     */
    default PageStore openPages(PageStore.Shape shape, DeviceFootprint model) {
        return new HeapPages(shape, 1);
    }

    /** Whether it decides by its own memory what {@link DecoderOps#recomputed} drops, so that a model should offer it every layer. */
    default boolean choosesRecomputation() {
        return false;
    }

    /** The reproducible kernels of class {@code cpu-2}. */
    record Cpu(int threads) implements Backend {
        @Override
        public <R> R run(Function<Ops<?>, R> pass) {
            return pass.apply(new CpuOps(threads));
        }
    }

    static Backend cpu(int threads) {
        return new Cpu(threads);
    }
}
