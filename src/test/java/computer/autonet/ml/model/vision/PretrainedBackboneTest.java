package computer.autonet.ml.model.vision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.base.CodedException;
import computer.autonet.ml.data.image.PixelGrid;
import computer.autonet.ml.data.image.Resampling;
import computer.autonet.ml.hub.ModelHub;
import computer.autonet.ml.hub.PretrainedBackbone;
import computer.autonet.ml.model.SampleModel;
import computer.autonet.port.training.ModelFamily;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PretrainedBackboneTest {
    @TempDir
    Path cache;

    private Path folder;

    /** Stands in for the default model, in the cache of Python's hub client. */
    @BeforeEach
    void cacheATinyModel() throws IOException {
        Path repository = cache.resolve("hub/models--" + PretrainedBackbone.DEFAULT.replace("/", "--"));
        folder = TinyBackbone.write(repository.resolve("snapshots/abc"));
        Files.writeString(Files.createDirectory(repository.resolve("refs")).resolve("main"), "abc");
    }

    private PretrainedBackbone open(boolean named) {
        return new PretrainedBackbone(
                named ? Optional.of(folder.toString()) : Optional.empty(),
                new ModelHub(Map.of("HF_HOME", cache.toString(), "HF_HUB_OFFLINE", "1"), line -> {}));
    }

    /** VISION-03 */
    @ParameterizedTest
    @CsvSource({
        "true, , 5, 16, 19",
        "false, , 5, 8, 9",
        "false, , 10, 12, 14",
        "false, , 999, 16, 19",
        "true, 30, 5, 32, 38"
    })
    void onlyTheDefaultModelAdaptsToSmallImages(boolean named, Integer requested, int longest, int side, int scaled) {
        List<String> notes = new ArrayList<>();
        PixelGrid grid =
                open(named).grid(Optional.ofNullable(requested), limit -> Math.min(limit, longest), notes::add);

        assertThat(grid).isEqualTo(new PixelGrid(3, side, side));
        assertThat(open(named).resampling(grid)).isEqualTo(new Resampling(true, scaled, false));
        assertThat(notes).hasSize(requested == null ? 0 : 1);
    }

    /** VISION-02 */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            dinov2        | swin            | model_type 'swin' in config.json is not supported
            model_type    | architecture    | architecture 'dinov2'
            model_type    | other           | has no model_type
            false         | true            | use_swiglu_ffn 'true'
            heads": 2     | heads": 3       | do not divide
            size": 4      | size": 0        | patch_size '0'
            layers": 2    | layers": 3      | no tensor 'encoder.layer.2.
            layers": 2    | layers": 1      | config.json has no such layer
            size": 20     | size": 24       | position_embeddings' has shape
            "width": 16   | "width": 12     | crop_size
            edge": 19     | edge": 15       | crop_size
            resample": 3  | resample": 1    | resample '1'
            0.25          | 0               | image_std.2 '0'
            BitImage      | DeiTImage       | image_processor_type
            """)
    void aModelThatWouldGiveOtherFeaturesIsRefused(String text, String replacement, String message) throws IOException {
        for (Path file : List.of(folder.resolve("config.json"), folder.resolve(ImageProcessor.FILE))) {
            Files.writeString(file, Files.readString(file).replace(text, replacement));
        }

        assertThatThrownBy(() -> new VisionFamily()
                        .design(new ModelFamily.Request(
                                Map.of(),
                                SampleModel.FROZEN_VIT.examples(1),
                                1,
                                Optional.of(open(true).fetch()),
                                0)))
                .isInstanceOf(CodedException.class)
                .hasMessageContaining(message);
    }

    /** VISION-04 */
    @Test
    void aModelTooLargeForTheHeapIsRefusedBeforeItsWeightsAreFetched() throws IOException {
        Files.delete(folder.resolve("model.safetensors"));
        Path config = folder.resolve("config.json");
        Files.writeString(
                config, Files.readString(config).replace("16", "2048").replace("layers\": 2", "layers\": 48"));

        assertThatThrownBy(() -> open(true).grid(Optional.empty(), limit -> limit, line -> {}))
                .hasMessageContaining("AUTONET_HEAP");
    }
}
