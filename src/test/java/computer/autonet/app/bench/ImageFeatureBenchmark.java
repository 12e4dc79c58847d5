package computer.autonet.app.bench;

import computer.autonet.ml.model.RandomExamples;
import computer.autonet.ml.model.vision.SampleBackbone;
import computer.autonet.ml.model.vision.VisionFamily;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.TrainableModel;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;

/** The features of 224×224 images from a frozen DINOv2-small and ResNet-18, beside the same in vision_peer.py. */
final class ImageFeatureBenchmark {
    private static final ExampleSchema SCHEMA =
            new ExampleSchema(new ExampleSchema.Pixels(3, 224, 224), new ExampleSchema.Classes(10));
    private static final int BATCH = 4;
    private static final int WARM_UP_RUNS = 6;

    private ImageFeatureBenchmark() {}

    static SortedMap<String, Object> measure(Path scratch, int seconds) throws IOException {
        var figures = new TreeMap<String, Object>();
        var backbones =
                new TreeMap<>(Map.of("dinov2", SampleBackbone.DINOV2_SMALL, "resnet", SampleBackbone.RESNET_18));
        try (PyTorchPeer peer = TrainingBenchmark.startPeer(scratch, "vision_peer.py")) {
            for (var backbone : backbones.entrySet()) {
                String name = backbone.getKey();
                double[] times = TrainingBenchmark.alternate(
                        WARM_UP_RUNS,
                        seconds / 2.0,
                        () -> peer == null ? 0 : peer.seconds(name),
                        features(backbone.getValue()));
                figures.put(name + "FeatureSeconds", times[1] / BATCH);
                if (peer != null) {
                    figures.put(name + "FeatureRatio", times[1] / times[0]);
                }
            }
        }
        return figures;
    }

    /** Every run gets new images, so that none is cached. */
    private static TrainingBenchmark.TimedRun features(SampleBackbone backbone) {
        var family = new VisionFamily();
        ModelFamily.Design design = family.withRandomWeights(backbone, RandomExamples.of(SCHEMA, 1, 0));
        TrainableModel model = family.open(design.manifest(), design.frozen(), 1);
        float[] head = model.initial(1);
        var seed = new AtomicLong();
        return () -> {
            EncodedExamples images = RandomExamples.of(SCHEMA, BATCH, seed.incrementAndGet());
            return TrainingBenchmark.timed(TrainingBenchmark::processorNanos, () -> model.predict(head, images))
                    .seconds();
        };
    }
}
