package computer.autonet.ml.model.llama;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import computer.autonet.base.Hash;
import computer.autonet.ml.inference.BaseFunctions;
import computer.autonet.ml.tensor.FrozenBlocks;
import computer.autonet.ml.tensor.FrozenMatrix;
import computer.autonet.ml.tensor.kernel.ParallelLoop;
import computer.autonet.ml.tensor.quantized.WeightFormat;
import computer.autonet.ml.weights.StoredTensor;
import computer.autonet.port.file.DerivedFile;
import computer.autonet.port.file.ModelCache;
import computer.autonet.port.training.BlobOrigin;
import computer.autonet.port.training.BlobRef;
import computer.autonet.port.training.BlobSource;
import computer.autonet.port.training.Quantization;
import computer.autonet.testkit.TinyLlama;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** LLAMA-11 */
class WeightCacheTest {
    private static final ParallelLoop LOOP = new ParallelLoop(2);

    @TempDir
    Path folder;

    private WeightCache cache() {
        assumeTrue(folder.toFile().getUsableSpace() > 5L << 30, "the cache needs 5 GiB of free disk");
        return new WeightCache(new ModelCache(folder.resolve("cache"), 1 << 30), BlobOrigin.LOCAL, 0);
    }

    private List<Path> cached() throws IOException {
        try (Stream<Path> files = Files.list(folder.resolve("cache"))) {
            return files.toList();
        }
    }

    private static float[][] values(DecoderShape shape, DecoderWeights weights) {
        return shape.tensors().shapes().entrySet().stream()
                .map(tensor -> tensor.getValue().length == 1
                        ? weights.vector(tensor.getKey())
                        : values(weights.matrix(tensor.getKey())))
                .toArray(float[][]::new);
    }

    private static float[] values(FrozenMatrix matrix) {
        return matrix.select(IntStream.range(0, matrix.rows()).toArray()).values();
    }

    @ParameterizedTest
    @CsvSource({"NONE, LLAMA", "INT8, LLAMA", "NONE, GPT2", "INT8, GPT2", "INT4, LLAMA", "INT4, GPT2"})
    void aSecondStartReadsNoBlobAndADamagedFileIsRebuilt(Quantization quantization, Architecture architecture)
            throws IOException {
        var shape = new DecoderShape(1, 36, 2, 2, 18, 70, 1_000, 7, 1e-5f, true, true, architecture, 0);
        DecoderBlobs blobs = DecoderBlobs.encode(shape, new RandomTensors(shape));
        var key = new DecoderWeights.Key(shape, blobs.references(), quantization);
        float[][] expected = values(shape, cache().weights(key, blobs.contents(), LOOP));
        Path file = cached().get(0);
        byte[] sound = Files.readAllBytes(file);
        byte[] damaged = sound.clone();
        damaged[damaged.length / 2] ^= 1;
        Files.write(file, damaged);

        assertThat(values(shape, cache().weights(key, blobs.contents(), LOOP))).isEqualTo(expected);
        assertThat(file).hasBinaryContent(sound);
        assertThat(values(shape, cache().weights(key, Map.of(), LOOP))).isEqualTo(expected);

        var otherBlobs = new DecoderWeights.Key(shape, Map.of("001.safetensors", BlobRef.of(sound)), quantization);
        var otherRounding = new DecoderWeights.Key(
                shape, key.blobs(), quantization == Quantization.NONE ? Quantization.INT8 : Quantization.NONE);
        for (var other : List.of(otherBlobs, otherRounding)) {
            assertThatThrownBy(() -> cache().weights(other, Map.of(), LOOP)).hasMessageContaining("lack tensor");
        }
    }

    @Test
    void aStrangersManifestCannotNameTheWeightsOfALocalModel() throws IOException {
        Path model = TinyLlama.write(folder.resolve("model"));
        var checkpoint = new DecoderCheckpoint(model);
        DecoderBlobs blobs = cache().blobs(checkpoint);
        var key = new DecoderWeights.Key(checkpoint.shape(), blobs.references(), Quantization.NONE);
        BlobSource network = BlobSource.of(List.of());
        BlobOrigin own = BaseFunctions.of(model.toString(), note -> {}).blobs().origin();
        new WeightCache(cache().files(), own, 0).weights(key, blobs.contents(), LOOP);
        var providers = new WeightCache(cache().files(), network.cached().origin(), 0);

        assertThat(cache().weights(key, Map.of(), LOOP)).isNotNull();
        assertThatThrownBy(() -> providers.weights(key, Map.of(), LOOP)).hasMessageContaining("lack tensor");
        assertThat(WeightCache.ofUser(network.origin())).isEqualTo(WeightCache.NONE);
    }

    @Test
    void mappedWeightsOutliveTheirEviction() throws IOException {
        var checkpoint = new DecoderCheckpoint(TinyLlama.write(folder.resolve("model")));
        DecoderBlobs blobs = DecoderBlobs.encode(checkpoint.shape(), checkpoint);
        var key = new DecoderWeights.Key(checkpoint.shape(), blobs.references(), Quantization.INT8);
        float[][] expected = values(key.shape(), cache().weights(key, blobs.contents(), LOOP));
        DecoderWeights mapped = cache().weights(key, Map.of(), LOOP);
        Path file = cached().get(0);

        new DerivedFile(new ModelCache(cache().files().folder(), 128), Hash.digest("newer"))
                .write(List.of(DerivedFile.Content.of(ByteBuffer.allocate(1))));

        assertThat(file).doesNotExist();
        assertThat(values(key.shape(), mapped)).isEqualTo(expected);
    }

    @Test
    void blocksOfEveryFormatAreReadAsTheyWereWritten() {
        float[] shifts = {0, 1_024, 0.1f};
        var blocks =
                new FrozenBlocks(new FrozenMatrix(70, 1, (row, target, at) -> target[at] = row + shifts[row / 32]));
        var pieces = IntStream.range(0, blocks.pieces()).mapToObj(blocks::piece).iterator();
        assertThat(values(FrozenBlocks.read(70, 1, size -> pieces.next()))).isEqualTo(values(blocks.matrix()));
    }

    /** The embeddings' first part ends at row 31,250, inside a block. */
    @Test
    void quantizingInPartsAndOnThreadsChangesNoValue() {
        var shape = new DecoderShape(1, 128, 1, 1, 2, 2, 31_300, 8, 1e-5f, true, false);
        var source = new RandomTensors(shape);
        DecoderBlobs blobs = DecoderBlobs.encode(shape, source);
        var key = new DecoderWeights.Key(shape, blobs.references(), Quantization.INT8);
        FrozenMatrix packed =
                WeightCache.NONE.weights(key, blobs.contents(), LOOP).matrix(shape.head());

        for (int row : new int[] {0, 15_615, 15_616, 31_231, 31_249, 31_250, 31_299}) {
            StoredTensor values = source.read(shape.head(), new int[] {31_300, 128}, row * 128, 128);
            ByteBuffer alone = ByteBuffer.allocateDirect((int) WeightFormat.INT8.byteSize(1, 128));
            WeightFormat.INT8.quantize(1, 128, (first, target, at) -> values.decode(0, 128, target, at), alone);
            assertThat(packed.select(row).values()).isEqualTo(values(WeightFormat.INT8.view(1, 128, alone.flip())));
        }
    }

    @Test
    void hashesAreKeptUntilTheWeightsOrTheConfigChangeEvenWithTheOldTime() throws IOException {
        Path model = TinyLlama.write(folder.resolve("model"));
        Supplier<Map<String, BlobRef>> hashes =
                () -> cache().blobs(new DecoderCheckpoint(model)).references();
        Map<String, BlobRef> original = hashes.get();
        assertThat(hashes.get()).isEqualTo(original);
        assertThat(cached()).hasSize(1);

        Path weights = model.resolve("model.safetensors");
        FileTime time = Files.getLastModifiedTime(weights);
        byte[] content = Files.readAllBytes(weights);
        content[content.length - 2] ^= 1;
        Files.setLastModifiedTime(Files.write(weights, content), time);
        Map<String, BlobRef> edited = hashes.get();
        Path config = model.resolve("config.json");
        Files.writeString(config, Files.readString(config).replace("}", ", \"rope_theta\": 5}"));

        assertThat(List.of(original, edited, hashes.get())).doesNotHaveDuplicates();
    }

    @Test
    void cachedHashesThatDoNotFitTheirSourceAreRefusedAndForgotten() throws IOException {
        var checkpoint = new DecoderCheckpoint(TinyLlama.write(folder.resolve("model")));
        DecoderShape shape = checkpoint.shape();
        var file = Optional.of(new DerivedFile(cache().files(), Hash.digest("stamp")));
        DecoderBlobs.encode(shape, new RandomTensors(shape), file);

        assertThatThrownBy(() -> DecoderBlobs.encode(shape, checkpoint, file)).hasMessageContaining("changed");
        assertThat(DecoderBlobs.encode(shape, checkpoint, file).references())
                .isEqualTo(DecoderBlobs.encode(shape, checkpoint).references());
    }
}
