package computer.autonet.ml.model.llama.grpo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import computer.autonet.app.demo.TinyTask;
import computer.autonet.ml.model.llama.LlamaDecoder;
import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.kernel.RowSoftmax;
import computer.autonet.ml.training.DispatchingTrainer;
import computer.autonet.port.environment.Environment;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.EnvironmentModel;
import computer.autonet.port.training.EnvironmentModel.Answer;
import computer.autonet.port.training.EnvironmentModel.Group;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.PromptTokenizers;
import computer.autonet.port.training.SavedModel;
import computer.autonet.port.training.TrainedSegment;
import computer.autonet.port.training.Trainer;
import computer.autonet.port.training.TrainingException;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.port.training.TrainingPoint;
import computer.autonet.testkit.TinyGrpo;
import computer.autonet.testkit.TinyLlama;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GrpoFamilyTest {
    @TempDir
    Path folder;

    private static float[] randomParameters(SavedModel model) {
        return FloatMatrix.uniform(1, model.manifest().parameterCount(), 0.2, new SplittableRandom(2))
                .values();
    }

    @Test
    void grpo04EveryAnswerInATreeHasTheProbabilityThatTheDecoderGivesItAlone() {
        SavedModel saved = SampleGrpo.model();
        float[] parameters = randomParameters(saved);
        EncodedExamples tasks = SampleGrpo.tasks().select(new int[] {0, 1, 0, 2, 3, 4, 5});
        var decoder = new LlamaDecoder(GrpoFamily.withoutEnvironment(saved).open(1), parameters);

        List<Group> groups = ((EnvironmentModel) saved.open(2)).sample(parameters, tasks, 7);

        for (int task = 0; task < tasks.count(); task++) {
            for (Answer answer : groups.get(task).answers()) {
                LlamaDecoder.Sequence sequence = decoder.newSequence();
                int[] unread = tasks.tokens(task);
                double expected = 0;
                for (int token : answer.tokens()) {
                    expected += StrictMath.log(RowSoftmax.of(sequence.append(unread), 1)[token]);
                    unread = new int[] {token};
                }
                assertThat(answer.logProbability()).isEqualTo(expected);
                assertThat(Arrays.copyOf(answer.tokens(), answer.tokens().length - 1))
                        .doesNotContain(0);
            }
        }
        assertThat(groups.stream().flatMap(group -> group.answers().stream()))
                .anyMatch(answer -> answer.tokens().length < 11)
                .anyMatch(answer -> answer.tokens().length == 11);
        assertThat(groups.get(0).meanReward()).isNotEqualTo(groups.get(2).meanReward());
    }

    @Test
    void grpo05SampledTokensFollowTheModelsDistribution() throws IOException {
        TinyGrpo tiny = TinyGrpo.largestDigit(folder, false, 24);
        int[] counts = new int[12];
        double[] probabilities = new double[12];

        for (Group group : tiny.model()
                .sample(tiny.model().initial(1), tiny.data().validation().select(new int[500]), 1)) {
            for (Answer answer : group.answers()) {
                counts[answer.tokens()[0]]++;
                probabilities[answer.tokens()[0]] = StrictMath.exp(answer.logProbability());
            }
        }

        for (int token = 0; token < counts.length; token++) {
            assertThat(counts[token] / 8_000.0).isCloseTo(probabilities[token], within(0.02));
        }
    }

    @Test
    void grpo06EachSegmentReplaysAloneOnANewModelAndTheUpdateHasNoLevelWeights() throws IOException {
        TinyGrpo tiny = TinyGrpo.largestDigit(folder, true, 96);
        EncodedExamples shard = tiny.data().shards().get(0);
        TrainingPoint start = TrainingPoint.start(tiny.model().initial(1));
        ModelManifest manifest = tiny.initial().manifest();
        TrainedSegment whole = tiny.model().advance(new TrainingPlan(manifest, 5, 3, 4, 10_000, 3), start, shard);

        TrainingPoint point = start;
        for (int step = 0; step < 3; step++) {
            TrainingPoint stored = TrainingPoint.read(ByteBuffer.wrap(point.toBytes()), manifest.parameterCount());
            TrainedSegment segment = tiny.initial()
                    .open(1 + step)
                    .advance(new TrainingPlan(manifest, 5, 3, 4, 10_000, 1), stored, shard);
            point = segment.end();
            assertThat(segment.losses()).containsExactly(whole.losses()[step]);
            float[] weights =
                    Arrays.copyOfRange(point.parameters(), manifest.parameterCount() - 8, manifest.parameterCount());
            assertThat(Arrays.equals(weights, new float[8])).isEqualTo(step == 2);
        }

        assertThat(point.root()).isEqualTo(whole.end().root());
    }

    @Test
    void grpo06LevelsAreDrawnByTheirVarianceAndNoneIsDropped() throws IOException {
        TinyGrpo tiny = TinyGrpo.largestDigit(folder, false, 96);
        EncodedExamples shard = tiny.data().shards().get(0);
        int[] counts = new int[8];

        for (int task :
                new Curriculum(shard, 8).batch(new float[] {0, 0.15f, 0.05f, Float.NaN, -1, 9, 0, 0}, 8_000, 1)) {
            counts[shard.level(task) - 1]++;
        }

        double[] expected = {0.025, 0.625, 0.225, 0.025, 0.025, 0.025, 0.025, 0.025};
        assertThat(Arrays.stream(counts).mapToDouble(count -> count / 8_000.0).toArray())
                .containsExactly(expected, within(0.015));
        float[] base = tiny.model().initial(1);
        assertThat(tiny.round(base, 1, 0, 1, List.of(250_000))).isNotEqualTo(tiny.round(base, 1, 0, 1, List.of(0, 1)));
    }

    @Test
    void grpo07AStepWithoutAnyRewardStillReportsALossThatNeedsTheWork() throws IOException {
        TinyGrpo tiny = TinyGrpo.of(
                TinyTask.writeModel(folder),
                TinyGrpo.LARGEST_DIGIT + "function score() return 0 end",
                new GrpoSettings(4, 1, 0, 0, false, false, Environment.DEFAULT_GAS),
                24);
        float[] base = tiny.model().initial(1);

        TrainedSegment segment = tiny.model()
                .advance(
                        new TrainingPlan(tiny.initial().manifest(), 1, 2, 2, 10_000),
                        TrainingPoint.start(base),
                        tiny.data().shards().get(0));
        Trainer.Measured measured = tiny.model().evaluate(base, tiny.data().validation());

        assertThat(segment.end().parameters()).isEqualTo(base);
        assertThat(segment.losses()).doesNotHaveDuplicates().doesNotContain(0);
        assertThat(measured.metric()).isZero();
        assertThat(measured.losses()).containsOnly(0.1);
    }

    @Test
    void grpo08AValidationTaskIsTimedAndAllowedAllTheGas() {
        SavedModel saved = SampleGrpo.model();

        Duration task = DispatchingTrainer.withLazyPyTorch(1)
                .withBlobs(saved.frozenSource())
                .exampleTime(new TrainingPlan(saved.manifest(), 1, 10, 3, 1_000))
                .toCompletableFuture()
                .join();

        assertThat(task)
                .isGreaterThan(Environment.slowestCall(
                        GrpoSettings.of(saved.manifest()).gas()));
    }

    @Test
    void grpo08AStepIsTimedWithAnswersOfFullLengthAndAllTheGas() {
        SavedModel saved = SampleGrpo.model();
        var plan = new TrainingPlan(saved.manifest(), 1, 10, 3, 1_000);

        Duration step = ((EnvironmentModel) saved.open(1)).slowestStep(plan, timed -> {
            assertThat(((EnvironmentModel) timed).sample(randomParameters(saved), SampleGrpo.tasks(), 1))
                    .allSatisfy(group -> assertThat(group.variance()).isPositive())
                    .flatExtracting(Group::answers)
                    .allMatch(answer -> answer.tokens().length == 11);
            return Duration.ofSeconds(1);
        });

        assertThat(step)
                .isEqualTo(Environment.slowestCall(1_000).multipliedBy(3 * 12).plusSeconds(1));
    }

    @Test
    void aWorkerMakesATaskAndRecognizesOnlyThatOne() throws IOException {
        String lua = "levels = 2 function task(l) return 'é ' .. math.random(100, 999), l end function score() end";
        TinyGrpo tiny =
                TinyGrpo.of(TinyLlama.write(folder), lua, new GrpoSettings(2, 2, 0, 0, false, true, 1_000_000), 6);
        SavedModel saved = tiny.initial();
        EnvironmentModel model = DispatchingTrainer.withThreads(1)
                .withBlobs(saved.frozenSource())
                .withEnvironment(saved.manifest(), open -> open)
                .toCompletableFuture()
                .join();

        try (var tokenizer = PromptTokenizers.installed().open(saved.manifest(), saved.preprocessing())) {
            EncodedExamples task = model.task(2, 42, tokenizer).orElseThrow();
            int[] tokens = task.tokens(0);
            EncodedExamples others = EncodedExamples.builder(task.schema())
                    .addTask(tokens, 2, "1")
                    .addTask(tokens, 1, "2")
                    .addTask(Arrays.copyOfRange(tokens, 1, tokens.length), 2, "2")
                    .addTask(
                            IntStream.concat(Arrays.stream(tokens), IntStream.of(TinyLlama.END))
                                    .toArray(),
                            2,
                            "2")
                    .build();

            assertThat(tokens).startsWith(TinyLlama.START);
            assertThat(model.prompt(task, 0))
                    .isEqualTo(model.environment().task(2, 42).prompt());
            assertThat(model.isTask(EncodedExamples.parse(task.toBytes()), 0, 42))
                    .isTrue();
            assertThat(model.isTask(task, 0, 43)).isFalse();
            assertThat(IntStream.range(0, others.count())).noneMatch(i -> model.isTask(others, i, 42));
            assertThat(model.task(3, 42, tokenizer)).isEmpty();
        }
    }

    @Test
    void grpo03AManifestThatCannotWorkIsRefusedWhenItIsOpened() {
        SavedModel saved = SampleGrpo.model();
        Map.of("grpo_answer_tokens", "60", "grpo_group_size", "1", "grpo_curriculum", "1", "grpo_other", "1")
                .forEach((name, value) -> {
                    Map<String, String> settings =
                            new TreeMap<>(saved.manifest().settings());
                    settings.put(name, value);
                    assertRefused(saved, settings, saved.frozen());
                });
        for (String name : List.of("tokens.bin", "environment.wasm")) {
            Map<String, byte[]> blobs = new TreeMap<>(saved.frozen());
            blobs.compute(name, (key, content) -> Arrays.copyOf(content, content.length - 1));
            assertRefused(saved, saved.manifest().settings(), blobs);
            blobs.remove(name);
            assertRefused(saved, saved.manifest().settings(), blobs);
        }
    }

    private static void assertRefused(SavedModel saved, Map<String, String> settings, Map<String, byte[]> blobs) {
        ModelManifest good = saved.manifest();
        var manifest = new ModelManifest(
                good.family(),
                good.schema(),
                settings,
                good.frozen(),
                Map.of(),
                good.parameterCount(),
                good.costPerExample());
        assertThatThrownBy(() -> new GrpoFamily().open(manifest, blobs, 1))
                .isInstanceOf(TrainingException.class)
                .hasMessageStartingWith("RECIPE_INVALID");
    }
}
