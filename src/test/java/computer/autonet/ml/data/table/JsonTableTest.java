package computer.autonet.ml.data.table;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.ml.data.DataFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JsonTableTest {
    /** The rows of the larger table are too long to be held between passes. */
    @ParameterizedTest
    @ValueSource(ints = {1, 500_000})
    void everyPassGivesEarlyRowsTheColumnsOfLaterOnes(int length, @TempDir Path folder) throws IOException {
        String text = "x".repeat(length);
        Path file = Files.writeString(
                folder.resolve("rows.jsonl"),
                ("{\"a\":\"" + text + "\"}\n").repeat(10) + "{}\n{\"b\":1.50,\"a\":\" y\\r\\nz\"}\n");
        TableFile table = TableFile.open(DataFile.of(file), List.of());

        for (int pass = 0; pass < 2; pass++) {
            List<TableRow> rows = new ArrayList<>();
            table.forEach(rows::add);

            assertThat(rows).hasSize(11);
            assertThat(rows.get(0).cells()).containsExactly(text, "");
            assertThat(rows.get(0).types()).containsExactly(CellType.STRING, CellType.NULL);
            assertThat(rows.get(10).line()).isEqualTo(12);
            assertThat(rows.get(10).cells()).containsExactly("y\nz", "1.50");
            assertThat(table.skipped()).hasSize(1);
        }
    }
}
