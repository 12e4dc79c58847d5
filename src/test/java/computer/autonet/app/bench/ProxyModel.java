package computer.autonet.app.bench;

import computer.autonet.port.training.TrainedSegment;
import computer.autonet.port.training.Trainer;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.port.training.TrainingPoint;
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

    /**
     * A {@link Drift} in which some updates do harm, so that the simulation pays for their further validations.
     *
     * @param harmless for each round, on how many shards training does no harm
     * @param firstRateMicros a plan's round follows from how far its rate has decayed from this (OWNED-03)
     */
    record Scripted(List<Integer> harmless, int firstRateMicros) implements ProxyModel {
        /** Any positive value of this parameter does harm, however much averaging clips and dilutes it. */
        private static final int HARM = 1;

        @Override
        public float[] initial() {
            return Drift.SMALL.initial();
        }

        @Override
        public TrainedSegment advance(TrainingPlan plan, TrainingPoint from, int shard) {
            int roundsLeft = Math.round((float) plan.learningRateMicros() * harmless.size() / firstRateMicros);
            TrainedSegment segment = Drift.SMALL.advance(plan, from, shard);
            if (shard >= harmless.get(harmless.size() - roundsLeft)) {
                segment.end().parameters()[HARM] = 1;
            }
            return segment;
        }

        @Override
        public Trainer.Measured validate(float[] parameters) {
            return parameters[HARM] > 0
                    ? new Trainer.Measured(new double[] {2, 2}, 0, new byte[2], 2)
                    : Drift.SMALL.validate(parameters);
        }
    }
}
