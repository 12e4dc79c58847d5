package computer.autonet.ml.model.bert;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import computer.autonet.ml.model.FrozenBlobs;
import computer.autonet.ml.model.FrozenWeights;
import computer.autonet.ml.model.TextBackbone;
import computer.autonet.ml.tensor.Backend;
import computer.autonet.port.file.ModelCache;
import computer.autonet.port.training.BlobOrigin;
import computer.autonet.port.training.LazyBlobs;
import computer.autonet.port.training.Quantization;
import computer.autonet.testkit.TinyCheckpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** LLAMA-11 */
class EncoderCacheTest {
    private static final List<int[]> TEXTS = Stream.of(3, 16, 1)
            .map(length -> new SplittableRandom(length).ints(length, 0, 256).toArray())
            .toList();

    @TempDir
    Path folder;

    private Path model;
    private EncoderCache cache;

    @BeforeEach
    void writeModel() throws IOException {
        assumeTrue(folder.toFile().getUsableSpace() > 5L << 30, "the cache needs 5 GiB of free disk");
        model = ByteLevelBert.write(folder.resolve("model"), 1);
        cache = cache(BlobOrigin.LOCAL);
    }

    private EncoderCache cache(BlobOrigin origin) {
        return new EncoderCache(new ModelCache(folder.resolve("cache"), 1 << 30), origin, 0);
    }

    private FrozenBlobs inMemory() {
        return new PretrainedEncoder(model).checkpoint().weights().get();
    }

    private FrozenBlobs lazy() {
        return new PretrainedEncoder(model).checkpoint(cache).weights().get();
    }

    /** The references, without any blob that could be read. */
    private FrozenBlobs absent() {
        return new FrozenBlobs(inMemory().references(), LazyBlobs.of(Map.of()));
    }

    private PooledEncoder open(EncoderCache from, FrozenBlobs blobs, Quantization quantization) {
        var frozen = new FrozenWeights(blobs);
        TextBackbone shape = Backbones.describe(model);
        var encoder = new PooledEncoder(shape, frozen, 0, Pooling.MEAN);
        from.load(encoder.layers(), frozen, quantization, 2);
        return encoder;
    }

    private float[][] vectors(EncoderCache from, FrozenBlobs blobs, Quantization quantization) {
        return SentenceEncoder.of(open(from, blobs, quantization), Backend.cpu(1), 1)
                .embed(TEXTS, () -> {})
                .toArray(float[][]::new);
    }

    @ParameterizedTest
    @CsvSource({"NONE, false", "INT8, false", "NONE, true", "INT8, true"})
    void aSecondStartReadsNoBlobAndADamagedFileIsRebuilt(Quantization quantization, boolean modern) throws IOException {
        if (modern) {
            model = TinyCheckpoint.MODERN_BERT.write(folder.resolve("modern"));
        }
        FrozenBlobs blobs = inMemory();
        float[][] expected = vectors(cache, blobs, quantization);
        var streamed = new FrozenBlobs(blobs.references(), LazyBlobs.of(blobs.sources()));
        assertThat(vectors(cache, streamed, quantization)).isEqualTo(expected);
        Path file;
        try (Stream<Path> files = Files.list(folder.resolve("cache"))) {
            file = files.findFirst().orElseThrow();
        }
        byte[] sound = Files.readAllBytes(file);
        byte[] flipped = sound.clone();
        flipped[flipped.length / 4] ^= 1;

        for (byte[] damaged : List.of(flipped, Arrays.copyOf(sound, sound.length - 64), new byte[sound.length])) {
            Files.delete(file);
            Files.write(file, damaged);
            assertThat(vectors(cache, streamed, quantization)).isEqualTo(expected);
            assertThat(file).hasBinaryContent(sound);
        }
        assertThat(vectors(cache, absent(), quantization)).isEqualTo(expected);
        assertThat(vectors(EncoderCache.ofUser(BlobOrigin.UNKNOWN), streamed, quantization))
                .isEqualTo(expected);
    }

    @Test
    void anInt8EncoderHoldsNoFloatsOfARoundedMatrixAndItsOtherTensorsAreMapped() {
        EncoderWeights weights =
                ((BertEncoder) open(cache, lazy(), Quantization.INT8).layers()).weights();
        for (var tensor : weights.shape().tensors().entrySet()) {
            String name = tensor.getKey();
            if (EncoderWeights.isRounded(tensor)) {
                assertThat(weights.matrices())
                        .hasEntrySatisfying(
                                name,
                                matrix -> assertThat(matrix.packed().isDirect()).isTrue());
                assertThatThrownBy(() -> weights.frozen().get(name)).hasMessage(name);
            } else {
                assertThat(weights.frozen().stored(name).bytes().isReadOnly()).isTrue();
            }
        }
    }

    @Test
    void anEntryServesOnlyItsOwnWeightsQuantizationAndOrigin() throws IOException {
        FrozenBlobs first = lazy();
        assertThat(first.references()).isEqualTo(inMemory().references());
        float[][] before = vectors(cache, first, Quantization.NONE);
        assertThatThrownBy(() -> open(cache, absent(), Quantization.INT8)).hasMessageContaining("lack tensor");
        assertThatThrownBy(() -> open(cache(BlobOrigin.NETWORK), absent(), Quantization.NONE))
                .hasMessageContaining("lack tensor");

        Path other = ByteLevelBert.write(folder.resolve("other"), 2);
        Files.write(model.resolve("model.safetensors"), Files.readAllBytes(other.resolve("model.safetensors")));
        assertThat(vectors(cache, lazy(), Quantization.NONE))
                .isNotEqualTo(before)
                .isEqualTo(vectors(cache, inMemory(), Quantization.NONE));
        assertThatThrownBy(() -> open(cache, first, Quantization.INT8)).hasMessageContaining("changed");
    }
}
