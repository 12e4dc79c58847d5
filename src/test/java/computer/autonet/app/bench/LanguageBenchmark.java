package computer.autonet.app.bench;

import computer.autonet.ml.model.llama.DecoderShape;
import computer.autonet.ml.model.llama.LlamaDecoder;
import computer.autonet.ml.model.llama.LlamaFamily;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.TrainableModel;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.port.training.TrainingPoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalDouble;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A LoRA step and generation on SmolLM2-135M's architecture with random weights; language_peer.py does the same work. */
final class LanguageBenchmark {
    static final DecoderShape SMOL_LM = new DecoderShape(30, 576, 9, 3, 64, 1_536, 49_152, 8_192, 1e-5f, true, false);
    private static final int BATCH = 4;

    /** Gives 64 inputs, each with its successor. */
    private static final int TOKENS = 65;

    private static final int PROMPT_TOKENS = 16;
    private static final int NEW_TOKENS = 32;
    private static final int WARM_UP_RUNS = 3;

    private LanguageBenchmark() {}

    static SortedMap<String, Object> measure(Path scratch, int seconds) throws IOException {
        EncodedExamples batch = texts(BATCH, TOKENS, 1);
        var family = new LlamaFamily();
        ModelFamily.Design design = family.withRandomWeights(SMOL_LM, batch, 8);
        TrainableModel model = family.open(design.manifest(), design.frozen(), 1);
        var plan = new TrainingPlan(design.manifest(), 1, TrainingPlan.MAX_STEPS, BATCH, 100, 1);
        var point = new AtomicReference<>(TrainingPoint.start(model.initial(1)));
        var decoder = new LlamaDecoder(model, model.initial(1));
        var figures = new TreeMap<String, Object>();
        try (PyTorchPeer peer = TrainingBenchmark.startPeer(scratch, "language_peer.py")) {
            double[] steps = compare(
                    seconds,
                    peer,
                    "step",
                    () -> point.updateAndGet(
                            from -> model.advance(plan, from, batch).end()));
            double[] texts = compare(seconds, peer, "generate", () -> generate(decoder));
            OptionalDouble memory = peakMegabytes(ProcessHandle.current());
            figures.put("languageStepSeconds", steps[0]);
            figures.put("generatedTokensPerSecond", NEW_TOKENS / texts[0]);
            memory.ifPresent(own -> figures.put("languagePeakMegabytes", own));
            if (peer != null) {
                figures.put("pytorchLanguageStepSeconds", steps[1]);
                figures.put("pytorchTokensPerSecond", NEW_TOKENS / texts[1]);
                figures.put("languageStepRatio", steps[0] / steps[1]);
                figures.put("generationSpeedRatio", texts[1] / texts[0]);
                peakMegabytes(peer.process().toHandle()).ifPresent(other -> {
                    figures.put("pytorchPeakMegabytes", other);
                    memory.ifPresent(own -> figures.put("languageMemoryRatio", own / other));
                });
            }
        }
        return figures;
    }

    private static double[] compare(int seconds, @Nullable PyTorchPeer peer, String workload, Runnable own)
            throws IOException {
        return TrainingBenchmark.alternate(
                WARM_UP_RUNS,
                seconds / 2.0,
                TrainingBenchmark.timed(TrainingBenchmark::processorNanos, own),
                () -> peer == null ? 0 : peer.seconds(workload));
    }

    /** Random texts of equal length. */
    static EncodedExamples texts(int count, int tokens, long seed) {
        var random = new SplittableRandom(seed);
        var texts = EncodedExamples.builder(new ExampleSchema(
                new ExampleSchema.Tokens(SMOL_LM.vocabulary(), tokens), new ExampleSchema.NextToken()));
        for (int i = 0; i < count; i++) {
            texts.addTokens(random.ints(tokens, 0, SMOL_LM.vocabulary()).toArray(), 0);
        }
        return texts.build();
    }

    private static void generate(LlamaDecoder decoder) {
        LlamaDecoder.Sequence sequence = decoder.newSequence();
        int[] unread = IntStream.range(0, PROMPT_TOKENS).toArray();
        for (int i = 0; i < NEW_TOKENS; i++) {
            unread = new int[] {TrainableModel.mostProbable(sequence.append(unread))};
        }
    }

    /** The peak resident memory; empty except on Linux. */
    static OptionalDouble peakMegabytes(ProcessHandle process) throws IOException {
        Path status = Path.of("/proc", Long.toString(process.pid()), "status");
        return Files.isReadable(status)
                ? Files.readAllLines(status).stream()
                        .filter(line -> line.startsWith("VmHWM:"))
                        .mapToDouble(line -> Double.parseDouble(line.replaceAll("\\D", "")) * 1.024e-3)
                        .findFirst()
                : OptionalDouble.empty();
    }
}
