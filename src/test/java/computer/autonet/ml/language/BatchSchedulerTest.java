package computer.autonet.ml.language;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.ml.inference.ModelLoader;
import computer.autonet.ml.tensor.Backend;
import computer.autonet.ml.tensor.Batching;
import computer.autonet.ml.tensor.Ops;
import computer.autonet.port.language.GeneratedText;
import computer.autonet.port.language.GeneratedToken;
import computer.autonet.port.language.GenerationSettings;
import computer.autonet.port.language.LogitAdjustments;
import computer.autonet.port.language.OutputGrammar;
import computer.autonet.port.language.SamplingControls;
import computer.autonet.port.language.TextGenerator;
import computer.autonet.port.training.SavedModel;
import computer.autonet.testkit.TinyLlama;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** LLAMA-07. The tests call each step themselves, so a seed fixes the whole schedule. */
class BatchSchedulerTest {
    private static final LogitAdjustments ENDLESS = new LogitAdjustments(0, 0, Map.of(TinyLlama.END, -100.0));

    /** A request of the random load; {@code alone} is its answer without any other request. */
    private record Request(DecodingTask task, List<GeneratedToken> alone, int cancelStep) {}

    private final LlamaGenerator generator;

    BatchSchedulerTest(@TempDir Path folder) throws IOException {
        generator = (LlamaGenerator) TinyLlama.open(folder);
    }

    @AfterEach
    void close() {
        generator.close();
    }

    private BatchScheduler scheduler(int pages) {
        return new BatchScheduler(generator.batch().decoder(), 2, () -> pages);
    }

    private static GenerationSettings exactly(int tokens) {
        return new GenerationSettings(tokens, 0, 1, 0, List.of(), 0, ENDLESS, SamplingControls.NONE);
    }

    private static int[] prompt(int length, long seed) {
        return new SplittableRandom(seed).ints(length, 0, 256).toArray();
    }

    private static int[] join(int[] start, int[] end) {
        return IntStream.concat(Arrays.stream(start), Arrays.stream(end)).toArray();
    }

    private static List<GeneratedToken> results(DecodingTask task) {
        List<GeneratedToken> results = new ArrayList<>();
        while (task.hasResult()) {
            results.add(task.takeResult());
        }
        task.throwIfFailed();
        return results;
    }

    /** Adds a task, and returns the number of steps until it ends. */
    private static int complete(BatchScheduler scheduler, DecodingTask task) {
        scheduler.add(task);
        int steps = 0;
        for (; !task.hasEnded(); steps++) {
            assertThat(steps).isLessThan(1_000);
            scheduler.step();
        }
        return steps;
    }

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3})
    void underARandomLoadEachRequestGetsTheAnswerThatItGetsAlone(long seed) {
        int pages = 16;
        var random = new SplittableRandom(seed);
        BatchScheduler scheduler = scheduler(pages);
        List<int[]> histories = new ArrayList<>(List.of(prompt(70, seed), prompt(32, -seed)));
        List<Request> requests = new ArrayList<>();
        for (int step = 0; requests.size() < 50 || !requests.stream().allMatch(each -> each.task.hasEnded()); step++) {
            assertThat(step).isLessThan(5_000);
            while (requests.size() < 50 && random.nextInt(6) == 0) {
                Request request = randomRequest(random, histories, step);
                requests.add(request);
                scheduler.add(request.task);
            }
            for (Request request : requests) {
                if (request.cancelStep == step) {
                    request.task.end();
                }
            }
            scheduler.step();
            assertThat(scheduler.pagesHeld()).isLessThanOrEqualTo(pages);
        }

        int interrupted = 0;
        for (Request request : requests) {
            List<GeneratedToken> answer = results(request.task);
            assertThat(answer)
                    .isEqualTo(request.cancelStep < 0 ? request.alone : request.alone.subList(0, answer.size()));
            interrupted += answer.isEmpty() || answer.size() == request.alone.size() ? 0 : 1;
        }
        assertThat(interrupted).as("requests cancelled within their answer").isPositive();
        BatchScheduler.Statistics statistics = scheduler.statistics();
        assertThat(statistics.largestBatch()).isGreaterThanOrEqualTo(4);
        assertThat(statistics.reusedTokens()).isGreaterThan(200);
        assertThat(statistics.evictedPages()).isGreaterThan(pages);
        assertThat(statistics.preemptions()).isPositive();
    }

    @Test
    void aDevicesLargeStepBringsFewWholeRowsOfLogitsToTheHost(@TempDir Path folder) throws IOException {
        var large = new Backend() {
            @Override
            public <R> R run(Function<Ops<?>, R> pass) {
                return Backend.cpu(1).run(pass);
            }

            @Override
            public Batching batching() {
                return new Batching(1, 1, 256, 2_048);
            }
        };
        SavedModel model = LanguageModels.load(TinyLlama.write(folder).toString(), note -> {});
        try (var placed = (LlamaGenerator) new ModelLoader(large, 1).generator(model)) {
            var scheduler = new BatchScheduler(placed.batch().decoder(), 1, () -> 100);
            List<ScoringTask> tasks = IntStream.range(0, 4)
                    .mapToObj(seed -> new ScoringTask(prompt(60, seed), Optional.empty(), 0))
                    .toList();
            tasks.forEach(scheduler::add);
            scheduler.step();
            List<GeneratedToken> first =
                    tasks.stream().flatMap(task -> results(task).stream()).toList();
            assertThat(first).hasSize(128 + tasks.size());

            scheduler.step();
            assertThat(results(tasks.get(3)))
                    .isEqualTo(generator.score(prompt(60, 3), 0, () -> false).subList(1, 59));
        }
    }

    @Test
    void theLongestRowOfAPieceEndsBeforeMostRowsOfTheNextAndAllGetTheirOwnAnswers() {
        BatchScheduler scheduler = scheduler(1_000);
        List<int[]> prompts = IntStream.range(0, 100)
                .mapToObj(row -> prompt(row == 19 ? 90 : 20, row))
                .toList();
        List<CompletionTask> rows = prompts.stream()
                .map(tokens -> generator.completion(
                        new TextGenerator.Prompt(tokens, exactly(3), Optional.empty(), Optional.empty())))
                .toList();
        rows.forEach(DecodingTask::markAsRow);
        rows.forEach(scheduler::add);

        while (!rows.get(19).hasEnded()) {
            scheduler.step();
        }
        assertThat(rows.subList(20, 100)).filteredOn(DecodingTask::hasEnded).hasSizeLessThan(16);

        while (!rows.stream().allMatch(DecodingTask::hasEnded)) {
            scheduler.step();
        }
        for (int row = 0; row < rows.size(); row++) {
            var alone = generator.completion(
                    new TextGenerator.Prompt(prompts.get(row), exactly(3), Optional.empty(), Optional.empty()));
            complete(scheduler(1_000), alone);
            assertThat(results(rows.get(row))).hasSize(3).isEqualTo(results(alone));
        }
    }

    /** Repeats, continues or branches off an earlier prompt with its answer. */
    private Request randomRequest(SplittableRandom random, List<int[]> histories, int step) {
        int[] history = histories.get(random.nextInt(histories.size()));
        int kept = Math.min(150, random.nextBoolean() ? history.length : random.nextInt(2, history.length + 1));
        int[] prompt = join(Arrays.copyOf(history, kept), prompt(random.nextInt(3) * 9, random.nextLong()));
        int cancelStep = random.nextInt(3) == 0 ? step + random.nextInt(60) : -1;
        String owner = random.nextInt(4) == 0 ? "bob" : "alice";
        if (random.nextInt(8) == 0) {
            return new Request(
                    new ScoringTask(prompt, Optional.of(owner), 2),
                    generator.score(prompt, 2, () -> false),
                    cancelStep);
        }
        var settings = new GenerationSettings(
                random.nextInt(1, 160),
                random.nextInt(3) * 0.6,
                random.nextBoolean() ? 1 : 0.9,
                random.nextLong(),
                random.nextInt(4) == 0 ? List.of("A") : List.of(),
                random.nextInt(3),
                new LogitAdjustments(random.nextInt(2), 0, Map.of()),
                SamplingControls.NONE);
        var view = random.nextInt(8) == 0
                ? (LlamaGenerator) generator.restrictedTo(new TextChoices(List.of("yes", "no")))
                : generator;
        GeneratedText alone = view.generate(prompt, settings);
        histories.add(join(prompt, alone.ids()));
        return new Request(view.withPrefixCache(owner).completion(prompt, settings), alone.tokens(), cancelStep);
    }

    @Test
    void onlyItsOwnerReusesAPrefix() {
        BatchScheduler scheduler = scheduler(100);
        int[] prompt = prompt(200, 1);
        LlamaGenerator alice = generator.withPrefixCache("alice");
        scheduler.add(alice.completion(prompt, exactly(50)));
        assertThat(complete(scheduler, alice.completion(Arrays.copyOf(prompt, 190), exactly(1))))
                .isGreaterThan(1);
        assertThat(scheduler.statistics().reusedTokens()).isEqualTo(189);
        for (LlamaGenerator other : List.of(generator.withPrefixCache("bob"), generator, generator)) {
            complete(scheduler, other.completion(prompt, exactly(1)));
        }
        assertThat(scheduler.statistics().reusedTokens()).isEqualTo(189);

        assertThat(complete(scheduler, alice.completion(prompt, exactly(1)))).isEqualTo(1);
        assertThat(scheduler.statistics().reusedTokens()).isEqualTo(189 + 199);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void rowsThatArriveTogetherComputeTheirCommonBeginningOnce(boolean cached) {
        BatchScheduler scheduler = scheduler(400);
        LlamaGenerator view = cached ? generator.withPrefixCache("") : generator;
        List<int[]> prompts = IntStream.range(0, 30)
                .mapToObj(i -> join(prompt(150, 1), join(new int[] {i}, prompt(i, i))))
                .toList();
        List<CompletionTask> rows = prompts.stream()
                .map(prompt -> view.completion(prompt, exactly(3)))
                .toList();
        DecodingTask.sharePrefixes(rows);
        rows.forEach(scheduler::add);
        for (int step = 0; !rows.stream().allMatch(DecodingTask::hasEnded); step++) {
            assertThat(step).isLessThan(100);
            scheduler.step();
        }

        assertThat(scheduler.statistics().reusedTokens()).isEqualTo(29 * 150);
        assertThat(scheduler.pagesHeld() > 0).isEqualTo(cached);
        assertThat(rows.stream().map(BatchSchedulerTest::results))
                .containsExactlyElementsOf(prompts.stream()
                        .map(prompt -> generator.generate(prompt, exactly(3)).tokens())
                        .toList());
    }

    @Test
    void aRowOfAFileLeavesOnlyItsPromptInTheCache() {
        BatchScheduler scheduler = scheduler(100);
        LlamaGenerator cached = generator.withPrefixCache("");
        CompletionTask row = cached.completion(prompt(20, 1), exactly(60));
        row.cacheOnlyPrompt();
        complete(scheduler, row);
        assertThat(scheduler.pagesHeld()).isEqualTo(1);

        CompletionTask again = cached.completion(prompt(20, 1), exactly(60));
        complete(scheduler, again);
        assertThat(scheduler.statistics().reusedTokens()).isEqualTo(19);
        assertThat(results(again)).isEqualTo(results(row));
    }

    @Test
    void theNextTurnComputesOnlyItsNewTokens() {
        BatchScheduler scheduler = scheduler(100);
        LlamaGenerator cached = generator.withPrefixCache("");
        CompletionTask first = cached.completion(prompt(100, 1), exactly(20));
        complete(scheduler, first);
        int[] answer = results(first).stream().mapToInt(GeneratedToken::id).toArray();
        complete(scheduler, cached.completion(join(join(prompt(100, 1), answer), prompt(5, 2)), exactly(1)));
        assertThat(scheduler.statistics().reusedTokens()).isEqualTo(119);
        assertThat(scheduler.pagesHeld())
                .as("the longer sequence replaces its prefix")
                .isEqualTo(4);
    }

    @Test
    void aLongPromptDelaysNoOtherRequestByAStep() {
        BatchScheduler scheduler = scheduler(100);
        CompletionTask longOne = generator.completion(prompt(250, 1), exactly(1));
        scheduler.add(longOne);
        assertThat(complete(scheduler, generator.completion(prompt(20, 2), exactly(4))))
                .isEqualTo(4);
        assertThat(longOne.hasEnded()).isFalse();
    }

    @Test
    void smallRequestsPassOneThatWaitsForMemoryButDoNotStarveIt() {
        BatchScheduler scheduler = scheduler(8);
        scheduler.add(generator.completion(prompt(2, 1), exactly(5)));
        CompletionTask large = generator.completion(prompt(250, 1), exactly(1));
        scheduler.add(large);
        assertThat(complete(scheduler, generator.completion(prompt(2, 2), exactly(2))))
                .isEqualTo(2);
        for (int step = 0; step < 5 * BatchScheduler.MAX_OVERTAKES && !large.hasEnded(); step++) {
            scheduler.add(generator.completion(prompt(2, step), exactly(3)));
            scheduler.step();
        }
        assertThat(results(large)).hasSize(1);
    }

    @Test
    void aRequestThatOutgrowsTheCacheOrThrowsFailsAlone() {
        BatchScheduler scheduler = scheduler(4);
        CompletionTask tooLong = generator.completion(prompt(129, 1), exactly(1));
        CompletionTask growing = generator.completion(prompt(2, 1), exactly(200));
        OutputGrammar impossible = new TextChoices(List.of());
        CompletionTask throwing =
                ((LlamaGenerator) generator.restrictedTo(impossible)).completion(prompt(2, 1), exactly(1));
        CompletionTask fitting = generator.completion(prompt(30, 2), exactly(60));
        List.of(tooLong, growing, throwing).forEach(scheduler::add);
        complete(scheduler, fitting);
        assertThat(results(fitting))
                .isEqualTo(generator.generate(prompt(30, 2), exactly(60)).tokens());
        assertThatThrownBy(() -> results(tooLong)).hasMessageContainingAll("CACHE_FULL", "128 tokens", "AUTONET_HEAP");
        assertThatThrownBy(() -> results(growing)).hasMessageStartingWith("CACHE_FULL");
        assertThatThrownBy(() -> results(throwing)).hasMessageStartingWith("MODEL_UNSUPPORTED");
    }
}
