package computer.autonet.port.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import computer.autonet.base.BlobId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ModelCacheTest {
    private static final int SIZE = ModelCache.MIN_BYTES;

    @TempDir
    Path folder;

    private int downloads;

    private static byte[] blob(int number) {
        return ByteBuffer.allocate(SIZE).putInt(number).array();
    }

    private Path file(int number) {
        return folder.resolve(BlobId.of(blob(number)).hash().toHex());
    }

    private void read(ModelCache cache, int number) {
        var content = cache.read(BlobId.of(blob(number)), SIZE, () -> {
            downloads++;
            return CompletableFuture.completedFuture(blob(number));
        });
        assertThat(content.toCompletableFuture().join()).isEqualTo(blob(number));
    }

    @BeforeEach
    void requireRoom() {
        assumeTrue(folder.toFile().getUsableSpace() > 5L << 30, "the cache needs 5 GiB of free disk");
    }

    @Test
    void blob19TheLeastRecentlyUsedBlobMakesRoom() throws IOException {
        var cache = new ModelCache(folder, 2L * SIZE);
        for (int number : List.of(1, 2)) {
            read(cache, number);
            Files.setLastModifiedTime(file(number), FileTime.fromMillis(1_000L * number));
        }
        read(cache, 1);
        read(cache, 3);

        assertThat(downloads).isEqualTo(3);
        assertThat(folder.toFile().listFiles()).containsOnly(file(1).toFile(), file(3).toFile());
    }

    @Test
    void blob19ADamagedFileIsFetchedAgainAndASizeLimitStillApplies() throws IOException {
        var cache = new ModelCache(folder, 4L * SIZE);
        Files.write(file(1), blob(2));
        read(cache, 1);
        read(cache, 1);
        assertThat(downloads).isEqualTo(1);

        byte[] large = new byte[SIZE + 1];
        cache.put(BlobId.of(large), large);
        assertThat(cache.find(BlobId.of(large), SIZE)).isEmpty();
        assertThat(cache.find(BlobId.of(large), SIZE + 1)).isPresent();
    }

    @Test
    void anUnusableOrDisabledCacheOnlyCostsDownloads() throws IOException {
        for (var cache : List.of(
                new ModelCache(Files.createFile(folder.resolve("file")), SIZE),
                new ModelCache(folder, ModelCache.limit("0")))) {
            read(cache, 1);
            read(cache, 1);
        }
        assertThat(downloads).isEqualTo(4);
        assertThatThrownBy(() -> ModelCache.limit("5GB")).hasMessageStartingWith("SIZE_INVALID");
    }
}
