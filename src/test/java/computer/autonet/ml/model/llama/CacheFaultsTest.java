package computer.autonet.ml.model.llama;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import computer.autonet.ml.tensor.kernel.ParallelLoop;
import computer.autonet.port.file.ModelCache;
import computer.autonet.port.training.BlobOrigin;
import computer.autonet.port.training.LazyBlobs;
import computer.autonet.port.training.Quantization;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** LLAMA-11: whatever happens to the cache, the weights are the right ones. */
class CacheFaultsTest {
    private static final ParallelLoop LOOP = new ParallelLoop(1);
    private static final DecoderShape SHAPE = new DecoderShape(1, 32, 2, 1, 16, 40, 50, 7, 1e-5f, false, false);

    private final DecoderBlobs blobs = DecoderBlobs.encode(SHAPE, new RandomTensors(SHAPE));
    private final DecoderWeights exact = WeightCache.NONE.weights(key(blobs), blobs.contents(), LOOP);

    @TempDir
    Path temp;

    @BeforeEach
    void requireDisk() {
        assumeTrue(temp.toFile().getUsableSpace() > 5L << 30, "the cache needs 5 GiB of free disk");
    }

    private static DecoderWeights.Key key(DecoderBlobs blobs) {
        return new DecoderWeights.Key(SHAPE, blobs.references(), Quantization.INT4);
    }

    private List<ByteBuffer> open(DecoderBlobs source) {
        return new WeightCache(new ModelCache(temp.resolve("cache"), 1 << 20), BlobOrigin.LOCAL, 0)
                .weights(key(source), source.contents(), LOOP)
                .sections();
    }

    private List<Path> cached() {
        try (Stream<Path> files = Files.list(temp.resolve("cache"))) {
            return files.toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The same blobs, with an event at the first read, when the draft is open. */
    private DecoderBlobs whilePacking(Runnable event) {
        var first = new AtomicBoolean(true);
        Map<String, Supplier<byte[]>> sources = new TreeMap<>();
        blobs.contents()
                .forEach((name, content) -> sources.put(name, () -> {
                    if (first.getAndSet(false)) {
                        assertThat(cached()).singleElement().asString().endsWith(".new");
                        event.run();
                    }
                    return content;
                }));
        return new DecoderBlobs(blobs.references(), LazyBlobs.of(sources));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "a mapped file cannot be replaced")
    void aFlippedByteOrAWrongLengthAnywhereNeverChangesTheWeights(boolean received) throws IOException {
        DecoderBlobs source = received ? PackedBlobs.of(exact, Optional.empty()) : blobs;
        open(source);
        Path file = cached().get(0);
        byte[] sound = Files.readAllBytes(file);
        List<byte[]> damaged = new ArrayList<>();
        for (int length : new int[] {0, 5, sound.length / 2, sound.length - 1, sound.length + 64}) {
            damaged.add(Arrays.copyOf(sound, length));
        }
        damaged.add(new byte[sound.length]);
        for (int at = 0; at < sound.length; at += at < 24 ? 1 : 61) {
            byte[] flipped = sound.clone();
            flipped[at] ^= (byte) (1 << (at % 8));
            damaged.add(flipped);
        }

        for (byte[] content : damaged) {
            Files.write(file, content);
            assertThat(open(source)).isEqualTo(exact.sections());
        }
    }

    @Test
    void anInterruptionEndsThePackingAndLeavesNoFile() {
        try {
            assertThatThrownBy(
                            () -> open(whilePacking(() -> Thread.currentThread().interrupt())))
                    .isInstanceOf(CancellationException.class);
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }
        assertThat(cached()).isEmpty();
        assertThat(open(blobs)).isEqualTo(exact.sections());
    }

    @Test
    void ofTwoPackersTheFirstToFinishWritesTheFileAndBothUseIt() {
        List<ByteBuffer> inner = new ArrayList<>();

        assertThat(open(whilePacking(() -> inner.addAll(open(blobs))))).isEqualTo(exact.sections());
        assertThat(inner).isEqualTo(exact.sections());
        assertThat(cached()).singleElement().asString().endsWith(".derived");
    }

    @Test
    void aFileThatCannotBeFinishedIsPackedInMemory() {
        Runnable loseDraft = () -> assertThat(cached().get(0).toFile().delete()).isTrue();

        assertThat(open(whilePacking(loseDraft))).isEqualTo(exact.sections());
        assertThat(cached()).isEmpty();
    }
}
