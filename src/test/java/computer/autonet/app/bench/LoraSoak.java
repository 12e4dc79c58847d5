package computer.autonet.app.bench;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.ml.data.dataset.DataImporter;
import computer.autonet.ml.data.dataset.ReadOptions;
import computer.autonet.ml.data.hub.PretrainedDecoder;
import computer.autonet.ml.model.llama.LlamaFamily;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.ModelFamily.Hyperparameters;
import computer.autonet.protocol.learning.Optimization;
import computer.autonet.testkit.Campaign;
import computer.autonet.testkit.LanguageReference;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares recipes for eight solvers and one machine with LoRA on SmolLM2-135M; about 15 CPU minutes a seed. */
@Tag("soak")
class LoraSoak {
    private static final int TOKENS = 17;

    /** The windows are shuffled. Rounds validate on the first 32, recipes are chosen on the first 128, and the next 256 are reported. */
    private static final int ROUND_VALIDATION_END = 32;

    private static final int VALIDATION_END = 128;
    private static final int TEST_END = 384;

    /** A regular expression for the names of the runs to include. */
    private static final String SELECTED = System.getProperty("runs", ".*");

    private record Run(String name, int solvers, int rounds, int steps, int rateMicros, Optimization optimization) {
        float[] train(LocalRounds driver, long seed) {
            var recipe = new Hyperparameters(rounds, steps, 1, rateMicros, steps, optimization);
            return solvers == 1 ? driver.uninterrupted(recipe, seed) : driver.averaged(recipe, solvers, seed);
        }
    }

    private static final List<Run> RUNS = List.of(
            new Run("alone", 1, 6, 12, 4_000, Optimization.PLAIN),
            new Run("alone-longer", 1, 24, 12, 3_000, Optimization.PLAIN),
            new Run("plain", 8, 3, 24, 4_000, Optimization.PLAIN),
            new Run("eight-bit", 8, 3, 24, 4_000, new Optimization(0, 0, true)),
            new Run("momentum-1", 8, 6, 12, 20_000, new Optimization(500_000, 3_000_000, true)),
            new Run("momentum-2", 8, 6, 12, 10_000, new Optimization(600_000, 3_000_000, true)),
            new Run("momentum-3", 8, 6, 12, 6_000, new Optimization(500_000, 300_000, true)));

    @Test
    void everyRecipeLowersTheLoss() throws Exception {
        Path text = LanguageReference.shakespeare();
        PretrainedDecoder base = PretrainedDecoder.fetch(LanguageReference.SMOL_LM, note -> {});
        EncodedExamples all = windows(text, base);
        EncodedExamples training = slice(all, TEST_END, all.count());
        EncodedExamples validation = slice(all, 0, ROUND_VALIDATION_END);
        var family = new LlamaFamily();
        ModelFamily.Design design = family.design(
                new ModelFamily.Request(Map.of(), validation, training.count(), Optional.of(base.folder()), 0));
        var driver = new LocalRounds(
                design.manifest(), family.open(design.manifest(), design.frozen(), 1), training, validation);
        Campaign.run(
                "lora",
                seed -> compare(driver, slice(all, 0, VALIDATION_END), slice(all, VALIDATION_END, TEST_END), seed));
    }

    private static String compare(LocalRounds driver, EncodedExamples validation, EncodedExamples test, long seed) {
        double untrained = driver.model()
                .evaluate(driver.model().initial(seed), validation)
                .loss();
        List<String> rows = new ArrayList<>(List.of("untrained: validation %.4f".formatted(untrained)));
        for (Run run : RUNS) {
            if (run.name().matches(SELECTED)) {
                float[] trained = run.train(driver, seed);
                double loss = driver.model().evaluate(trained, validation).loss();
                assertThat(loss).as(run.name()).isLessThan(untrained);
                rows.add("%s: validation %.4f, test %.4f"
                        .formatted(
                                run.name(),
                                loss,
                                driver.model().evaluate(trained, test).loss()));
                System.out.println("autonet.soak " + rows.get(rows.size() - 1));
            }
        }
        return String.join("; ", rows);
    }

    private static EncodedExamples windows(Path text, PretrainedDecoder base) {
        var options = new ReadOptions(
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                Optional.of(TOKENS));
        try (var importer = new DataImporter(options, note -> {})) {
            return importer.whole(importer.analyzeCorpus(text, () -> base));
        }
    }

    private static EncodedExamples slice(EncodedExamples all, int from, int to) {
        return all.select(IntStream.range(from, to).toArray());
    }
}
