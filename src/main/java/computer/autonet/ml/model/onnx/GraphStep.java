package computer.autonet.ml.model.onnx;

import computer.autonet.ml.tensor.Ops;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One operation of a compiled graph, and the array that it yields. Steps are compared by identity.
 *
 * <p>A graph is compiled for one call of it, normally one example. A pass runs many calls at once: the array of a
 * batched step then holds their results one after the other (ONNX-03).
 */
final class GraphStep {
    /** Computes a step for {@code calls} calls. Tensors are opaque here, because a lambda cannot be generic. */
    interface Operation {
        Object run(Ops<Object> ops, List<Object> operands, int calls);
    }

    /** Its position in the order of execution. */
    final int index;

    /** Values per call. */
    final int size;

    /** Multiply-adds, or elements, per call. */
    final long cost;

    /** Whether it depends on the graph's input. */
    final boolean batched;

    /** Whether it depends on a trainable tensor. */
    final boolean trained;

    final List<GraphStep> operands;

    /** Null for an input or a trainable tensor. */
    final @Nullable Operation operation;

    GraphStep(
            int index,
            int size,
            long cost,
            boolean batched,
            boolean trained,
            List<GraphStep> operands,
            @Nullable Operation operation) {
        this.index = index;
        this.size = size;
        this.cost = cost;
        this.batched = batched;
        this.trained = trained;
        this.operands = operands;
        this.operation = operation;
    }

    boolean isConstant() {
        return !batched && !trained;
    }
}
