package computer.autonet.ml.model;

import computer.autonet.engine.work.training.timing.DatasetSize;
import computer.autonet.engine.work.training.timing.DutyTimes;
import computer.autonet.ml.model.CountingLoader.Machine;
import computer.autonet.ml.model.bert.BertFamily;
import computer.autonet.ml.model.bert.EncoderShape;
import computer.autonet.ml.model.onnx.OnnxFamily;
import computer.autonet.ml.model.onnx.SampleGraphs;
import computer.autonet.ml.model.trees.TreeSettings;
import computer.autonet.ml.model.trees.TreesFamily;
import computer.autonet.ml.training.DispatchingTrainer;
import computer.autonet.port.training.BlobSource;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ExampleSchema.Classes;
import computer.autonet.port.training.ExampleSchema.Tokens;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.ModelFamily.Design;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.ModelTiming;
import computer.autonet.port.training.Trainer;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.port.training.TrainingPoint;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;

/** A small job for each way in which a family computes. Its comparison runs in a {@link CountingLoader}. */
enum WorkSample implements Supplier<Map<String, Double>> {
    MLP("mlp"),
    CNN("cnn"),
    FROZEN_TEXT("bert"),
    FROZEN_TEXT_BEYOND_CACHE("bert"),
    FROZEN_TEXT_AFTER_ANOTHER_PROJECT("bert"),
    TEXTS_LONGER_THAN_DECLARED("bert"),
    TEXT_AND_TABLE("bert"),
    LORA_TEXT("bert"),
    RESNET("vision"),
    VIT("vision"),
    VIT_BEYOND_CACHE("vision"),
    VIT_AFTER_ANOTHER_PROJECT("vision"),
    GRAPH("onnx"),
    GRAPH_HEAD("onnx"),
    GRAPH_HEAD_BEYOND_CACHE("onnx"),
    JEPA("jepa"),
    CONV_JEPA("conv-jepa"),
    LLAMA("llama"),
    GRPO("llama-grpo"),
    DPO("llama-dpo"),
    TREES("trees");

    private static final int STEPS = 12;
    private static final int SEGMENT_STEPS = 2;
    private static final int BATCH = 8;

    /** Holds a sample's shard and validation set, and fewer than {@link #FOREIGN_EXAMPLES} examples. */
    private static final int SMALL_CACHE = 30_000;

    private static final int FOREIGN_EXAMPLES = 250;

    final String family;

    WorkSample(String family) {
        this.family = family;
    }

    private Design design() {
        return switch (this) {
            case MLP -> SampleModel.TABLE.design();
            case CNN -> SampleModel.IMAGE.design();
            case FROZEN_TEXT, FROZEN_TEXT_BEYOND_CACHE, FROZEN_TEXT_AFTER_ANOTHER_PROJECT ->
                SampleModel.FROZEN_TEXT.design();
            case TEXTS_LONGER_THAN_DECLARED ->
                new BertFamily()
                        .withRandomWeights(
                                new EncoderShape(1, 16, 2, 32, 4, 48, 1e-12f),
                                EncodedExamples.builder(new ExampleSchema(new Tokens(4, 48), new Classes(2)))
                                        .addTokens(new int[3], 0)
                                        .build(),
                                0);
            case TEXT_AND_TABLE -> SampleModel.TEXT_AND_TABLE.design();
            case LORA_TEXT -> SampleModel.LORA_TEXT.design();
            case RESNET -> SampleModel.FROZEN_RESNET.design();
            case VIT, VIT_BEYOND_CACHE, VIT_AFTER_ANOTHER_PROJECT -> SampleModel.FROZEN_VIT.design();
            case GRAPH -> SampleModel.GRAPH.design();
            case GRAPH_HEAD, GRAPH_HEAD_BEYOND_CACHE ->
                new OnnxFamily().design(SampleModel.GRAPH.examples(8), SampleGraphs.allKernels(13, 4), "fc.*");
            case JEPA, CONV_JEPA, LLAMA, GRPO, DPO ->
                ((ReproducibleFamily) ModelFamily.named(family)).knownAnswer().design();
            case TREES -> {
                var schema = new ExampleSchema(new ExampleSchema.Features(10, List.of(3)), new Classes(3));
                yield TreesFamily.design(
                        RandomExamples.request(examples(schema, 1), 0),
                        new TreeSettings(31, 3, 256, 500, 100, 100, 0, 0, false),
                        STEPS);
            }
        };
    }

    /** A training reads a network's examples three times, as the default schedules do. */
    private EncodedExamples examples(ExampleSchema schema, long seed) {
        int count = this == TREES ? 5_000 : STEPS * BATCH / 3;
        if (!schema.hasRewards()) {
            return RandomExamples.of(schema, count, seed);
        }
        var random = new SplittableRandom(seed);
        var prompt = (Tokens) schema.input();
        EncodedExamples.Builder tasks = EncodedExamples.builder(schema);
        for (int i = 0; i < count; i++) {
            tasks.addTask(
                    random.ints(prompt.maxLength() - i % 5, 1, prompt.vocabulary())
                            .toArray(),
                    1 + i % 2,
                    "a");
        }
        return tasks.build();
    }

    /** Estimated over counted work, by duty. */
    @Override
    public Map<String, Double> get() {
        // The estimate for trees has constants for a real core. Elsewhere a slow one shortens the timing, and dwarfs
        // fixed allowances.
        Machine.nanosPerBranch = this == TREES ? 2 : this == GRPO ? 1_000_000 : 1_000;
        Machine.cacheBytes = name().endsWith("BEYOND_CACHE") ? 1_000 : followsAnotherProject() ? SMALL_CACHE : 1 << 24;
        Design design = design();
        ModelManifest model = design.manifest();
        if (!model.family().equals(family)) {
            throw new AssertionError(this + " is of the family " + model.family());
        }
        EncodedExamples shard = examples(model.schema(), 2);
        EncodedExamples validation = examples(model.schema(), 3);
        var plan = new TrainingPlan(model, 1, STEPS, BATCH, 1_000, SEGMENT_STEPS);

        DatasetSize size = DatasetSize.of(model, List.of(shard), validation);
        ModelTiming timing = run(design, false, trainer -> ModelTiming.measure(trainer, plan))
                .result();
        var times = new DutyTimes(plan, size, timing);
        var segmentTimes = new DutyTimes(plan.withSteps(SEGMENT_STEPS), size, timing);

        float[] initial =
                ModelFamily.named(family).outline(model, design.frozen()).initial(1);
        List<TrainingPoint> points = new ArrayList<>();
        var training =
                cold(design, trainer -> trainer.train(plan, initial, shard, (point, steps, loss) -> points.add(point)));
        float[] trained = training.result().parameters();
        TrainingPoint earlier = points.get(points.size() - 2);
        var check = cold(design, trainer -> trainer.segment(plan, earlier, shard));
        var first = cold(design, trainer -> trainer.measure(model, trained, validation));
        var both = cold(
                design,
                trainer -> trainer.measure(model, trained, validation)
                        .thenCompose(done -> trainer.measure(model, earlier.parameters(), validation)));
        return Map.of(
                "training or its full check", times.trainingMillis() / training.millis(),
                "check of a segment", segmentTimes.trainingMillis() / check.millis(),
                "validation", times.validationMillis() / first.millis(),
                "further validation", times.repeatedValidationMillis() / (both.millis() - first.millis()));
    }

    private boolean followsAnotherProject() {
        return name().endsWith("AFTER_ANOTHER_PROJECT");
    }

    private record Counted<T>(T result, double millis) {}

    /** Runs a duty on a machine that has opened the model, and has cached none of the sample's examples. */
    private <T> Counted<T> cold(Design design, Function<Trainer, CompletionStage<T>> duty) {
        return run(design, followsAnotherProject(), duty);
    }

    private static <T> Counted<T> run(Design design, boolean fullCache, Function<Trainer, CompletionStage<T>> duty) {
        DispatchingTrainer machine = DispatchingTrainer.withLazyPyTorch(1);
        try {
            Trainer trainer = machine.withBlobs(BlobSource.of(design.frozen().values()));
            trainer.warmUp(design.manifest()).toCompletableFuture().join();
            if (fullCache) {
                ModelManifest model = design.manifest();
                float[] ones = new float[model.parameterCount()];
                Arrays.fill(ones, 1);
                trainer.measure(model, ones, RandomExamples.of(model.schema(), FOREIGN_EXAMPLES, 4))
                        .toCompletableFuture()
                        .join();
            }
            long before = Machine.nanos;
            T result = duty.apply(trainer).toCompletableFuture().join();
            return new Counted<>(result, (Machine.nanos - before) / 1e6);
        } finally {
            machine.shutDown();
        }
    }
}
