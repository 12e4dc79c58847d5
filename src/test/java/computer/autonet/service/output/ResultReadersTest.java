package computer.autonet.service.output;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.ml.folder.ModelFolder;
import computer.autonet.testkit.LocalModels;
import computer.autonet.testkit.PythonPeer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("models")
class ResultReadersTest {
    @Test
    void batch10PandasNumPyAndDuckDbReadEveryFormat(@TempDir Path folder) throws Exception {
        PythonPeer.interpreter();
        Path encoder = LocalModels.tinyEncoder(folder.resolve("encoder"));
        Path texts = Files.writeString(folder.resolve("texts.txt"), "good\nbad\ngood bad\n");
        Path trees = folder.resolve("trees");
        ModelFolder.write(trees, LocalModels.trees(LocalModels.PENGUINS, "bill_length_mm"), LocalModels.CARD);
        // The two penguins without measurements would get a warning, which a .npy file cannot hold.
        List<String> measured = Files.readAllLines(LocalModels.PENGUINS).stream()
                .filter(line -> !line.contains(",NA,NA,"))
                .toList();
        Path penguins = Files.write(folder.resolve("penguins.csv"), measured);
        for (String ending : List.of("csv", "jsonl", "parquet", "npy")) {
            ResultSamples.mixed(folder.resolve("mixed." + ending));
            LocalModels.predict(encoder, texts, "--out", folder.resolve("vectors." + ending));
            LocalModels.predict(trees, penguins, "--out", folder.resolve("values." + ending));
        }
        ResultSamples.vectors(folder.resolve("large.parquet"), 12_000, 384);
        ResultSamples.vectors(folder.resolve("large.npy"), 12_000, 384);

        assertThat(PythonPeer.run(Path.of("src/test/python/read_results.py"), folder.toString()))
                .contains("(12000, 384) 3 row groups", "(3, 16) (342, 4)");
    }
}
