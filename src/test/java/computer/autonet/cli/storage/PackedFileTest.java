package computer.autonet.cli.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.adapter.blob.Zstandard;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Files that are compressed before they are encrypted. */
class PackedFileTest {
    private static final Zstandard ZSTD = new Zstandard();

    @TempDir
    Path temp;

    private Path packed(long size, byte[] part) throws IOException {
        var bytes = new ByteArrayOutputStream();
        var out = new DataOutputStream(bytes);
        out.write("autonet/packed/1".getBytes(StandardCharsets.US_ASCII));
        out.writeLong(size);
        out.writeInt(part.length);
        out.write(part);
        return Files.write(temp.resolve("packed"), bytes.toByteArray());
    }

    @Test
    void blob12AFileThatIsLargerThanItSaysOrThanTheDiskIsRefused() throws IOException {
        byte[] bomb = ZSTD.compress(new byte[50_000_000]);
        Path lying = packed(100_000, bomb);
        byte[] before = Files.readAllBytes(lying);
        assertThatThrownBy(() -> PackedFile.unpack(lying, ZSTD)).hasMessageStartingWith("FILE_DAMAGED");
        assertThat(lying).hasBinaryContent(before);
        assertThatThrownBy(() -> PackedFile.unpack(packed(Long.MAX_VALUE, bomb), ZSTD))
                .hasMessageStartingWith("TOO_LARGE");
        assertThatThrownBy(() -> PackedFile.unpack(packed(3_000_000, ZSTD.compress(new byte[1 << 20])), ZSTD))
                .as("two parts are missing")
                .hasMessageStartingWith("FILE_DAMAGED");
        assertThatThrownBy(() -> PackedFile.unpack(packed(100, new byte[101]), ZSTD))
                .hasMessageContaining("a part of 100 bytes is said to have 101");
        assertThat(temp.resolve("packed.plain")).doesNotExist();
    }

    @Test
    void blob12OnlyWhatGetsSmallerOrLooksPackedIsPacked() throws IOException {
        byte[] random = new byte[3_000_000];
        new Random(1).nextBytes(random);
        Path plain = Files.write(temp.resolve("plain"), random);
        Path packed = temp.resolve("packed");
        assertThat(PackedFile.pack(plain, packed, ZSTD)).isFalse();
        PackedFile.unpack(plain, ZSTD);
        assertThat(plain).hasBinaryContent(random);

        System.arraycopy("autonet/packed/1".getBytes(StandardCharsets.US_ASCII), 0, random, 0, 16);
        Files.write(plain, random);
        assertThat(PackedFile.pack(plain, packed, ZSTD)).isTrue();
        PackedFile.unpack(packed, ZSTD);
        assertThat(packed).hasBinaryContent(random);
    }

    @Test
    void cli08AnUncompressedPartMustHaveItsExactLength() throws IOException {
        Path file = packed(100, new byte[100]);
        byte[] whole = Files.readAllBytes(file);
        for (int length : List.of(whole.length - 1, whole.length + 1)) {
            Files.write(file, Arrays.copyOf(whole, length));
            assertThatThrownBy(() -> PackedFile.unpack(file, ZSTD)).hasMessageStartingWith("FILE_DAMAGED");
        }
    }
}
