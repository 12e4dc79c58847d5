package computer.autonet.app.bench;

import computer.autonet.ml.data.dataset.DataImporter;
import computer.autonet.ml.data.dataset.ReadOptions;
import computer.autonet.ml.hub.PretrainedDecoder;
import computer.autonet.ml.model.llama.LlamaFamily;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.ModelFamily.Hyperparameters;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.protocol.learning.Optimization;
import computer.autonet.testkit.LanguageReference;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** LoRA on SmolLM2-135M with shuffled windows of tiny Shakespeare. Every round and every loss is saved, and computed only once. */
final class LoraWorkload {
    /** As many as {@code train} gives a committee. */
    private static final int ROUND_WINDOWS = 32;

    private static final int TUNING_TOKENS = 6_144;

    /** The lengths of the runs were chosen on these, so they are neither trained on nor reported. */
    private static final int PILOT_TOKENS = 16_384;

    private static final int TEST_WINDOWS = 2_048;

    /** A committee with checkers splits harmful updates into this many groups (WORK-29). */
    private static final int GROUPS = 4;

    private final LocalRounds driver;
    private final EncodedExamples tuning;
    private final SavedResults saved;
    private final long seed;

    /** @param window in tokens, of which all but the first are predicted */
    LoraWorkload(int window, long seed) {
        Path text = LanguageReference.shakespeare();
        PretrainedDecoder base = PretrainedDecoder.fetch(LanguageReference.SMOL_LM, note -> {});
        EncodedExamples all = windows(text, base, window);
        int tuningEnd = ROUND_WINDOWS + TUNING_TOKENS / (window - 1);
        int pilotEnd = tuningEnd + PILOT_TOKENS / (window - 1);
        EncodedExamples validation = slice(all, 0, ROUND_WINDOWS);
        EncodedExamples training = slice(all, pilotEnd, all.count());
        var family = new LlamaFamily();
        ModelFamily.Design design = family.design(
                new ModelFamily.Request(Map.of(), validation, training.count(), Optional.of(base.folder()), 0));
        this.driver = new LocalRounds(
                design.manifest(), family.open(design.manifest(), design.frozen(), 1), training, validation);
        this.tuning = slice(all, ROUND_WINDOWS, tuningEnd);
        this.seed = seed;
        this.saved = new SavedResults(
                        Optional.of(Path.of(System.getProperty("user.home"), ".cache", "autonet", "lora")))
                .under(design.manifest().id().hash().brief() + "-"
                        + all.id().hash().brief() + "-" + seed);
    }

    ModelManifest manifest() {
        return driver.manifest();
    }

    /** The loss by which recipes are chosen. One solver stands for a machine that trains without rounds. */
    double tuningLoss(int solvers, Hyperparameters recipe) {
        return Arrays.stream(losses("tuning", tuning, solvers, recipe))
                .average()
                .orElseThrow();
    }

    /**
     * Windows that no run has trained on and no choice has read.
     *
     * @param longest by number of solvers; a shorter run draws a subset of its windows
     */
    EncodedExamples testSet(Map<Integer, Hyperparameters> longest) {
        var drawn = new BitSet();
        longest.forEach((solvers, recipe) -> drawn.or(driver.drawn(recipe, solvers, seed)));
        return driver.training()
                .select(IntStream.range(0, driver.training().count())
                        .filter(i -> !drawn.get(i))
                        .limit(TEST_WINDOWS)
                        .toArray());
    }

    /** The loss of each window. */
    double[] testLosses(EncodedExamples test, int solvers, Hyperparameters recipe) {
        return losses("test-" + test.id().hash().brief(), test, solvers, recipe);
    }

    List<LocalRounds.Published> rounds(int solvers, Hyperparameters recipe) {
        return driver.rounds(recipe, solvers, Math.min(GROUPS, solvers), seed, savedRun(solvers, recipe));
    }

    private double[] losses(String name, EncodedExamples examples, int solvers, Hyperparameters recipe) {
        return savedRun(solvers, recipe)
                .get(
                        name,
                        double[].class,
                        () -> driver.model()
                                .evaluate(result(solvers, recipe), examples)
                                .losses());
    }

    /** A project delivers its best round (BEST-04). */
    private float[] result(int solvers, Hyperparameters recipe) {
        if (solvers == 1) {
            return driver.uninterrupted(recipe, seed, savedRun(solvers, recipe));
        }
        return Collections.min(
                        rounds(solvers, recipe),
                        Comparator.comparingDouble(round -> round.measured().loss()))
                .parameters()
                .toArray();
    }

    private SavedResults savedRun(int solvers, Hyperparameters recipe) {
        return saved.under(name(solvers, recipe));
    }

    static String name(int solvers, Hyperparameters recipe) {
        Optimization optimization = recipe.optimization();
        return String.format(
                Locale.ROOT,
                "%dx%dx%dx%d-rate%d-momentum%d-epsilon%d%s",
                solvers,
                recipe.rounds(),
                recipe.steps(),
                recipe.batch(),
                recipe.learningRateMicros(),
                optimization.momentumMicros(),
                optimization.relativeEpsilonMicros(),
                optimization.eightBit() ? "-8bit" : "");
    }

    private static EncodedExamples windows(Path text, PretrainedDecoder base, int window) {
        var options = new ReadOptions(
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                Optional.of(window));
        try (var importer = new DataImporter(options, note -> {})) {
            return importer.whole(importer.analyzeCorpus(text, () -> base));
        }
    }

    private static EncodedExamples slice(EncodedExamples all, int from, int to) {
        return all.select(IntStream.range(from, to).toArray());
    }
}
