package computer.autonet.port.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import computer.autonet.base.Hash;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** LLAMA-11 */
class DerivedFileTest {
    private static final List<String> TEXTS = List.of("first", "x".repeat(64), "third");

    @TempDir
    Path folder;

    @BeforeEach
    void requireRoom() {
        assumeTrue(folder.toFile().getUsableSpace() > 5L << 30, "the cache needs 5 GiB of free disk");
    }

    /** The cache has room for two. */
    private DerivedFile file(String key) {
        return new DerivedFile(new ModelCache(folder, 600), Hash.digest(key));
    }

    private Path path(String key) {
        return folder.resolve(Hash.digest(key).toHex() + ".derived");
    }

    private static void write(DerivedFile file) {
        file.write(TEXTS.stream()
                .map(StandardCharsets.UTF_8::encode)
                .map(DerivedFile.Content::of)
                .toList());
    }

    private static Optional<List<String>> read(DerivedFile file) {
        return file.read(
                TEXTS.size(),
                sections -> IntStream.range(0, TEXTS.size())
                        .mapToObj(i -> sections.parse(
                                i,
                                next -> StandardCharsets.UTF_8
                                        .decode(next.apply(TEXTS.get(i).length()))
                                        .toString()))
                        .toList());
    }

    @Test
    void aMappedFileIsVerifiedAgainOnlyAfterAChange() throws IOException {
        var passes = new AtomicInteger();
        Consumer<DerivedFile.Sections> verifier = sections -> {
            passes.incrementAndGet();
            IntStream.range(0, TEXTS.size()).forEach(sections::verify);
        };
        write(file("a"));
        for (int i = 0; i < 3; i++) {
            assertThat(file("a").map(TEXTS.size(), verifier))
                    .contains(TEXTS.stream().map(StandardCharsets.UTF_8::encode).toList());
        }
        assertThat(passes).hasValue(1);

        byte[] damaged = Files.readAllBytes(path("a"));
        damaged[64] ^= 1;
        Files.write(path("a"), damaged);
        assertThat(file("a").map(TEXTS.size(), verifier)).isEmpty();
        assertThat(path("a")).doesNotExist();
    }

    @Test
    void aFolderThatOthersCanUseIsNeitherReadNorWritten() throws IOException {
        write(file("a"));
        assertThat(read(file("a"))).contains(TEXTS);
        for (String mode : List.of("rwxrwx---", "rwxr-xr-x")) {
            Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString(mode));
            write(file("b"));
            assertThat(read(file("a"))).isEmpty();
            assertThat(path("b")).doesNotExist();
        }
    }

    @Test
    void everyTruncationAndEveryChangeOutsideThePaddingIsNoticed() throws IOException {
        write(file("a"));
        byte[] sound = Files.readAllBytes(path("a"));
        int noticed = 0;
        for (int at = 0; at < sound.length; at++) {
            byte[] changed = sound.clone();
            changed[at] ^= (byte) (1 << (at % 8));
            Files.write(path("a"), changed);
            assertThat(read(file("a")).orElse(TEXTS)).isEqualTo(TEXTS);
            noticed += Files.exists(path("a")) ? 0 : 1;
            Files.write(path("a"), Arrays.copyOf(sound, at));
            assertThat(read(file("a"))).isEmpty();
        }
        assertThat(noticed).isEqualTo(12 * TEXTS.size() + String.join("", TEXTS).length());

        Files.write(path("a"), new byte[sound.length]);
        Files.write(path("b"), sound);
        assertThat(read(file("a"))).isEmpty();
        assertThat(read(file("b"))).isEmpty();
    }

    @Test
    void theLeastRecentlyUsedFileThatCanBeDeletedMakesRoom() throws IOException {
        Path busy = folder.resolve("busy");
        Files.createDirectories(busy.resolve("inside"));
        var cache = new ModelCache(folder, busy.toFile().length() + 600);
        Files.setLastModifiedTime(busy, FileTime.fromMillis(0));
        for (String key : List.of("1", "2")) {
            write(new DerivedFile(cache, Hash.digest(key)));
            Files.setLastModifiedTime(path(key), FileTime.fromMillis(1_000 * Long.parseLong(key)));
        }
        assertThat(read(file("1"))).contains(TEXTS);

        write(new DerivedFile(cache, Hash.digest("3")));

        assertThat(folder.toFile().listFiles())
                .containsOnly(busy.toFile(), path("1").toFile(), path("3").toFile());
    }

    @Test
    void aCompleteDraftThatTheDiskThenRefusesIsNeverRead() {
        List<DerivedFile.Content> sections = List.of(DerivedFile.Content.of(StandardCharsets.UTF_8.encode("first")));

        file("a").write("packing", sections, draft -> {
            assertThat(path("a")).doesNotExist();
            throw new IOException("No space left on device");
        });
        assertThat(folder).isEmptyDirectory();

        file("a").writeForMapping("packing", sections);
        assertThat(file("a").map(1, found -> found.verify(0)))
                .contains(List.of(StandardCharsets.UTF_8.encode("first")));
    }

    @Test
    void aFailedWriteAndAnUnusableOrSmallCacheLeaveNothing() throws IOException {
        file("a").write(List.of(new DerivedFile.Content(9, 1, piece -> {
            throw new UncheckedIOException(new IOException("No space left on device"));
        })));
        Path noFolder = Files.createFile(folder.resolve("file"));
        for (var cache : List.of(new ModelCache(noFolder, 600), new ModelCache(folder, 100), ModelCache.NONE)) {
            var file = new DerivedFile(cache, Hash.digest("a"));
            write(file);
            assertThat(read(file)).isEmpty();
        }
        assertThat(folder.toFile().list()).containsOnly("file");
    }

    @Test
    void othersMayReadAndWriteAFileWhileItIsWritten() {
        List<DerivedFile.Content> slow = TEXTS.stream()
                .map(text -> new DerivedFile.Content(text.length(), 1, piece -> {
                    if (text.equals("third")) {
                        assertThat(read(file("a"))).isEmpty();
                        write(file("a"));
                        assertThat(read(file("a"))).contains(TEXTS);
                    }
                    return StandardCharsets.UTF_8.encode(text);
                }))
                .toList();

        file("a").write(slow);

        assertThat(read(file("a"))).contains(TEXTS);
        assertThat(folder.toFile().list()).hasSize(1);
    }
}
