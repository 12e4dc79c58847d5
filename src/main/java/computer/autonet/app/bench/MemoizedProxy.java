package computer.autonet.app.bench;

import computer.autonet.base.BlobId;
import computer.autonet.port.training.TrainedSegment;
import computer.autonet.port.training.Trainer;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.port.training.TrainingPoint;
import computer.autonet.protocol.learning.Parameters;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Computes each training once, whole, for its solver and its checker; both are still charged. An intermediate point holds only the
 * training's number, so that hashing it takes no real time.
 */
final class MemoizedProxy implements ProxyModel {
    private record Training(TrainingPlan plan, BlobId start, int shard) {}

    private final ProxyModel model;
    private final Map<Training, Integer> numbers = new HashMap<>();
    private final List<TrainedSegment> results = new ArrayList<>();

    MemoizedProxy(ProxyModel model) {
        this.model = model;
    }

    @Override
    public TrainedSegment advance(TrainingPlan plan, TrainingPoint from, int shard) {
        int number = from.step() == 0 ? train(plan, from, shard) : (int) from.parameters()[0];
        TrainedSegment whole = results.get(number);
        int end = plan.nextPoint(from.step());
        return new TrainedSegment(
                end == plan.steps()
                        ? whole.end()
                        : new TrainingPoint(end, new float[] {(float) number}, new float[1], new float[1]),
                Arrays.copyOfRange(whole.losses(), from.step(), end));
    }

    private int train(TrainingPlan plan, TrainingPoint start, int shard) {
        return numbers.computeIfAbsent(
                new Training(plan, Parameters.of(start.parameters()).id(), shard), absent -> {
                    var oneSegment = new TrainingPlan(
                            plan.model(),
                            plan.seed(),
                            plan.steps(),
                            plan.batch(),
                            plan.learningRateMicros(),
                            plan.steps(),
                            plan.optimization());
                    results.add(model.advance(oneSegment, start, shard));
                    return results.size() - 1;
                });
    }

    @Override
    public float[] initial() {
        return model.initial();
    }

    @Override
    public Trainer.Measured validate(float[] parameters) {
        return model.validate(parameters);
    }
}
