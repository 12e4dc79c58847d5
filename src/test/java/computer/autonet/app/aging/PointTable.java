package computer.autonet.app.aging;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A file of random points, each labelled by its side of the diagonal. */
record PointTable(Path file, List<String> labels) {
    static final String LABEL = "label";

    static PointTable write(Path file, int rows, SplittableRandom random) throws IOException {
        double[] x = random.doubles(rows).toArray();
        double[] y = random.doubles(rows).toArray();
        List<String> labels = IntStream.range(0, rows)
                .mapToObj(row -> x[row] > y[row] ? "high" : "low")
                .toList();
        String lines = IntStream.range(0, rows)
                .mapToObj(row -> String.format(Locale.ROOT, "%.4f,%.4f,%s\n", x[row], y[row], labels.get(row)))
                .collect(Collectors.joining());
        return new PointTable(Files.writeString(file, "x,y," + LABEL + "\n" + lines), labels);
    }
}
