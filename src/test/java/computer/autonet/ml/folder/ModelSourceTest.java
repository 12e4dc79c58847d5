package computer.autonet.ml.folder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.port.training.SavedModel;
import computer.autonet.testkit.LocalModels;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ModelSourceTest {
    private final Map<String, byte[]> files = new TreeMap<>();
    private Path folder;
    private SavedModel model;

    @BeforeAll
    void save(@TempDir Path temporary) throws IOException {
        folder = temporary;
        Path data = Files.writeString(folder.resolve("data.csv"), "text,y\n" + "good,a\nbad,b\n".repeat(20));
        Path encoder = LocalModels.tinyEncoder(folder.resolve("encoder"));
        model = LocalModels.train(data, LocalModels.TEXT, Optional.of(encoder));
        files.putAll(ModelFolder.files(model, LocalModels.CARD));
    }

    private Map<String, byte[]> renamed(UnaryOperator<String> names) {
        Map<String, byte[]> entries = new TreeMap<>();
        files.forEach((name, content) -> entries.put(names.apply(name), content));
        return entries;
    }

    /** Names are in the code page that Windows uses. */
    private Path zip(Map<String, byte[]> entries) throws IOException {
        Path zip = folder.resolve("model.zip");
        try (var out = new ZipOutputStream(Files.newOutputStream(zip), Charset.forName("IBM850"))) {
            for (var entry : entries.entrySet()) {
                out.putNextEntry(new ZipEntry(entry.getKey()));
                out.write(entry.getValue());
            }
        }
        return zip;
    }

    @Test
    void data12AZipIsReadAsFileManagersSaveIt() throws IOException {
        Map<String, byte[]> finder = renamed(name -> "model/" + name);
        finder.putAll(renamed(name -> "__MACOSX/model/._" + name));
        for (Map<String, byte[]> entries : List.of(
                files, finder, renamed(name -> "./" + name), renamed(name -> "Größe\\" + name.replace('/', '\\')))) {
            SavedModel read = ModelFolder.read(zip(entries));

            assertThat(read.id()).isEqualTo(model.id());
            assertThat(read.withPlainManifest().manifest()).isEqualTo(model.manifest());
        }
    }

    @Test
    void aMissingFileAndSeveralModelsAreNamed() throws IOException {
        Path lacking = zip(renamed(name -> name.replace("model.safetensors", "../model.safetensors")));
        assertThatThrownBy(() -> ModelFolder.read(lacking)).hasMessageContaining("model.safetensors in " + lacking);

        Map<String, byte[]> two = renamed(name -> "a/" + name);
        two.putAll(renamed(name -> "b/" + name));
        assertThatThrownBy(() -> ModelFolder.read(zip(two))).hasMessageContaining("several models");
    }

    @Test
    void anEntryThatIsLongerThanItsArchiveDeclaresIsRefused() throws IOException {
        Path zip = zip(Map.of("config.json", new byte[1 << 20]));
        ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(zip)).order(ByteOrder.LITTLE_ENDIAN);
        int directory = bytes.getInt(bytes.limit() - 6);
        Files.write(zip, bytes.putInt(directory + 24, 10).array());

        assertThatThrownBy(() -> ModelFolder.read(zip)).hasMessageContaining("truncated or damaged");
    }
}
