package computer.autonet.ml.model.onnx;

import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.Ops;
import computer.autonet.ml.tensor.cpu.CpuOps;
import computer.autonet.ml.tensor.cpu.CpuTensor;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;

/** The steps that compute {@code results} from {@code sources}, in the order of execution. */
record GraphStage(List<GraphStep> sources, List<GraphStep> steps, List<GraphStep> results) {
    /** Walks back from the results for as long as steps are {@code included}. */
    static GraphStage of(List<GraphStep> results, Predicate<GraphStep> included) {
        Predicate<GraphStep> computed = included.and(step -> step.operation != null);
        var reached = new TreeSet<GraphStep>(Comparator.comparingInt(step -> step.index));
        var pending = new ArrayDeque<>(results);
        while (!pending.isEmpty()) {
            GraphStep step = pending.pop();
            if (reached.add(step) && computed.test(step)) {
                pending.addAll(step.operands);
            }
        }
        return new GraphStage(
                reached.stream().filter(computed.negate()).toList(),
                reached.stream().filter(computed).toList(),
                results);
    }

    long cost() {
        return steps.stream().mapToLong(step -> step.cost).sum();
    }

    /** Runs a stage that has no sources. */
    List<FloatMatrix> evaluate() {
        return run(new CpuOps(1), Map.of(), 1).stream().map(CpuTensor::matrix).toList();
    }

    /** Computes the results, and drops every other array after its last use. */
    @SuppressWarnings("unchecked") // An operation returns only tensors that it got from ops.
    <T> List<T> run(Ops<T> ops, Map<GraphStep, T> given, int calls) {
        Map<GraphStep, GraphStep> lastUse = new HashMap<>();
        steps.forEach(step -> step.operands.forEach(operand -> lastUse.put(operand, step)));
        results.forEach(lastUse::remove);
        Map<GraphStep, Object> arrays = new HashMap<>(given);
        Function<GraphStep, Object> array = step -> Objects.requireNonNull(arrays.get(step));
        for (GraphStep step : steps) {
            List<Object> operands = step.operands.stream().map(array).toList();
            arrays.put(
                    step,
                    Objects.requireNonNull(step.operation).run((Ops<Object>) ops, operands, step.batched ? calls : 1));
            step.operands.stream()
                    .filter(operand -> step.equals(lastUse.get(operand)))
                    .forEach(arrays::remove);
        }
        return (List<T>) results.stream().map(array).toList();
    }
}
