package computer.autonet.app.bench;

import computer.autonet.ml.model.bert.BertFamily;
import computer.autonet.ml.model.bert.EncoderShape;
import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.cpu.CpuOps;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.TrainableModel;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.port.training.TrainingPoint;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicReference;

/** The workloads of the training benchmark; pytorch_peer.py has the same ones. Weights and data are random. */
final class TrainingWorkloads {
    static final int BATCH = 16;
    private static final int TOKENS = 16;
    private static final int CLASSES = 77;
    private static final EncoderShape MINI_LM = new EncoderShape(6, 384, 12, 1_536, 30_522, 512, 1e-12f);

    private static final int PRODUCTS = 10;
    private static final int ROWS = 256;
    private static final int INPUTS = 576;
    private static final int OUTPUTS = 1_536;
    static final double MATMUL_GFLOP = 2e-9 * PRODUCTS * ROWS * INPUTS * OUTPUTS;

    private TrainingWorkloads() {}

    /** A trainable weight is packed in every call, as PyTorch does. The Java kernels pack a frozen one only once. */
    static Runnable matmul(boolean frozen) {
        var random = new SplittableRandom(1);
        FloatMatrix inputs = FloatMatrix.uniform(ROWS, INPUTS, 1, random);
        FloatMatrix weight = FloatMatrix.uniform(OUTPUTS, INPUTS, 1, random);
        return () -> {
            for (int i = 0; i < PRODUCTS; i++) {
                var ops = new CpuOps(1);
                ops.linear(ops.constant(inputs), frozen ? ops.constant(weight) : ops.parameter(weight), null);
            }
        };
    }

    /** Texts of equal length, so that PyTorch computes no padding either. The label follows from the tokens. */
    static EncodedExamples texts(int count, long seed) {
        var random = new SplittableRandom(seed);
        var texts = EncodedExamples.builder(new ExampleSchema(
                new ExampleSchema.Tokens(MINI_LM.vocabulary(), TOKENS), new ExampleSchema.Classes(CLASSES)));
        for (int i = 0; i < count; i++) {
            int label = random.nextInt(CLASSES);
            texts.addTokens(random.ints(TOKENS, 4 * label, 4 * label + 4).toArray(), label);
        }
        return texts.build();
    }

    /** MiniLM's architecture with LoRA of rank 8. */
    static ModelFamily.Design encoder() {
        return new BertFamily().withRandomWeights(MINI_LM, texts(BATCH, 1), 8);
    }

    static Runnable encoderStep(ModelFamily.Design design, int threads) {
        TrainableModel model = new BertFamily().open(design.manifest(), design.frozen(), threads);
        EncodedExamples batch = texts(BATCH, 1);
        var plan = new TrainingPlan(design.manifest(), 1, TrainingPlan.MAX_STEPS, BATCH, 100, 1);
        var point = new AtomicReference<>(TrainingPoint.start(model.initial(1)));
        return () -> point.updateAndGet(from -> model.advance(plan, from, batch).end());
    }
}
