package computer.autonet.ml.data.dataset;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.ml.data.dataset.split.SplitOptions;
import computer.autonet.ml.hub.PretrainedDecoder;
import computer.autonet.testkit.TinyLlama;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The recordings hold what the importer of release aea9c0ea made of data that is now read differently, or refused. */
class LegacyImportTest {
    private static final Path RECORDED = Path.of("src/test/resources/compat/aea9c0ea/imports");

    @TempDir
    Path temp;

    private static ReadOptions options(String label, String ignored) {
        ReadOptions options = label.isEmpty() ? ReadOptions.DEFAULTS : ReadOptions.labelled(label);
        return ignored.isEmpty() ? options : options.ignoring(ignored);
    }

    /** The preprocessing, followed by the hashes of the validation set and the shards. */
    private static List<String> recording(String name) throws IOException {
        return Files.readAllLines(RECORDED.resolve(name + ".expected"));
    }

    private List<String> reimport(String name, ReadOptions options, SplitOptions splitting) throws IOException {
        String model = TinyLlama.write(temp.resolve("model")).toString();
        Path path = RECORDED.resolve(name);
        try (var current = new DataImporter(options, splitting, line -> {})) {
            DataImporter importer = current.legacy(recording(name).get(0).getBytes(StandardCharsets.UTF_8));
            DataAnalysis analysis = importer.isCorpus(path)
                    ? importer.analyzeCorpus(path, () -> PretrainedDecoder.fetch(model, line -> {}))
                    : importer.analyze(path, () -> temp);
            ImportedData data = importer.split(analysis, Optional.empty(), 1, 3);
            return Stream.concat(
                            Stream.of(new String(analysis.files().get(Preprocessing.FILE), StandardCharsets.UTF_8)),
                            Stream.concat(Stream.of(data.validation()), data.shards().stream())
                                    .map(set -> set.id().hash().toHex()))
                    .toList();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "customers.csv,region,weight",
        "prices.jsonl,price,''",
        "scans,'',''",
        "pairs.csv,'',''",
        "alpaca.jsonl,'',''"
    })
    void theReleasedExamplesAreRebuiltBitForBit(String name, String label, String ignored) throws IOException {
        assertThat(reimport(name, options(label, ignored), SplitOptions.RANDOM)).isEqualTo(recording(name));
    }

    @Test
    void aSplitThatTheReleaseLackedIsRefused() {
        ReadOptions same = options("region", "weight");
        var grouped = new SplitOptions(Optional.empty(), Optional.of("plan"), Optional.empty());
        assertThatThrownBy(() -> reimport("customers.csv", same, grouped)).hasMessageContaining("other options");
    }
}
