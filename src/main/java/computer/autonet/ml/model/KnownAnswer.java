package computer.autonet.ml.model;

import computer.autonet.base.Hash;
import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.kernel.CpuFeatures;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.TrainableModel;
import computer.autonet.port.training.TrainedSegment;
import computer.autonet.port.training.Trainer;
import computer.autonet.port.training.TrainingException;
import computer.autonet.port.training.TrainingException.Reason;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.port.training.TrainingPoint;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A short training run whose result is part of the program (KERNEL-04).
 *
 * @param expected the hexadecimal hash that {@link #compute} must give
 */
public record KnownAnswer(ModelFamily.Design design, EncodedExamples examples, String expected) {
    private static final Set<String> PASSED = ConcurrentHashMap.newKeySet();
    private static final String RELATIVE_EPSILON = "4b15f3ce8d70d953464199891574c7d8fb7e9375bcdbd9b146fc4225d76c091d";

    /** Tests this machine the first time that a family is used. */
    public static void requireOnce(ReproducibleFamily family) {
        if (!CpuFeatures.hasFma()) {
            throw new TrainingException(
                    Reason.ENGINE_UNAVAILABLE,
                    "this processor or JVM has no fused multiply-add (FMA), so training would miss every deadline",
                    "use an x86-64 processor with FMA3 or a 64-bit ARM one; in a virtual machine, pass the host's CPU features through");
        }
        if (!PASSED.contains(family.name())) {
            family.knownAnswer().require(family);
            family.knownAnswersOfVariants()
                    .forEach(variant -> require(family.name(), variant.compute(family, 1), variant.expected));
            PASSED.add(family.name());
        }
    }

    void require(ReproducibleFamily family) {
        require(family.name(), compute(family, 1), expected);
        require("the relative epsilon", relativeEpsilonSteps(), RELATIVE_EPSILON);
    }

    /** Hashes three steps of KERNEL-10 on random gradients. The result is the same for every family. */
    private String relativeEpsilonSteps() {
        var adam =
                new ClippedAdam(new TrainingPlan(design.manifest(), 1, 20, 1, 30_000), new RelativeEpsilon(3_000_000));
        var random = new SplittableRandom(1);
        TrainingPoint point = TrainingPoint.start(new float[301]);
        while (point.step() < 3) {
            point = adam.step(
                    point,
                    FloatMatrix.uniform(1, point.parameters().length, 1, random).values());
        }
        return HexFormat.of().formatHex(point.root().toArray());
    }

    private static void require(String subject, String actual, String expected) {
        if (!actual.equals(expected)) {
            throw new TrainingException(
                    Reason.NOT_REPRODUCIBLE,
                    "the known-answer test of " + subject + " gave " + actual + " instead of " + expected
                            + ", so others would take this machine's work for forged",
                    "use another JDK or machine, and report this with the output of java -version");
        }
    }

    /** Hashes the state after two steps on all examples, their losses, and the evaluation that follows. */
    public String compute(ReproducibleFamily family, int threads) {
        return hash(
                family.build(design.manifest(), design.frozen(), threads), family.knownAnswerStart(design.manifest()));
    }

    String hash(TrainableModel model, float[] start) {
        var plan = new TrainingPlan(
                design.manifest(), 2, 2, Math.min(examples.count(), TrainingPlan.MAX_BATCH), 10_000, 2);
        TrainedSegment segment = model.advance(plan, TrainingPoint.start(start), examples);
        Trainer.Measured measured = model.evaluate(segment.end().parameters(), examples);
        ByteBuffer figures = ByteBuffer.allocate(Double.BYTES * (examples.count() + 2));
        figures.putFloat(segment.losses()[0]).putFloat(segment.losses()[1]).putDouble(measured.metric());
        figures.asDoubleBuffer().put(measured.losses());
        return HexFormat.of()
                .formatHex(Hash.digest(segment.end().toBytes(), figures.array(), measured.predicted())
                        .toArray());
    }
}
