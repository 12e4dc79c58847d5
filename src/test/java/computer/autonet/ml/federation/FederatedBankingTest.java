package computer.autonet.ml.federation;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.ml.data.DataFile;
import computer.autonet.ml.data.FileOptions;
import computer.autonet.ml.data.dataset.DataImporter;
import computer.autonet.ml.data.dataset.ReadOptions;
import computer.autonet.ml.data.dataset.encode.Preprocessing.ClassTarget;
import computer.autonet.ml.data.table.TableFile;
import computer.autonet.ml.model.CpuModel;
import computer.autonet.port.federation.StudyProtocol;
import computer.autonet.port.federation.StudySettings;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.testkit.TestData;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** banking77 among five members, each of which has a fifth of the intents. All runs share one encoder, which caches its embeddings. */
@Tag("models")
@Tag("computing")
class FederatedBankingTest {
    private static final int MEMBERS = 5;

    @TempDir
    Path folder;

    @Test
    void membersWithDifferentIntentsComeWithinThreePointsOfPooledTraining() throws Exception {
        Path train = TestData.require("data/banking77/train.csv");
        SortedMap<String, List<String>> byIntent = new TreeMap<>();
        TableFile.open(new DataFile(train, "train.csv", FileOptions.DEFAULTS, line -> {}), List.of())
                .forEach(row -> byIntent.computeIfAbsent(row.cell(1), intent -> new ArrayList<>())
                        .add("\"" + row.cell(0).replace("\"", "\"\"") + "\"," + row.cell(1)));
        List<String> intents = List.copyOf(byIntent.keySet());
        StudySettings study = Studies.of("text=text", "label=category", "classes=" + String.join(",", intents));
        var start = PretrainedStart.forText(
                study, new ClassTarget("category", intents), ReadOptions.DEFAULTS.revision(), line -> {});
        var model = (CpuModel) start.open(Runtime.getRuntime().availableProcessors());

        try (var importer = new DataImporter(ReadOptions.DEFAULTS, line -> {})) {
            EncodedExamples all = importer.whole(importer.analyze(train, start.files()));
            EncodedExamples test =
                    importer.whole(importer.analyze(TestData.require("data/banking77/test.csv"), start.files()));
            // The family's own recipe on all rows in one place. It also fills the cache, which the members then only
            // read.
            float[] central = AveragingRounds.of(study, start.manifest(), all.count(), 1)
                    .train(
                            StudyPolicy.of(study.withProtocol(StudyProtocol.V1)),
                            new BudgetedSums(new SingleMemberSums(), Optional.empty(), new SeededNoise(0)),
                            model,
                            model.initial(StudyRows.SEED),
                            Optional.of(all),
                            new RoundSums.HeldOut(new int[0], parameters -> new double[0]))
                    .parameters();
            double pooled = model.evaluate(central, test).accuracy();

            List<EmbeddedRows> members = new ArrayList<>();
            for (int member = 0; member < MEMBERS; member++) {
                List<String> lines = new ArrayList<>(List.of("text,category"));
                intents.subList(member * intents.size() / MEMBERS, (member + 1) * intents.size() / MEMBERS)
                        .forEach(intent -> lines.addAll(Objects.requireNonNull(byIntent.get(intent))));
                Path file = Files.write(folder.resolve(member + ".csv"), lines);
                var examples = MemberExamples.check(
                        importer.analyze(file, start.files()), file, study, lines.size(), line -> {});
                members.add(new EmbeddedRows(study, start, examples, model));
            }
            double together =
                    model.evaluate(federated(members, Optional.empty()), test).accuracy();
            double noisy = model.evaluate(federated(members, Optional.of(new PrivacyBudget(3, 1e-6))), test)
                    .accuracy();
            System.out.printf(
                    Locale.ROOT,
                    "pooled %.2f%%, federated %.2f%%, epsilon 3 %.2f%%%n",
                    100 * pooled,
                    100 * together,
                    100 * noisy);
            assertThat(pooled).isGreaterThan(0.88);
            assertThat(together).isGreaterThan(pooled - 0.03);
            assertThat(noisy).isGreaterThan(0.75);
        }
    }

    /** Each member leaves out a tenth of its rows, as in a study. */
    private static float[] federated(List<EmbeddedRows> members, Optional<PrivacyBudget> budget) throws Exception {
        return new InMemorySums(MEMBERS, 1)
                .runAll((index, sums) -> members.get(index)
                        .fit(
                                new BudgetedSums(sums, budget, new SeededNoise(index)),
                                IntStream.range(0, members.get(index).count())
                                        .filter(row -> row % 10 != 0)
                                        .toArray(),
                                new int[0]))
                .get(0)
                .model()
                .parameters()
                .toArray();
    }
}
