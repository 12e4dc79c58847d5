package computer.autonet.ml.federation;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Hash;
import computer.autonet.ml.data.dataset.MemberTable;
import computer.autonet.ml.data.dataset.ParsedColumn;
import computer.autonet.ml.data.dataset.ReadOptions;
import computer.autonet.ml.data.dataset.encode.Preprocessing.ClassTarget;
import computer.autonet.ml.folder.ModelFolder;
import computer.autonet.ml.model.bert.ByteLevelBert;
import computer.autonet.port.federation.SecureSums;
import computer.autonet.port.federation.StudyOptions;
import computer.autonet.port.federation.StudySettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Measures the privacy loss of everything that a member sends, from the outside. The member runs on two tables that differ in one extreme
 * person, and is told the same totals each time. Equal noise shows how far the person moves each sum, and different noise how strong the noise is.
 */
class NeighbouringDataTest {
    private static final int ROWS = 200;
    private static final int ROUNDS = 3;
    private static final double EPSILON = 20;
    private static final SecureSums.Quorum QUORUM = new SecureSums.Quorum(5, 4, 1);
    private static final double ROUND = 0.83 / (ROUNDS + 1);
    /** The histograms, the moments, each round, the validation, the diagnostics and the metrics. */
    private static final double[] TRAINING = {0.10, 0.05, ROUND, ROUND, ROUND, ROUND, 0.15, 0.02};

    private static final double[] EVALUATION = {0.8, 0.2};

    private static final int NOISE_RUNS = 25;

    @TempDir
    Path folder;

    private final List<long[]> totals = new ArrayList<>();

    private double[] shares = TRAINING;

    @ParameterizedTest
    @CsvSource({
        "table, false, 1",
        "table, true, 50",
        "declared, false, 50",
        "text, true, 50",
        "evaluation, true, 50",
        "evaluation, false, 50"
    })
    void fedl06Fedl13OnePersonMovesNoSumFurtherThanItsNoiseAndItsBudgetAllow(String kind, boolean classes, int rows)
            throws Exception {
        StudySettings study = study(kind, classes);
        assertThat(spentShares(
                        rows == 1 ? study : study.withOptions(study.options().withPerson("id")), classes, rows))
                .allSatisfy(spent -> assertThat(spent).isPositive().isLessThan(1));
    }

    @Test
    void fedl13WithoutTheBoundAPersonWithFiftyRowsExceedsTheBudget() throws Exception {
        List<Double> spent = spentShares(study("table", true), true, 50);
        assertThat(spent.subList(0, 2 + ROUNDS)).allMatch(share -> share > 1);
        assertThat(spent.subList(3 + ROUNDS, spent.size())).allMatch(share -> share > 1);
    }

    /** Each last row would change how the others are read, or stop the member, if the format were inferred. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "1.250 | 1.234,5;1",
                "1,250 | 1,5;1",
                "03/04/2021 | 13/04/2021;1",
                "03/04/2021 | 04/13/2021;1",
                "12:30 | 45:10;1",
                "7 | 7;maybe",
                "7 | Total;1"
            })
    void fedl12NoRowChangesHowAnotherIsReadOrStopsTheMember(String cell, String last) throws IOException {
        ReadOptions options = StudyRowsOpener.options(Studies.of("label=y", "epsilon=1"), ReadOptions.DEFAULTS);
        List<String> read = new ArrayList<>();
        for (String extra : List.of("", last)) {
            Path file = Files.writeString(folder.resolve("t.csv"), "a;y\n" + (cell + ";0\n").repeat(12) + extra);
            ParsedColumn column = MemberTable.read(
                            file, options, List.of(), new ClassTarget("y", List.of("0", "1")), line -> {})
                    .inputs()
                    .get(0);
            read.add(column.kind(0) + " " + column.value(0, column.kind(0)));
        }
        assertThat(read.get(1)).isEqualTo(read.get(0));
    }

    @ParameterizedTest
    @CsvSource({"table, false", "text, true", "text, false", "evaluation, true"})
    void fedl12RowsWithABadLabelOrNoPersonAreLeftOut(String kind, boolean classes) throws Exception {
        StudySettings plain = study(kind, classes);
        StudySettings study = plain.withOptions(plain.options().withPerson("id"));
        try (FederatedLearner clean = open(study, "clean.csv", table(classes));
                FederatedLearner faulty =
                        open(study, "faulty.csv", table(classes) + "x,1,1,red,perhaps\n,1,1,red,1\n")) {
            assertThat(faulty.fingerprint()).isEqualTo(clean.fingerprint());
        }
    }

    @ParameterizedTest
    @CsvSource({"table, true", "table, false", "text, true", "evaluation, true"})
    void fedl12AMemberWithoutAUsableRowSendsEverySum(String kind, boolean classes) throws Exception {
        StudySettings study = study(kind, classes);
        try (FederatedLearner full = open(study, "full.csv", table(classes));
                FederatedLearner empty = open(study, "empty.csv", "id,a,b,c,y\n")) {
            List<long[]> usual = sent(full, 0, 0);
            assertThat(empty.rows()).isZero();
            assertThat(sent(empty, 0, 0))
                    .zipSatisfy(usual, (own, other) -> assertThat(own).hasSameSizeAs(other));
        }
    }

    private StudySettings study(String kind, boolean classes) throws Exception {
        List<String> settings = new ArrayList<>(
                List.of("label=y", classes ? "classes=0,1" : "classes=", "epsilon=" + EPSILON, "rounds=" + ROUNDS));
        if (kind.equals("text")) {
            settings.addAll(List.of("text=c", "model=" + ByteLevelBert.write(folder.resolve("bert"), 1)));
        }
        StudySettings study = Studies.of(settings.toArray(String[]::new));
        if (kind.equals("evaluation")) {
            Path model = folder.resolve("model");
            try (FederatedLearner learner = open(study, "earlier.csv", table(classes))) {
                learner.run(new SingleMemberSums(), new SeededNoise(1)).save(model);
            }
            shares = EVALUATION;
            return Studies.of("model=" + model, "epsilon=" + EPSILON)
                    .withOptions(StudyOptions.NONE.withEvaluate(ModelFolder.configHash(model)));
        }
        var range = new StudyOptions.Range(0, 110);
        return kind.equals("declared")
                ? study.withOptions(StudyOptions.NONE
                        .withRanges(Map.of("a", range, "y", range))
                        .withCategories(Map.of("c", List.of("red", "green"))))
                : study;
    }

    private static String table(boolean classes) {
        var random = new Random(1);
        var table = new StringBuilder("id,a,b,c,y\n");
        for (int i = 0; i < ROWS; i++) {
            int a = random.nextInt(100);
            table.append(i + "," + a + "," + (1_030 + random.nextInt(20)) + "," + (i % 2 == 0 ? "red," : "blue,"))
                    .append((classes ? a / 50 : a + random.nextInt(9)) + "\n");
        }
        return table.toString();
    }

    /** For each sum, the privacy loss of a person with that many rows, divided by the sum's budget. */
    private List<Double> spentShares(StudySettings study, boolean classes, int rows) throws Exception {
        String outlier = ("x,-1e9,1e9,green," + (classes ? "1" : "200") + "\n").repeat(rows);
        boolean bounded = rows == 1 || study.options().person().isPresent();
        try (FederatedLearner without = open(study, "without.csv", table(classes));
                FederatedLearner with = open(study, "with.csv", table(classes) + outlier)) {
            double[] variances = variances(without);
            // The secret decides whether the person is trained on or held out. Both must happen.
            double[] worst = new double[shares.length];
            for (int secret = 0; worst[0] == 0 || worst[shares.length - 1] == 0; secret++) {
                assertThat(secret).isLessThan(100);
                List<long[]> first = sent(without, secret, 0);
                List<long[]> second = sent(with, secret, 0);
                Arrays.setAll(worst, i -> Math.max(worst[i], squaredDistance(first.get(i), second.get(i))));
                if (bounded) {
                    assertThat(IntStream.range(0, shares.length)
                                    .filter(i -> !Arrays.equals(first.get(i), second.get(i)))
                                    .mapToDouble(i -> shares[i])
                                    .sum())
                            .as("the shares of the sums that the person is in")
                            .isLessThan(1 + 1e-9);
                }
            }
            double rho = PrivacyAccountant.rho(EPSILON, study.delta());
            return IntStream.range(0, shares.length)
                    .mapToObj(i -> {
                        // The variance of a short vector is measured less exactly.
                        double tolerance = 1 + 4 * Math.sqrt(2.0 / NOISE_RUNS / totals.get(i).length);
                        return worst[i] / (2 * QUORUM.honest() * variances[i]) / (tolerance * shares[i] * rho);
                    })
                    .toList();
        }
    }

    private FederatedLearner open(StudySettings study, String name, String table) throws IOException {
        Path file = Files.writeString(folder.resolve(name), table);
        return FederatedLearner.open(study, file, ReadOptions.DEFAULTS, folder.resolve("ledger"), 1, line -> {});
    }

    private double[] variances(FederatedLearner learner) throws InterruptedException {
        double[] variances = new double[shares.length];
        List<long[]> previous = sent(learner, 0, 0);
        for (int run = 1; run <= NOISE_RUNS; run++) {
            List<long[]> next = sent(learner, 0, run);
            for (int i = 0; i < variances.length; i++) {
                variances[i] += squaredDistance(previous.get(i), next.get(i)) / 2 / next.get(i).length / NOISE_RUNS;
            }
            previous = next;
        }
        return variances;
    }

    private static double squaredDistance(long[] a, long[] b) {
        return IntStream.range(0, a.length)
                .mapToDouble(i -> Math.pow(FixedPoint.toReal(a[i] - b[i]), 2))
                .sum();
    }

    /** The member's vectors. The totals are those of the first run, as if four others had sent the same. */
    private List<long[]> sent(FederatedLearner learner, int secret, int noise) throws InterruptedException {
        List<long[]> sent = new ArrayList<>();
        SecureSums sums = new SecureSums() {
            @Override
            public SecureSums.Quorum quorum() {
                return QUORUM;
            }

            @Override
            public int maxLength() {
                return Integer.MAX_VALUE;
            }

            @Override
            public byte[] localSecret() {
                return Hash.digest("secret " + secret).toArray();
            }

            @Override
            public long[] sum(SecureSums.Request request, Supplier<long[]> contribution) {
                sent.add(contribution.get());
                if (totals.size() == request.number()) {
                    totals.add(Arrays.stream(sent.get(request.number()))
                            .map(x -> 5 * x)
                            .toArray());
                }
                return totals.get(request.number());
            }
        };
        var unused = learner.run(sums, new SeededNoise(noise));
        assertThat(sent).hasSize(shares.length);
        return sent;
    }
}
