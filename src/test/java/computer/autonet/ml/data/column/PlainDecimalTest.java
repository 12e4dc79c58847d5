package computer.autonet.ml.data.column;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.ml.data.DataFile;
import computer.autonet.ml.data.ReaderRevision;
import computer.autonet.ml.data.column.ColumnProfile.Occurrence;
import computer.autonet.ml.data.table.CellType;
import computer.autonet.ml.data.table.Cells;
import computer.autonet.ml.data.table.DecimalMark;
import computer.autonet.ml.data.table.TableFile;
import computer.autonet.ml.data.table.TableRow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The shortcuts for plain decimals and repeated cells give what reading each cell's text gives. */
class PlainDecimalTest {
    private static final List<String> ODD_CELLS = List.of(
            "0",
            "-0",
            "0.0",
            "-0.0",
            "007",
            "100",
            "-999",
            "1.0",
            "2.200",
            "1,5",
            ".5",
            "5.",
            "1e3",
            "20240131",
            "NA",
            "5 min",
            "TRUE",
            "true",
            "a",
            "b1");

    @TempDir
    Path folder;

    @Test
    void aDecimalKeepsItsTextAndHasTheValueOfThatText() throws IOException {
        var random = new SplittableRandom(1);
        List<String> cells = Stream.generate(() -> cell(random, random.nextInt(20), random.nextInt(20)))
                .limit(20_000)
                .toList();
        List<TableRow> rows = read(cells);

        assertThat(rows.stream().map(row -> row.cellHash(0)).toList())
                .isEqualTo(cells.stream().map(String::hashCode).toList());
        assertThat(rows.stream().map(row -> row.cell(0)).toList()).isEqualTo(cells);
        assertThat(rows.stream().filter(row -> row.isDecimal(0)))
                .hasSizeGreaterThan(10_000)
                .allMatch(row -> Double.compare(row.decimal(0), DecimalMark.POINT.parseDouble(row.cell(0))) == 0);
    }

    @Test
    void aProfileIsThatOfTheTexts() throws IOException {
        for (int seed = 0; seed < 60; seed++) {
            var random = new SplittableRandom(seed);
            int whole = random.nextInt(seed % 10 == 0 ? 18 : 5);
            int scale = random.nextInt(5);
            List<String> cells = Stream.generate(() -> cell(random, whole, scale))
                    .limit(1 + random.nextInt(300))
                    .toList();
            var quick = new ColumnProfile(seed % 2 == 0, ReaderRevision.SIXTH, bytes -> {});
            var plain = new ColumnProfile(seed % 2 == 0, ReaderRevision.SIXTH, bytes -> {});
            for (TableRow row : read(cells)) {
                quick.add(row, 0);
                plain.add(row.line(), row.cell(0), CellType.UNTYPED);
            }

            assertThat(findings(quick)).as("seed %d", seed).isEqualTo(findings(plain));
            if (!quick.overflowed()) {
                assertThat(quick.spellings().stream().collect(Collectors.toMap(Occurrence::value, Occurrence::count)))
                        .as("seed %d", seed)
                        .isEqualTo(cells.stream()
                                .filter(cell -> !Cells.isMissing(cell))
                                .collect(Collectors.groupingBy(Cells::category, Collectors.counting())));
            }
        }
    }

    @Test
    void aProfileOfTypedCellsIsThatOfTheirTexts() {
        for (int seed = 0; seed < 60; seed++) {
            var random = new SplittableRandom(seed);
            int whole = random.nextInt(seed % 10 == 0 ? 45 : 4);
            int scale = random.nextInt(4);
            var quick = new ColumnProfile(seed % 2 == 0, ReaderRevision.SIXTH, bytes -> {});
            var plain = new ColumnProfile(seed % 2 == 0, ReaderRevision.SIXTH, bytes -> {});
            Map<String, Occurrence> spellings = new HashMap<>();
            for (int line = 1; line <= 300; line++) {
                String cell = cell(random, whole, scale);
                boolean number = cell.matches("-?(0|[1-9]\\d*)(\\.\\d+)?(e3)?") && random.nextInt(4) > 0;
                CellType type = number ? CellType.NUMBER : CellType.STRING;
                quick.add(new TableRow(line, List.of(cell), List.of(type), List.of(cell)), 0);
                plain.add(line, cell, type);
                String category = Cells.category(cell);
                spellings.merge(category, new Occurrence(category, type, line, 1), Occurrence::plus);
            }
            spellings.remove("");

            assertThat(findings(quick)).as("seed %d", seed).isEqualTo(findings(plain));
            if (!quick.overflowed()) {
                assertThat(quick.spellings())
                        .as("seed %d", seed)
                        .containsExactlyInAnyOrderElementsOf(spellings.values());
            }
        }
    }

    private static List<Object> findings(ColumnProfile column) {
        NumberProfile numbers = column.numbers();
        List<Object> found = new ArrayList<>(List.of(
                column.present(),
                column.overflowed(),
                column.traits().looksNumeric(),
                column.traits().looksLikeCodes(),
                column.dates().count(),
                column.durations().count(),
                numbers.plain(),
                numbers.hasUniformUnit(),
                numbers.ambiguous().describe(),
                numbers.evidentMark(),
                numbers.likelyMark()));
        for (DecimalMark mark : DecimalMark.values()) {
            Extremes extremes = numbers.extremes(mark);
            ExactMoments moments = numbers.moments(mark);
            found.addAll(List.of(extremes.count(), extremes.whole(), extremes.repetition()));
            found.add(Arrays.asList(moments.mean(), moments.deviation(), moments.isIntegral()));
        }
        return found;
    }

    /** Mostly a number with up to {@code whole} digits before the point. */
    private static String cell(SplittableRandom random, int whole, int scale) {
        if (random.nextInt(30) == 0) {
            return ODD_CELLS.get(random.nextInt(ODD_CELLS.size()));
        }
        return (random.nextInt(4) == 0 ? "-" : "")
                + digits(random, 1 + random.nextInt(Math.max(1, whole)))
                + (scale == 0 || random.nextInt(10) == 0 ? "" : "." + digits(random, scale));
    }

    private static String digits(SplittableRandom random, int count) {
        return random.ints(count, 0, 10).mapToObj(Integer::toString).collect(Collectors.joining());
    }

    private List<TableRow> read(List<String> cells) throws IOException {
        Path file = Files.writeString(folder.resolve("table.csv"), "x;y\n" + String.join(";y\n", cells) + ";y\n");
        List<TableRow> rows = new ArrayList<>();
        TableFile.open(DataFile.of(file), List.of("x", "y")).forEach(rows::add);
        return rows;
    }
}
