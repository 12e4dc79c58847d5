package computer.autonet.app.bench;

import computer.autonet.ml.model.llama.LlamaFamily;
import computer.autonet.ml.model.llama.grpo.GrpoFamily;
import computer.autonet.ml.model.llama.grpo.GrpoSettings;
import computer.autonet.ml.model.llama.grpo.TokenTable;
import computer.autonet.port.environment.Environment;
import computer.autonet.port.environment.EnvironmentRuntime;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.SavedModel;
import computer.autonet.port.training.TrainableModel;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.port.training.TrainingPoint;
import computer.autonet.protocol.learning.Parameters;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;

/**
 * A GRPO step on SmolLM2-135M's architecture, with sampling and scoring; grpo_peer.py does the same work with TRL. Weights and prompts
 * are random, so hardly any answers are equal and could be merged.
 */
final class GrpoBenchmark {
    private static final int TASKS = 2;
    private static final int PROMPT_TOKENS = 16;
    private static final int ANSWER_TOKENS = 8;
    private static final int RANK = 8;
    private static final int SHARD_TASKS = 64;

    /** The JIT compiler needs more steps than the peer's one. */
    private static final int WARM_UP_STEPS = 3;

    private static final int MIN_RUNS = 3;

    private GrpoBenchmark() {}

    static SortedMap<String, Object> measure(Path scratch, int seconds) throws IOException {
        EncodedExamples prompts = LanguageBenchmark.texts(SHARD_TASKS, PROMPT_TOKENS, 1);
        var shard = EncodedExamples.builder(new ExampleSchema(prompts.schema().input(), new ExampleSchema.Reward(1)));
        for (int i = 0; i < prompts.count(); i++) {
            shard.addTask(prompts.tokens(i), 1, "");
        }
        EncodedExamples tasks = shard.build();
        SavedModel saved = model(prompts, tasks);
        TrainableModel model = saved.open(1);
        var plan = new TrainingPlan(saved.manifest(), 1, TrainingPlan.MAX_STEPS, TASKS, 100, 1);
        var point = new AtomicReference<>(TrainingPoint.start(model.initial(1)));
        TrainingBenchmark.TimedRun step = TrainingBenchmark.timed(
                TrainingBenchmark::processorNanos,
                () -> point.updateAndGet(
                        from -> model.advance(plan, from, tasks).end()));
        for (int i = 0; i < WARM_UP_STEPS; i++) {
            step.seconds();
        }
        var figures = new TreeMap<String, Object>();
        try (PyTorchPeer peer = TrainingBenchmark.startPeer(scratch, "grpo_peer.py")) {
            TrainingBenchmark.TimedRun peerStep = () -> peer == null ? 0 : peer.seconds("step");
            peerStep.seconds();
            double[] steps = TrainingBenchmark.meanTimes(MIN_RUNS, seconds, step, peerStep);
            figures.put("grpoStepSeconds", steps[0]);
            if (peer != null) {
                figures.put("trlVersion", peer.version());
                figures.put("trlGrpoStepSeconds", steps[1]);
                figures.put("grpoStepRatio", steps[0] / steps[1]);
            }
        }
        return figures;
    }

    private static SavedModel model(EncodedExamples prompts, EncodedExamples tasks) {
        ModelFamily.Design base = new LlamaFamily().withRandomWeights(LanguageBenchmark.SMOL_LM, prompts, RANK);
        return GrpoFamily.withEnvironment(
                new SavedModel(
                        base.manifest(),
                        base.frozen(),
                        Map.of(),
                        Parameters.of(new float[base.manifest().parameterCount()])),
                EnvironmentRuntime.installed().lua("function score(answer) return #answer % 2 end"),
                TokenTable.of(
                        LanguageBenchmark.SMOL_LM.vocabulary(),
                        token -> (token + " ").getBytes(StandardCharsets.UTF_8),
                        Set.of(0),
                        prompt -> new int[0]),
                new GrpoSettings(
                        GrpoSettings.DEFAULT_GROUP_SIZE,
                        ANSWER_TOKENS,
                        GrpoSettings.DEFAULT_EXPLORATION,
                        0,
                        false,
                        false,
                        Environment.DEFAULT_GAS),
                tasks);
    }
}
