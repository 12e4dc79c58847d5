package computer.autonet.ml.hub;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.ml.model.llama.LlamaConfig;
import computer.autonet.port.file.ModelCache;
import computer.autonet.port.training.Quantization;
import computer.autonet.testkit.TinyLlama;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** LLAMA-11 */
class DiskRoomTest {
    private final List<String> notes = new ArrayList<>();

    @TempDir
    Path temp;

    private void check(Quantization planned, long freeBytes) throws IOException {
        check(planned, freeBytes, 1 << 30);
    }

    /** With a cache that is too small for anything. */
    private void check(Quantization planned, long freeBytes, long heapBytes) throws IOException {
        Path config = TinyLlama.write(temp.resolve("published")).resolve(ModelHub.CONFIG);
        var model = new PretrainedDecoder(
                Files.createDirectories(temp.resolve("download")),
                "org/tiny",
                LlamaConfig.read(config).shape());
        var hub = new ModelHub(Map.of("HF_HOME", temp.toString(), "HF_HUB_OFFLINE", "1"), notes::add);
        new DiskRoom(hub, new ModelCache(temp.resolve("cache"), 1), folder -> freeBytes, heapBytes)
                .check(model, planned);
    }

    @Test
    void aDownloadThatCannotFitIsRefusedUnlessEnoughOfItHasArrived() throws IOException {
        assertThatThrownBy(() -> check(Quantization.NONE, 20_000))
                .hasMessageContainingAll("FILE_NOT_WRITTEN", "the download of org/tiny needs", "HF_HOME");

        Path partial = Files.createDirectories(temp.resolve("download/.autonet/partial"));
        Files.write(partial.resolve(ModelHub.WEIGHTS), new byte[30_000]);
        check(Quantization.NONE, 20_000);
        assertThat(notes).isEmpty();
    }

    @Test
    void aCacheWithoutRoomIsAnnouncedOnlyBeforeTheDownload() throws IOException {
        check(Quantization.INT4, 1 << 20);
        Files.copy(
                temp.resolve("published").resolve(ModelHub.WEIGHTS),
                temp.resolve("download").resolve(ModelHub.WEIGHTS));
        check(Quantization.INT4, 0);

        assertThat(notes).singleElement().asString().contains("every start will pack them again");
    }

    @Test
    void weightsThatFitNeitherTheCacheNorTheHeapAreAnnouncedAsUnusable() throws IOException {
        check(Quantization.INT4, 1 << 20, 1_000);

        assertThat(notes).singleElement().asString().contains("the model will not start");
    }
}
