package computer.autonet.app.bench;

import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.TrainedSegment;
import computer.autonet.port.training.Trainer;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.port.training.TrainingPoint;
import computer.autonet.protocol.learning.Parameters;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;

/** A cheap model that a simulation trains in place of an expensive one, in the first values of its parameter vector. */
interface ProxyModel {
    float[] initial();

    /** Trains up to the plan's next point on the shard with this index. */
    TrainedSegment advance(TrainingPlan plan, TrainingPoint from, int shard);

    Trainer.Measured validate(float[] parameters);

    /** Learns nothing but improves with every step, for runs that only measure time. */
    record Drift(int size) implements ProxyModel {
        static final Drift SMALL = new Drift(256);

        @Override
        public float[] initial() {
            return new float[size];
        }

        @Override
        public TrainedSegment advance(TrainingPlan plan, TrainingPoint from, int shard) {
            int end = plan.nextPoint(from.step());
            float[] moved = from.parameters().clone();
            moved[0] += (end - from.step()) * new SplittableRandom(plan.seed()).nextFloat(1e-4f, 2e-4f);
            return new TrainedSegment(
                    new TrainingPoint(end, moved, from.first(), from.second()), new float[end - from.step()]);
        }

        @Override
        public Trainer.Measured validate(float[] parameters) {
            double loss = 1 / (1.0 + parameters[0]);
            return new Trainer.Measured(new double[] {loss, loss}, 0, new byte[2], loss);
        }
    }

    /** Really learns the character task, with the project's seeds, learning rates and optimiser. */
    record Characters(CharacterWorkload workload, List<EncodedExamples> shards, int batch, long seed)
            implements ProxyModel {
        double heldOutLoss(Parameters delivered) {
            return workload.heldOutLoss(Arrays.copyOf(
                    delivered.toArray(), workload.design().manifest().parameterCount()));
        }

        @Override
        public float[] initial() {
            return workload.model().initial(seed);
        }

        @Override
        public TrainedSegment advance(TrainingPlan plan, TrainingPoint from, int shard) {
            var own = new TrainingPlan(
                    workload.design().manifest(),
                    plan.seed(),
                    plan.steps(),
                    batch,
                    plan.learningRateMicros(),
                    plan.segmentSteps(),
                    plan.optimization());
            return workload.model().advance(own, from, shards.get(shard));
        }

        @Override
        public Trainer.Measured validate(float[] parameters) {
            return workload.model().evaluate(parameters, workload.validation());
        }
    }
}
