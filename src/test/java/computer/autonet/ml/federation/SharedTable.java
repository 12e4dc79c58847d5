package computer.autonet.ml.federation;

import computer.autonet.app.bench.AdultMembers;
import computer.autonet.ml.data.dataset.DataImporter;
import computer.autonet.ml.data.dataset.ExampleBatches;
import computer.autonet.ml.data.dataset.ReadOptions;
import computer.autonet.port.federation.StudySettings;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.SavedModel;
import computer.autonet.port.training.TrainableModel;
import computer.autonet.testkit.TestData;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/** A public table, divided among five members that differ in size and in one input. */
enum SharedTable {
    DIAMONDS("price", "", "carat"),
    FLIGHTS("late", "no,yes", "distance"),
    HOTEL("avg_price_per_room", "", "lead_time"),
    HPC("class", "VF,F,M,L", "compounds"),
    LENDING("Class", "good,bad", "annual_inc"),
    SACRAMENTO("price", "", "latitude");

    /** The deviation of the noise on the ranks by which rows are dealt out, as a share of all rows. */
    private static final double RANK_NOISE = 0.4;

    final String label;
    private final String classes;
    private final String skewed;

    SharedTable(String label, String classes, String skewed) {
        this.label = label;
        this.classes = classes;
        this.skewed = skewed;
    }

    String key() {
        return name().toLowerCase(Locale.ROOT);
    }

    Path train() {
        return TestData.require("data/tables/" + key() + "/train.csv.gz");
    }

    Path test() {
        return TestData.require("data/tables/" + key() + "/test.csv.gz");
    }

    StudySettings study(String model) {
        return Studies.of("label=" + label, "classes=" + classes, "model=" + model);
    }

    /** Writes the members' files, the largest first. */
    List<Path> deal(Path folder, long seed) throws IOException {
        List<String> rows = lines(train());
        String header = rows.remove(0);
        int column = fields(header).indexOf(skewed);
        rows.sort(
                Comparator.comparingDouble(row -> Double.parseDouble(fields(row).get(column))));
        var random = new Random(seed);
        double[] keys = IntStream.range(0, rows.size())
                .mapToDouble(rank -> rank + RANK_NOISE * rows.size() * random.nextGaussian())
                .toArray();
        List<String> order = IntStream.range(0, rows.size())
                .boxed()
                .sorted(Comparator.comparingDouble(rank -> keys[rank]))
                .map(rows::get)
                .toList();
        List<Path> members = new ArrayList<>();
        double dealt = 0;
        for (double share : AdultMembers.FIVE_SHARES) {
            int from = (int) Math.round(dealt * rows.size());
            dealt += share;
            List<String> own = order.subList(from, (int) Math.round(dealt * rows.size()));
            members.add(Files.write(
                    folder.resolve(key() + "-" + members.size() + ".csv"),
                    Stream.concat(Stream.of(header), own.stream()).toList()));
        }
        return members;
    }

    /** The test error of the training rows' mean, or of their class frequencies. */
    double constantError() throws IOException {
        List<String> known = labels(train());
        List<String> unseen = labels(test());
        if (classes.isEmpty()) {
            double mean = known.stream().mapToDouble(Double::parseDouble).sum() / known.size();
            return Math.sqrt(unseen.stream()
                            .mapToDouble(value -> Math.pow(Double.parseDouble(value) - mean, 2))
                            .sum()
                    / unseen.size());
        }
        return fields(classes).stream()
                        .mapToDouble(name -> Collections.frequency(unseen, name)
                                * Math.log((double) known.size() / Collections.frequency(known, name)))
                        .sum()
                / unseen.size();
    }

    /** A model's RMSE or log loss on a file, without any cap. */
    static double error(SavedModel model, Path data) {
        TrainableModel opened = model.open(1);
        ExampleSchema.Target target = model.manifest().schema().target();
        var losses = new DoubleSummaryStatistics();
        try (var importer = new DataImporter(ReadOptions.DEFAULTS, line -> {})) {
            ExampleBatches.forEach(importer.analyze(data, model.preprocessing()), line -> {}, batch -> {
                float[][] predicted = opened.predict(model.parameters().toArray(), batch);
                for (int row = 0; row < predicted.length; row++) {
                    losses.accept(
                            target instanceof ExampleSchema.Regression number
                                    ? Math.pow(
                                            predicted[row][0] - number.mean() - number.scale() * batch.target(row), 2)
                                    : -Math.log(predicted[row][batch.label(row)]));
                }
            });
        }
        return target instanceof ExampleSchema.Regression ? Math.sqrt(losses.getAverage()) : losses.getAverage();
    }

    private List<String> labels(Path file) throws IOException {
        List<String> rows = lines(file);
        int column = fields(rows.remove(0)).indexOf(label);
        return rows.stream().map(row -> fields(row).get(column)).toList();
    }

    private static List<String> fields(String line) {
        return List.of(line.split(",", -1));
    }

    private static List<String> lines(Path file) throws IOException {
        try (InputStream in = new GZIPInputStream(Files.newInputStream(file))) {
            return new ArrayList<>(new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList());
        }
    }
}
