package computer.autonet.port.training;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What training an ONNX graph would take.
 *
 * @param inputShape of one example
 * @param examplesPerCall 1, unless the graph runs only with the batch size that it was exported with
 * @param tensors the tensors that can be trained
 * @param trainable the names of those that would be
 * @param costPerExample multiply-adds of a forward pass
 * @param costPerStep multiply-adds of the forward and backward passes over a batch
 * @param heapBytes the heap that a worker must allow
 */
public record GraphReport(
        int opset,
        List<String> operators,
        List<Integer> inputShape,
        int outputs,
        int examplesPerCall,
        List<TrainableModel.TensorShape> tensors,
        Set<String> trainable,
        long costPerExample,
        long costPerStep,
        long heapBytes) {
    public static final int DEFAULT_BATCH = 32;

    /**
     * The intended training.
     *
     * @param patterns select the trainable tensors; empty for all weights
     * @param dynamicSize the length of dynamic axes other than the batch
     */
    public record Intent(List<String> patterns, int batch, Optional<Integer> dynamicSize) {}
}
