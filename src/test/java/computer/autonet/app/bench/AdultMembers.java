package computer.autonet.app.bench;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.zip.GZIPInputStream;

/** Divides the Adult census table (Becker and Kohavi, 1996) among members whose files differ in size and in the people's ages. */
public final class AdultMembers {
    public static final String LABEL = "income";
    public static final List<String> CLASSES = List.of("<=50K", ">50K");
    public static final List<Double> FIVE_SHARES = List.of(0.45, 0.25, 0.15, 0.10, 0.05);

    private static final String HEADER = "age,workclass,fnlwgt,education,education-num,marital-status,occupation,"
            + "relationship,race,sex,capital-gain,capital-loss,hours-per-week,native-country," + LABEL;
    /** The deviation of the noise on the ages by which rows are dealt out, in years. */
    private static final double AGE_NOISE = 20;

    /** @param pooled the rows of all members */
    public record Split(List<Path> members, Path pooled, Path test) {}

    private AdultMembers() {}

    /**
     * Writes CSV files to {@code folder}. The first member has the oldest people.
     *
     * @param source a folder with adult.data.gz and adult.test.gz
     * @param rows how many training rows to use, at most
     */
    public static Split write(Path source, Path folder, int rows, List<Double> shares, long seed) throws IOException {
        var random = new Random(seed);
        List<String> all = new ArrayList<>(read(source.resolve("adult.data.gz")));
        Collections.shuffle(all, random);
        List<Map.Entry<String, Double>> keyed = new ArrayList<>();
        for (String row : all.subList(0, Math.min(rows, all.size()))) {
            double age = Double.parseDouble(row.substring(0, row.indexOf(',')));
            keyed.add(Map.entry(row, AGE_NOISE * random.nextGaussian() - age));
        }
        List<String> byAge = keyed.stream()
                .sorted(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .toList();
        Files.createDirectories(folder);
        List<Path> members = new ArrayList<>();
        double dealt = 0;
        for (double share : shares) {
            int from = (int) Math.round(dealt * byAge.size());
            dealt += share;
            List<String> own = byAge.subList(from, (int) Math.round(dealt * byAge.size()));
            members.add(write(folder.resolve("member-" + (members.size() + 1) + ".csv"), own));
        }
        return new Split(
                members,
                write(folder.resolve("pooled.csv"), byAge),
                write(folder.resolve("test.csv"), read(source.resolve("adult.test.gz"))));
    }

    private static List<String> read(Path file) throws IOException {
        try (InputStream in = new GZIPInputStream(Files.newInputStream(file))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.contains(","))
                    .map(line -> line.replace(", ", ",").replace("K.", "K"))
                    .toList();
        }
    }

    private static Path write(Path file, List<String> rows) throws IOException {
        return Files.writeString(file, HEADER + "\n" + String.join("\n", rows) + "\n");
    }
}
