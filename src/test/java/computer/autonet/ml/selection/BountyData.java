package computer.autonet.ml.selection;

import computer.autonet.ml.data.dataset.DataAnalysis;
import computer.autonet.ml.data.dataset.DataImporter;
import computer.autonet.ml.data.dataset.ReadOptions;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelDesigner;
import computer.autonet.port.training.SavedModel;
import computer.autonet.testkit.PythonPeer;
import computer.autonet.testkit.TestData;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * One data set as bounty_splits.py divides it, read as the owner and the holders read their files.
 *
 * @param scored rows that no participant sees
 * @param few the 50 rows of a fifth solver
 */
record BountyData(
        String name,
        int seed,
        SavedModel created,
        EncodedExamples test,
        EncodedExamples scored,
        EncodedExamples few,
        List<EncodedExamples> holders) {
    static final int HOLDERS = 4;

    static List<BountyData> load(Path scratch, List<String> names, List<Integer> seeds) throws Exception {
        PythonPeer.run(
                Path.of("src/test/python/bounty_splits.py"),
                TestData.require("data").toString(),
                scratch.toString(),
                String.join(",", names),
                seeds.stream().map(String::valueOf).collect(Collectors.joining(",")));
        return names.stream()
                .flatMap(name -> seeds.stream().map(seed -> read(scratch, name, seed)))
                .toList();
    }

    static BountyData read(Path scratch, String name, int seed) {
        Path folder = scratch.resolve(name + "-" + seed);
        String family = name.startsWith("digits") || name.startsWith("fashion") ? "mlp" : "trees";
        var selection = new ModelSelection(
                new ModelDesigner.Choice(Optional.of(family), 0, Optional.empty(), seed, List.of()),
                Set.of(),
                ModelSelection.ProjectKind.BOUNTY,
                note -> {});
        try (var owner = new DataImporter(ReadOptions.labelled("label"), note -> {});
                var holder = new DataImporter(ReadOptions.DEFAULTS, note -> {})) {
            DataAnalysis analysis = selection.analyze(owner, folder.resolve("test.csv"));
            EncodedExamples test = owner.whole(analysis);
            SavedModel created = selection.create(analysis, test, test.count());
            Function<String, EncodedExamples> part =
                    file -> holder.ofKnownClasses(folder.resolve(file + ".csv"), created.preprocessing());
            return new BountyData(
                    name,
                    seed,
                    created,
                    test,
                    part.apply("final"),
                    part.apply("few"),
                    IntStream.range(0, HOLDERS)
                            .mapToObj(i -> part.apply("holder" + i))
                            .toList());
        }
    }

    static EncodedExamples union(List<EncodedExamples> sets) {
        var all = EncodedExamples.builder(sets.get(0).schema());
        sets.forEach(set -> IntStream.range(0, set.count()).forEach(row -> all.add(set, row)));
        return all.build();
    }

    static EncodedExamples every(EncodedExamples rows, int stride, int first) {
        return rows.select(IntStream.iterate(first, row -> row < rows.count(), row -> row + stride)
                .toArray());
    }

    /** Half of the rows get the label of a random row. */
    static EncodedExamples withNoisyLabels(EncodedExamples rows, long seed) {
        var random = new Random(seed);
        var features = (ExampleSchema.Features) rows.schema().input();
        var noisy = EncodedExamples.builder(rows.schema());
        IntStream.range(0, rows.count()).forEach(row -> {
            float[] numbers = new float[features.numeric()];
            IntStream.range(0, numbers.length).forEach(input -> numbers[input] = rows.numeric(row, input));
            int[] codes = new int[features.categories().size()];
            Arrays.setAll(codes, input -> rows.category(row, input));
            noisy.withTargetOf(rows, random.nextBoolean() ? row : random.nextInt(rows.count()))
                    .addFeatures(numbers, codes, 0);
        });
        return noisy.build();
    }
}
