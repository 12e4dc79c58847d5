package computer.autonet.app.bench;

import computer.autonet.ml.model.RandomExamples;
import computer.autonet.ml.model.onnx.OnnxFamily;
import computer.autonet.ml.model.onnx.SampleGraphs;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.TrainableModel;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.port.training.TrainingPoint;
import java.io.IOException;
import java.nio.file.Path;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;

/** A training step on all weights of ResNet-18 as an ONNX graph, beside the same step in resnet_peer.py. */
final class ResNetBenchmark {
    private static final int SIDE = 64;
    private static final int CLASSES = 10;
    private static final int BATCH = 32;
    private static final int WARM_UP_RUNS = 8;

    private ResNetBenchmark() {}

    static SortedMap<String, Object> measure(Path scratch, int seconds) throws IOException {
        var figures = new TreeMap<String, Object>();
        try (PyTorchPeer peer = TrainingBenchmark.startPeer(scratch, "resnet_peer.py")) {
            double[] steps = TrainingBenchmark.alternate(
                    WARM_UP_RUNS,
                    seconds,
                    () -> peer == null ? 0 : peer.seconds("step"),
                    TrainingBenchmark.timed(TrainingBenchmark::processorNanos, step()));
            figures.put("resnetStepSeconds", steps[1]);
            if (peer != null) {
                figures.put("pytorchResnetStepSeconds", steps[0]);
                figures.put("resnetStepRatio", steps[1] / steps[0]);
            }
        }
        return figures;
    }

    private static Runnable step() {
        EncodedExamples batch = RandomExamples.of(
                new ExampleSchema(new ExampleSchema.Pixels(3, SIDE, SIDE), new ExampleSchema.Classes(CLASSES)),
                BATCH,
                1);
        var family = new OnnxFamily();
        ModelFamily.Design design = family.design(batch, SampleGraphs.resNet18(SIDE, CLASSES));
        TrainableModel model = family.open(design.manifest(), design.frozen(), 1);
        var plan = new TrainingPlan(design.manifest(), 1, TrainingPlan.MAX_STEPS, BATCH, 1, 1);
        var point = new AtomicReference<>(TrainingPoint.start(model.initial(1)));
        return () -> point.updateAndGet(from -> model.advance(plan, from, batch).end());
    }
}
