package computer.autonet.ml.tensor.cpu;

import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.kernel.Kernels;
import computer.autonet.ml.tensor.kernel.ParallelLoop;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** One pass of reverse-mode differentiation: the backward steps in order, and the kernels and threads they run on. */
final class Tape {
    private final Kernels kernels;
    private final ParallelLoop loop;
    private final Deque<Runnable> steps = new ArrayDeque<>();

    Tape(Kernels kernels, ParallelLoop loop) {
        this.kernels = kernels;
        this.loop = loop;
    }

    Kernels kernels() {
        return kernels;
    }

    ParallelLoop loop() {
        return loop;
    }

    /** Records an operator. {@code backward} gets the gradient of the result, and may overwrite it or pass it on. */
    CpuTensor record(FloatMatrix result, List<CpuTensor> operands, Consumer<FloatMatrix> backward) {
        var tensor = new CpuTensor(result, operands.stream().anyMatch(CpuTensor::needsGradient));
        if (tensor.needsGradient()) {
            GradientAccumulator gradient = tensor.accumulator();
            steps.push(() -> backward.accept(gradient.sum()));
        }
        return tensor;
    }

    /**
     * Runs a computation and forgets its steps, and with them its intermediate values. Its one step runs it again, which puts the same
     * steps at the same place in the order, so every gradient is summed as it would have been.
     */
    CpuTensor recomputed(Supplier<CpuTensor> computation) {
        int earlier = steps.size();
        CpuTensor result = computation.get();
        while (steps.size() > earlier) {
            steps.pop();
        }
        if (result.needsGradient()) {
            GradientAccumulator gradient = result.accumulator();
            steps.push(() -> computation.get().accumulate(gradient.sum().values()));
        }
        return result;
    }

    void backward() {
        while (!steps.isEmpty()) {
            steps.pop().run();
        }
    }
}
