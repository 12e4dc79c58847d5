package computer.autonet.service.output;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.ml.data.dataset.TextInputs;
import computer.autonet.ml.data.table.RecordFile;
import computer.autonet.port.training.ModelFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ResultFileTest {
    @TempDir
    Path folder;

    @Test
    void batch10CsvSpreadsVectorsAndJsonLinesNestThem() throws IOException {
        assertThat(Files.readString(ResultSamples.mixed(folder.resolve("out.txt"))))
                .isEqualTo("""
                        input,line,text,value,sure,e0,e1,entities,extra,error,input_text
                        0,2,"'=süß, ""🙂""
                        ",0.1,true,0.1,-2.0,"[{""label"":""PER"",""score"":0.5,""span"":[0,4]},null,\
                        {""label"":null,""score"":1.0,""span"":[]}]","{""a"":1}",,007
                        1,3,,,,,,,,INPUT_INVALID: no; fix it,
                        2,5,,,false,3.0,4.0,[],,,c
                        """);
        assertThat(Files.readAllLines(ResultSamples.mixed(folder.resolve("OUT.JSONL"))))
                .endsWith(
                        "{\"input\":1,\"line\":3,\"error\":\"INPUT_INVALID: no; fix it\",\"kept\":{\"text\":\"\"}}",
                        "{\"input\":2,\"line\":5,\"text\":\"\",\"value\":null,\"sure\":false,\"embedding\":[3.0,4.0],"
                                + "\"entities\":[],\"extra\":null,\"kept\":{\"text\":\"c\"}}");
    }

    @Test
    void batch10ParquetIsReadBackWithItsNestedValues() {
        List<JsonNode> rows = new ArrayList<>();
        TextInputs.open(
                ModelFiles.InputFile.of(ResultSamples.mixed(folder.resolve("out.parquet"))),
                note -> {},
                file -> RecordFile.forEach(file, (row, line) -> rows.add(row)));

        assertThat(rows).hasSize(3);
        assertThat(rows.get(0).get("text").asText()).startsWith("=süß, \"🙂\"");
        assertThat(rows.get(0).get("entities").toString())
                .isEqualTo(
                        "[{'label':'PER','score':'0.5','span':['0','4']},null,{'label':null,'score':'1.0','span':[]}]"
                                .replace('\'', '"'));
        assertThat(rows.get(1).get("error").asText()).isEqualTo("INPUT_INVALID: no; fix it");
        assertThat(rows.get(2).get("embedding").toString()).contains("3.0", "4.0");
    }

    @Test
    void batch10AnArrayHasItsShapeAndNanForAFailedRow() throws IOException {
        byte[] bytes = Files.readAllBytes(ResultSamples.mixed(folder.resolve("out.npy")));

        assertThat(new String(bytes, 0, 128, ISO_8859_1))
                .startsWith("\u0093NUMPY")
                .contains("'descr': '<f4'", "'shape': (3, 2)")
                .endsWith(" \n");
        float[] numbers = new float[(bytes.length - 128) / Float.BYTES];
        ByteBuffer.wrap(bytes)
                .position(128)
                .order(ByteOrder.LITTLE_ENDIAN)
                .asFloatBuffer()
                .get(numbers);
        assertThat(numbers).containsExactly(0.1f, -2, Float.NaN, Float.NaN, 3, 4);
    }

    @Test
    void aKeptColumnIsRenamedOnlyWhereItsNameIsTaken() {
        var schema = new ResultSchema(
                ResultSchema.Origin.LINE,
                List.of(ResultColumn.vector("embedding").withWidth(1)),
                false,
                false,
                List.of("embedding", "e0", "error"));

        assertThat(schema.header()).containsExactly("input", "line", "e0", "embedding", "input_e0", "error");
        assertThat(schema.columns())
                .map(ResultColumn::name)
                .containsExactly("input", "line", "embedding", "input_embedding", "e0", "error");
    }

    @ParameterizedTest
    @ValueSource(strings = {"v.jsonl.gz", "v.json", "V.XLSX", "v.npz", "v.tsv"})
    void batch10AMisleadingNameIsRefused(String name) {
        assertThatThrownBy(() -> ResultFormat.check(Path.of(name), ResultSamples.COLUMNS, false))
                .hasMessageContainingAll("OPTIONS_INVALID", name, "--out");
    }

    @ParameterizedTest
    @CsvSource({"v.csv,CSV", "v.txt,CSV", "gz,CSV", "v.parquet,PARQUET", "v.NPY,NPY", "v.ndjson,JSON_LINES"})
    void batch10TheNameDecidesTheFormat(String name, ResultFormat format) {
        assertThat(ResultFormat.check(Path.of(name), ResultSamples.COLUMNS, false))
                .isEqualTo(format);
    }

    @Test
    void batch10AFormatThatCannotHoldTheResultIsRefused() {
        Path array = Path.of("v.npy");

        assertThatThrownBy(() -> ResultFormat.check(array, List.of(ResultColumn.text("text")), false))
                .hasMessageContaining("--probabilities");
        assertThatThrownBy(() -> ResultFormat.check(array, ResultSamples.COLUMNS, true))
                .hasMessageContaining("--keep");
        assertThatThrownBy(() -> ResultFormat.requireWarnings(array)).hasMessageContaining("warnings");
        assertThatThrownBy(() -> ResultFormat.checkJsonLines(Path.of("v.csv"), "the outputs"))
                .hasMessageContaining(".jsonl");
    }
}
