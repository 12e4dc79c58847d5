package computer.autonet.service.output;

import computer.autonet.support.JsonMappers;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Result files with every type of column, nulls at every level, and a failed row. */
final class ResultSamples {
    static final List<ResultColumn> COLUMNS = List.of(
            ResultColumn.text("text"),
            ResultColumn.float64("value"),
            ResultColumn.bool("sure"),
            ResultColumn.vector("embedding").withWidth(2),
            ResultColumn.list(
                    "entities",
                    ResultColumn.struct(
                            "entity",
                            ResultColumn.text("label"),
                            ResultColumn.float32("score"),
                            ResultColumn.list("span", ResultColumn.integer("offset")))),
            ResultColumn.json("extra"));

    private ResultSamples() {}

    private static List<@Nullable Object> cells(@Nullable Object... cells) {
        return new ArrayList<>(Arrays.asList(cells));
    }

    static Path mixed(Path out) {
        List<ResultRow> rows = List.of(
                new ResultRow(
                        0,
                        "2",
                        cells(
                                "=süß, \"🙂\"\n",
                                0.1,
                                true,
                                new float[] {0.1f, -2},
                                cells(cells("PER", 0.5f, cells(0, 4)), null, cells(null, 1f, cells())),
                                JsonMappers.JSON.createObjectNode().put("a", 1)),
                        "",
                        "",
                        Map.of("text", "007")),
                new ResultRow(1, "3", cells(), "INPUT_INVALID: no; fix it", "", Map.of("text", "")),
                new ResultRow(
                        2,
                        "5",
                        cells("", null, false, new float[] {3, 4}, cells(), null),
                        "",
                        "",
                        Map.of("text", "c")));
        ResultFile.write(Path.of("no input"), out, file -> {
            file.begin(new ResultSchema(ResultSchema.Origin.LINE, COLUMNS, true, false, List.of("text")));
            rows.forEach(file::add);
        });
        return out;
    }

    /** Each number of row i is i. */
    static Path vectors(Path out, int rows, int width) {
        ResultFile.write(Path.of("no input"), out, file -> {
            file.begin(new ResultSchema(
                    ResultSchema.Origin.IMAGE,
                    List.of(ResultColumn.vector("embedding").withWidth(width)),
                    false,
                    false,
                    List.of()));
            LongStream.range(0, rows).forEach(row -> {
                float[] vector = new float[width];
                Arrays.fill(vector, (float) row);
                file.add(new ResultRow(row, row + ".png", cells((Object) vector), "", "", Map.of()));
            });
        });
        return out;
    }
}
