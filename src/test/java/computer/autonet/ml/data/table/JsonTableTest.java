package computer.autonet.ml.data.table;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.ml.data.DataFile;
import computer.autonet.ml.data.column.CellInterpreter;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JsonTableTest {
    @Test
    void heldRowsEqualParsedOnes(@TempDir Path folder) throws IOException {
        List<String> odd = List.of(
                "0",
                "-0",
                "-0.00",
                "0.000",
                "1e5",
                "1E-400",
                "-Infinity",
                "NaN",
                "null",
                "true",
                "\"7\"",
                "\" a\"",
                "\"\"",
                "[1,2]",
                "{\"$seconds\":1.5}",
                "9".repeat(40),
                "0.000000000000001");
        var random = new SplittableRandom(1);
        Supplier<String> cell = () -> random.nextInt(5) == 0
                ? odd.get(random.nextInt(odd.size()))
                : BigDecimal.valueOf(random.nextLong() >> random.nextInt(64), random.nextInt(20))
                        .toPlainString();
        Path file = Files.write(
                folder.resolve("rows.jsonl"),
                IntStream.range(0, 2_000)
                        .mapToObj(row -> "{\"a\":" + cell.get() + ",\"b" + row / 700 + "\":" + cell.get() + "}")
                        .toList());
        TableFile table = TableFile.open(DataFile.of(file), List.of());
        List<TableRow> held = new ArrayList<>();
        table.forEach(held::add);
        List<TableRow> parsed = new ArrayList<>();
        table.keepNesting();
        table.forEach(parsed::add);

        assertThat(held).anyMatch(row -> row.isDecimal(0));
        assertThat(parsed).noneMatch(row -> row.isDecimal(0));
        assertThat(held.stream()
                        .map(row -> List.of(CellInterpreter.typedNumber(row, 0), row.cellHash(0)))
                        .toList())
                .isEqualTo(parsed.stream()
                        .map(row -> List.of(CellInterpreter.typedNumber(row, 0), row.cellHash(0)))
                        .toList());
        assertThat(held).isEqualTo(parsed);
    }

    /** The rows of the larger table are too long to be held between passes. */
    @ParameterizedTest
    @ValueSource(ints = {1, 500_000})
    void everyPassGivesEarlyRowsTheColumnsOfLaterOnes(int length, @TempDir Path folder) throws IOException {
        String text = "x".repeat(length);
        Path file = Files.writeString(
                folder.resolve("rows.jsonl"),
                ("{\"a\":\"" + text + "\"}\n").repeat(70) + "{}\n{\"b\":1.50,\"a\":\" y\\r\\nz\"}\n");
        TableFile table = TableFile.open(DataFile.of(file), List.of());

        for (int pass = 0; pass < 2; pass++) {
            List<TableRow> rows = new ArrayList<>();
            table.forEach(rows::add);

            assertThat(rows).hasSize(71);
            assertThat(rows.get(0).cells()).containsExactly(text, "");
            assertThat(rows.get(0).types()).containsExactly(CellType.STRING, CellType.NULL);
            assertThat(rows.get(70).line()).isEqualTo(72);
            assertThat(rows.get(70).cells()).containsExactly("y\nz", "1.50");
            assertThat(table.skipped()).hasSize(1);
        }
    }
}
