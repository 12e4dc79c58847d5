package computer.autonet.app.bench;

import computer.autonet.base.BlobId;
import computer.autonet.ml.data.dataset.ImportedData;
import computer.autonet.ml.model.llama.LlamaFamily;
import computer.autonet.port.training.BlobRef;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.ModelTiming;
import computer.autonet.port.training.TrainableModel;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.port.training.TrainingPoint;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * The sizes and CPU times of fine-tuning a language model with LoRA.
 *
 * @param manifest without the frozen weights, whose transfer is charged by size alone
 * @param window the tokens of each example
 * @param opening hashing and loading the frozen weights
 * @param tracing hashing one point of the trace
 * @param validation one pass over the validation set
 */
record LoraCosts(
        ModelManifest manifest,
        int window,
        int batch,
        long frozenBytes,
        Duration opening,
        Duration step,
        Duration tracing,
        Duration validation) {
    /** The defaults of {@code train} for plain text. */
    static final int DEFAULT_WINDOW = 64;

    static final int DEFAULT_BATCH = 2;

    private static final int VALIDATION_TEXTS = 32;
    private static final int RANK = 8;
    private static final int TIMED_RUNS = 5;

    /** A validation is timed on this many tokens, because it packs short windows into one pass. */
    private static final int PASS_TOKENS = 256;

    /** Times SmolLM2-135M's architecture with random weights, on one thread. */
    static LoraCosts measure(int window, int batchSize) {
        EncodedExamples batch = LanguageBenchmark.texts(batchSize, window, 0);
        EncodedExamples pass = LanguageBenchmark.texts(PASS_TOKENS / (window - 1), window, 0);
        var family = new LlamaFamily();
        ModelFamily.Design design = family.withRandomWeights(LanguageBenchmark.SMOL_LM, batch, RANK);
        ModelManifest full = design.manifest();
        long began = cpuNanos();
        design.frozen().values().forEach(BlobId::of);
        TrainableModel model = family.open(full, design.frozen(), 1);
        Duration opening = Duration.ofNanos(cpuNanos() - began);
        var plan = new TrainingPlan(full, 1, 1, batchSize, 100, 1);
        TrainingPoint start = TrainingPoint.start(model.initial(1));
        return new LoraCosts(
                new ModelManifest(
                        full.family(),
                        full.schema(),
                        full.settings(),
                        Map.of(),
                        Map.of(),
                        full.parameterCount(),
                        full.costPerExample()),
                window,
                batchSize,
                full.frozen().values().stream().mapToLong(BlobRef::size).sum(),
                opening,
                fastest(() -> model.advance(plan, start, batch)),
                fastest(model.advance(plan, start, batch).end()::root),
                fastest(() -> model.evaluate(start.parameters(), pass))
                        .multipliedBy(VALIDATION_TEXTS)
                        .dividedBy(pass.count()));
    }

    /** The first runs serve as the warm-up. */
    private static Duration fastest(Runnable work) {
        long fastest = Long.MAX_VALUE;
        for (int run = 0; run < TIMED_RUNS; run++) {
            long began = cpuNanos();
            work.run();
            fastest = Math.min(fastest, cpuNanos() - began);
        }
        return Duration.ofNanos(fastest);
    }

    private static long cpuNanos() {
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    }

    private EncodedExamples texts(int count, long seed) {
        return LanguageBenchmark.texts(count, window, seed);
    }

    /** A corpus of about {@code texts} windows, with one shard for each solver. */
    ImportedData corpus(int texts, int solvers) {
        int each = Math.max(batch, texts / solvers);
        return new ImportedData(
                IntStream.rangeClosed(1, solvers)
                        .mapToObj(seed -> texts(each, seed))
                        .toList(),
                (long) each * solvers,
                texts(VALIDATION_TEXTS, 0),
                List.of(),
                0);
    }

    ModelTiming timing() {
        return new ModelTiming(step, validation.dividedBy(VALIDATION_TEXTS));
    }

    /** The time that one machine needs without any protocol. */
    double localSeconds(long steps, int validations) {
        return step.multipliedBy(steps)
                        .plus(validation.multipliedBy(validations))
                        .toNanos()
                / 1e9;
    }
}
