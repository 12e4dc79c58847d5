package computer.autonet.ml.data.dataset;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.port.training.EncodedExamples;
import computer.autonet.testkit.Subprocess;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("models")
class LargeImportTest {
    @TempDir
    Path temp;

    @Test
    void aCsvOfOneGibibyteImportsWithAHeapOfHalfThat() throws Exception {
        Path csv = temp.resolve("large.csv");
        long rows = write(csv, 1L << 30);
        String output = Subprocess.output(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx512m",
                "-XX:+UseSerialGC",
                "-Djava.io.tmpdir=" + temp,
                "-cp",
                System.getProperty("java.class.path"),
                LargeImportTest.class.getName(),
                csv.toString()));
        System.out.println(output);
        assertThat(output).startsWith(rows + " examples");
        assertThat(temp.toFile().list()).containsExactly("large.csv");
    }

    /** A unique name, a category, 20 numbers and a label per row. Even encoded, the rows exceed the heap. */
    private static long write(Path csv, long bytes) throws IOException {
        var random = new SplittableRandom(1);
        List<String> groups = Stream.generate(() -> random.ints(5, 0, 100_000)
                        .mapToObj(n -> "," + n / 100 + "." + n % 100)
                        .collect(Collectors.joining()))
                .limit(10_000)
                .toList();
        long rows = 0;
        try (BufferedWriter out = Files.newBufferedWriter(csv)) {
            out.write(IntStream.range(0, 20)
                    .mapToObj(i -> ",x" + i)
                    .collect(Collectors.joining("", "name,city", ",y\n")));
            for (long size = 0; size < bytes; rows++) {
                var row = new StringBuilder("user" + rows + ",city" + random.nextInt(50));
                for (int i = 0; i < 4; i++) {
                    row.append(groups.get(random.nextInt(groups.size())));
                }
                out.append(row.append(random.nextBoolean() ? ",yes\n" : ",no\n"));
                size += row.length();
            }
        }
        return rows;
    }

    public static void main(String[] arguments) {
        Path csv = Path.of(arguments[0]);
        try (var importer = new DataImporter(ReadOptions.labelled("y"), line -> {})) {
            ImportedData data = importer.split(importer.analyze(csv, () -> csv), Optional.empty(), 1, 3);
            long count =
                    data.shards().stream().mapToLong(EncodedExamples::count).sum()
                            + data.validation().count();
            System.out.println(count + " examples in " + data.shards().size() + " shards; processor time "
                    + ProcessHandle.current()
                            .info()
                            .totalCpuDuration()
                            .orElseThrow()
                            .toSeconds() + " s");
        }
    }
}
