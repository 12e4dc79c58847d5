package computer.autonet.ml.model.llama;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.ml.inference.ModelLoader;
import computer.autonet.ml.language.LanguageModels;
import computer.autonet.ml.tensor.kernel.ParallelLoop;
import computer.autonet.port.language.GeneratedToken;
import computer.autonet.port.language.TextGenerator;
import computer.autonet.port.training.BlobOrigin;
import computer.autonet.port.training.BlobRef;
import computer.autonet.port.training.LazyBlobs;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.PackedForm;
import computer.autonet.port.training.Quantization;
import computer.autonet.port.training.SavedModel;
import computer.autonet.testkit.LanguageReference;
import computer.autonet.testkit.TinyLlama;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** LLAMA-13 */
class PackedFormTest {
    private static final String FIRST = "001.packed";

    @TempDir
    Path folder;

    private SavedModel tuned(Quantization quantization) throws IOException {
        Path base = TinyLlama.write(folder.resolve("base"));
        Path tuned = LanguageReference.randomAdapter(base, List.of(), 0.5, folder.resolve("tuned"));
        return quantization.apply(LanguageModels.load(tuned.toString(), note -> {}));
    }

    private static SavedModel packed(SavedModel model) {
        return LanguageModels.packed(model, 2, BlobOrigin.UNKNOWN);
    }

    private static List<GeneratedToken> scores(SavedModel model) {
        try (TextGenerator generator = ModelLoader.cpu(1).generator(model, BlobOrigin.UNKNOWN)) {
            return generator.score(generator.encode("To be, or not"), 2, () -> false);
        }
    }

    private static SavedModel with(SavedModel model, ModelManifest manifest, Map<String, byte[]> blobs) {
        return new SavedModel(manifest, blobs, model.preprocessing(), model.parameters());
    }

    private static SavedModel withBlob(SavedModel model, byte[] blob) {
        ModelManifest manifest = model.manifest();
        return with(
                model,
                manifest.withFiles(Map.of(FIRST, BlobRef.of(blob)), manifest.preprocessing()),
                Map.of(FIRST, blob));
    }

    @ParameterizedTest
    @EnumSource(names = {"INT8", "INT4"})
    void aPackedModelAnswersAsTheQuantizedOneAndCannotBeTrained(Quantization quantization) throws IOException {
        SavedModel model = tuned(quantization);
        SavedModel packed = packed(model);

        assertThat(scores(packed)).isEqualTo(scores(model));
        assertThat(packed.manifestFor(blob -> blob)).isEqualTo(packed.manifest());
        assertThat(packed(packed)).isSameAs(packed);
        assertThat(PackedForm.heldBytes(packed.manifest()))
                .isEqualTo(DecoderMemory.quantizedBytes(DecoderShape.of(model.manifest()), quantization));
        assertThatThrownBy(() -> Quantization.NONE.apply(packed).open(1)).hasMessageContaining("packed");
    }

    /** The embeddings end in the second blob. */
    @Test
    void tensorsArriveUnchangedAcrossTheBordersOfBlobs() {
        var shape = new DecoderShape(1, 256, 1, 1, 2, 2, 130_000, 8, 1e-5f, true, false);
        List<PackedTensor> tensors = PackedTensor.of(shape, Quantization.INT4);
        var random = new Random(1);
        List<ByteBuffer> sections = new ArrayList<>();
        for (PackedTensor tensor : tensors) {
            byte[] bytes = new byte[tensor.bytes()];
            if (tensor.isMatrix()) {
                random.nextBytes(bytes);
            }
            sections.add(ByteBuffer.allocateDirect(bytes.length).put(bytes).flip());
        }
        DecoderBlobs blobs = PackedBlobs.of(DecoderWeights.quantized(tensors, sections), Optional.empty());
        var key = new DecoderWeights.Key(shape, blobs.references(), Quantization.INT4);

        PackedBlobs.requireSizes(tensors, blobs.references());
        assertThat(blobs.references()).containsOnlyKeys(FIRST, "002.packed");
        assertThat(WeightCache.NONE
                        .weights(key, blobs.contents(), new ParallelLoop(1))
                        .sections())
                .isEqualTo(sections);
    }

    @Test
    void aManifestThatDoesNotFitItsBlobsIsRefusedBeforeAnyIsRead() throws IOException {
        SavedModel model = tuned(Quantization.INT4);
        ModelManifest manifest = packed(model).manifest();
        Map<String, byte[]> unread = LazyBlobs.of(Map.of(FIRST, () -> {
            throw new AssertionError("a blob was read");
        }));

        for (ModelManifest wrong : List.of(
                Quantization.INT8.apply(manifest),
                Quantization.NONE.apply(manifest),
                manifest.withoutSetting("packed"),
                manifest.withSetting("packed", "2"),
                manifest.withFiles(Map.of(FIRST, BlobRef.of(new byte[64])), manifest.preprocessing()),
                PackedForm.mark(model.manifest()))) {
            assertThatThrownBy(() -> scores(with(model, wrong, unread))).hasMessageContaining("RECIPE_INVALID");
        }
    }

    @Test
    void aVectorThatIsNotFiniteIsRefused() throws IOException {
        SavedModel packed = packed(tuned(Quantization.INT4));
        byte[] blob = Objects.requireNonNull(packed.frozen().get(FIRST)).clone();
        ByteBuffer.wrap(blob).order(ByteOrder.LITTLE_ENDIAN).putFloat(0, Float.NaN);

        assertThatThrownBy(() -> scores(withBlob(packed, blob))).hasMessageContaining("is malformed");
    }
}
