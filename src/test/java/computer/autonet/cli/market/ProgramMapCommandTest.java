package computer.autonet.cli.market;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.adapter.blob.Zstandard;
import computer.autonet.adapter.keystore.Pkcs12KeyFiles;
import computer.autonet.cli.train.TrainRuns;
import computer.autonet.ml.data.NamedImages;
import computer.autonet.ml.selection.InitialModel;
import computer.autonet.ml.training.DispatchingTrainer;
import computer.autonet.terminal.CliContext;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** {@code program map --local}, which reads and writes as a purchase does. */
@Tag("faults")
class ProgramMapCommandTest {
    @TempDir
    Path folder;

    private List<String> map(String body, byte[] rows, String... flags) throws IOException {
        Path source = Files.writeString(folder.resolve("f.lua"), "\uFEFFfunction map(row)\r\n" + body + " end");
        Path out = folder.resolve("out.jsonl");
        var command = new ProgramMapCommand(CliContext.of(
                new Pkcs12KeyFiles(),
                () -> DispatchingTrainer.withThreads(1),
                new NamedImages(),
                InitialModel::design,
                (endpoint, model, key, patience) -> (instruction, material) -> "",
                new Zstandard()));
        new CommandLine(command)
                .setOut(new PrintWriter(new StringWriter()))
                .parseArgs(TrainRuns.words(
                        source,
                        "--local",
                        "--input",
                        Files.write(folder.resolve("rows"), rows),
                        "--out",
                        out,
                        List.of(flags)));
        command.call();
        return Files.readString(out).replace('"', '\'').lines().toList();
    }

    private static byte[] bytes(String text) {
        return text.replace('\'', '"').getBytes(UTF_8);
    }

    @Test
    void tablesAndJsonGiveTheSameOutputHoweverTheyAreSaved() throws IOException {
        for (byte[] rows : List.of(
                bytes("name,n\nÅsa,1\nBo,2\n"),
                "name;n\r\nÅsa;1\r\nBo;2".getBytes(StandardCharsets.UTF_16),
                bytes("\uFEFF\r\n{'name':'Åsa','n':1}\r\n{'name':'Bo','n':2}\r\n\r\n"),
                bytes("[\n{'name':'Åsa','n':1},\n{'name':'Bo',\n'n':2}]"))) {
            assertThat(map("return row.name .. row.n", rows))
                    .containsExactly("{'line':2,'output':'Åsa1'}", "{'line':3,'output':'Bo2'}");
        }
    }

    @Test
    void aBadRowEndsTheJobOrGetsItsOwnError() throws IOException {
        String rows = "{'a':[9007199254740993]}\n{}\n";
        assertThatThrownBy(() -> map("return row.a[1]", bytes(rows)))
                .hasMessageStartingWith("PROGRAM_FAILED: line 2 of the input: function:2:");
        assertThatThrownBy(() -> map("", bytes(rows + "{'a"))).hasMessageStartingWith("INPUT_INVALID: line 3");
        assertThatThrownBy(() -> map("", bytes(rows), "--gas=5")).hasMessageStartingWith("FLAG_INVALID");
        assertThatThrownBy(() -> map("", bytes("// exported\n" + rows)))
                .hasMessageStartingWith("INPUT_INVALID: line 1");
        assertThat(folder.resolve("out.jsonl")).doesNotExist();

        assertThat(map("return row.a[1]", bytes(rows + "{'a\n{'a':[]}"), "--keep-going"))
                .map(line -> line.replaceFirst(": .*", ""))
                .containsExactly(
                        "{'line':1,'output':9007199254740993}",
                        "{'line':2,'error':'PROGRAM_FAILED",
                        "{'line':3,'error':'INPUT_INVALID",
                        "{'line':4,'output':null}");
    }
}
