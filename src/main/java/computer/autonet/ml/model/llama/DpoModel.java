package computer.autonet.ml.model.llama;

import computer.autonet.ml.model.TrainingLoop;
import computer.autonet.ml.tensor.Backend;
import computer.autonet.ml.tensor.BackendSwitchable;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.TrainableModel;
import computer.autonet.port.training.TrainedSegment;
import computer.autonet.port.training.Trainer;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.port.training.TrainingPoint;
import computer.autonet.support.ProgressMeter;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Direct preference optimization (Rafailov et al., 2023) of a LoRA adapter (LLAMA-20). A pair's sequences are differentiated one at a
 * time and weighted afterwards, so a pass needs no more memory than in supervised training.
 *
 * @param reference the adapter of the reference model
 */
record DpoModel(LlamaModel language, Supplier<float[]> reference, float beta)
        implements TrainableModel, BackendSwitchable<TrainableModel> {
    private static final double MAX_LOSS = 64;
    private static final int PREFERRED = 0;
    private static final int REJECTED = 1;

    @Override
    public DpoModel on(Backend other) {
        return new DpoModel(language.on(other), reference, beta);
    }

    @Override
    public List<TensorShape> tensors() {
        return language.tensors();
    }

    @Override
    public float[] initial(long seed) {
        return language.initial(seed);
    }

    /** A pair as two next-token examples. The tokens with which both begin are not scored, because their terms cancel. */
    static EncodedExamples sequences(EncodedExamples pairs, int index, ExampleSchema.Input input) {
        int[] both = pairs.tokens(index);
        int[] preferred = Arrays.copyOf(both, both.length / 2 + pairs.label(index));
        int[] rejected = Arrays.copyOfRange(both, preferred.length, both.length);
        int shared = Arrays.mismatch(preferred, rejected);
        int unscored = shared > 0 && shared < Math.min(preferred.length, rejected.length) ? shared - 1 : 0;
        return EncodedExamples.builder(new ExampleSchema(input, new ExampleSchema.NextToken()))
                .addTokens(preferred, (float) unscored)
                .addTokens(rejected, (float) unscored)
                .build();
    }

    private static int scored(EncodedExamples pair, int side) {
        return pair.tokens(side).length - 1 - pair.label(side);
    }

    /** The preferred sequence's reward less the rejected one's, given their mean losses under the policy. */
    private double margin(EncodedExamples pair, double[] losses, float[] referenceAdapter) {
        double[] before = language.forInference(referenceAdapter)
                .evaluate(referenceAdapter, pair)
                .losses();
        return beta
                * (scored(pair, PREFERRED) * (before[PREFERRED] - losses[PREFERRED])
                        - scored(pair, REJECTED) * (before[REJECTED] - losses[REJECTED]));
    }

    /** The negative logarithm of the sigmoid, without overflow. */
    private static double loss(double margin) {
        return Math.max(0, -margin) + StrictMath.log1p(StrictMath.exp(-Math.abs(margin)));
    }

    @Override
    public TrainedSegment advance(TrainingPlan plan, TrainingPoint from, EncodedExamples pairs) {
        var loop =
                new TrainingLoop((point, batch, gradient) -> addGradient(point.parameters(), pairs, batch, gradient));
        return loop.advance(plan, from, pairs.count());
    }

    /** Adds the gradient of these pairs' mean loss to {@code sum}, and returns that loss. */
    double addGradient(float[] parameters, EncodedExamples pairs, int[] indices, float[] sum) {
        float[] referenceAdapter = reference.get();
        double total = 0;
        try (var meter = ProgressMeter.start("training", indices.length, "pairs")) {
            for (int index : indices) {
                EncodedExamples pair = sequences(pairs, index, pairs.schema().input());
                float[][] gradients = new float[2][parameters.length];
                double[] losses = new double[2];
                Arrays.setAll(
                        losses, side -> language.addGradient(parameters, pair, new int[] {side}, gradients[side]));
                double margin = margin(pair, losses, referenceAdapter);
                double slope = beta / (1 + StrictMath.exp(margin)) / indices.length;
                float towards = (float) (slope * scored(pair, PREFERRED));
                float away = (float) (slope * scored(pair, REJECTED));
                for (int i = 0; i < sum.length; i++) {
                    sum[i] += towards * gradients[PREFERRED][i] - away * gradients[REJECTED][i];
                }
                total += loss(margin);
                meter.advance(1);
            }
        }
        return total / indices.length;
    }

    @Override
    public Trainer.Measured evaluate(float[] parameters, EncodedExamples pairs) {
        float[] referenceAdapter = reference.get();
        double[] losses = new double[pairs.count()];
        byte[] evidence = new byte[losses.length];
        double wins = 0;
        try (var meter = ProgressMeter.start("evaluating", losses.length, "pairs")) {
            for (int i = 0; i < losses.length; i++) {
                EncodedExamples pair = sequences(pairs, i, pairs.schema().input());
                double[] policy = language.evaluate(parameters, pair).losses();
                // Two capped losses differ only by their lengths, which would reward an adapter that overflows.
                double margin = Math.max(policy[PREFERRED], policy[REJECTED]) < MAX_LOSS
                        ? margin(pair, policy, referenceAdapter)
                        : -MAX_LOSS;
                losses[i] = Math.min(MAX_LOSS, loss(margin));
                // The pair's own loss is known in advance for the reference model.
                evidence[i] = (byte) Float.floatToIntBits((float) (policy[PREFERRED] + policy[REJECTED] + margin));
                wins += (1 + Math.signum(margin)) / 2;
                meter.advance(1);
            }
        }
        return new Trainer.Measured(losses, wins / losses.length, evidence);
    }

    @Override
    public float[][] predict(float[] parameters, EncodedExamples inputs) {
        return language.predict(parameters, inputs);
    }

    @Override
    public Optional<byte[]> toOnnx(float[] parameters) {
        return Optional.empty();
    }
}
