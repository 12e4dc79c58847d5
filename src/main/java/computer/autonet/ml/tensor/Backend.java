package computer.autonet.ml.tensor;

import computer.autonet.ml.tensor.cpu.CpuOps;
import java.util.function.Function;

/** Runs the passes of a model on one implementation of {@link Ops}. */
public interface Backend {
    /** Runs one forward pass and at most one backward pass. The result must not hold any of its tensors. */
    <R> R run(Function<Ops<?>, R> pass);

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
