package computer.autonet.cli.storage;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.cli.AtAShell;
import computer.autonet.cli.Shell;
import computer.autonet.client.encryption.SealedContent;
import computer.autonet.protocol.crypto.Sealing;
import computer.autonet.v1.PutBlobRequest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.Test;

/** A download that fails leaves its target as it was. */
class BlobGetTest extends AtAShell {
    private static final byte[] PLAIN = "a private note".getBytes(StandardCharsets.UTF_8);

    private Path target() {
        return temp.resolve("target");
    }

    /** Stores the content, and fetches it into the target. */
    private Shell.Ran get(byte[] content, String... flags) {
        shell.network
                .putBlob(Source.single(PutBlobRequest.newBuilder()
                        .setChunk(ByteString.copyFrom(content))
                        .build()))
                .toCompletableFuture()
                .join();
        return shell.run(Stream.concat(
                        Stream.of("blob", "get", BlobId.of(content).toString(), "--out", target().toString()),
                        Stream.of(flags))
                .toArray(String[]::new));
    }

    @Test
    void cli08OnlyACompleteDecryptionReplacesTheTarget() throws IOException {
        String key = ok("key", "register", "--as", "bob", "--use", "encryption", "--json")
                .json()
                .get("key")
                .asText();
        byte[] encrypted = SealedContent.seal(PLAIN, List.of(Bytes.ofHex(key)));
        assertThat(get(encrypted, "--open-as", "bob").exit()).isZero();
        assertThat(target()).hasBinaryContent(PLAIN);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(target())))
                .isEqualTo("rw-------");

        assertThat(get(encrypted, "--open-as", "alice").err()).startsWith("NOT_A_READER");
        assertThat(get(encrypted, "--open-as", "misspelt").err()).startsWith("NAME_UNKNOWN");
        int header = encrypted.length - PLAIN.length - Sealing.OVERHEAD;
        for (int length : List.of(18, header - 1, header, header + 1, encrypted.length - 1)) {
            assertThat(get(Arrays.copyOf(encrypted, length), "--open-as", "bob").err())
                    .as("cut at %d", length)
                    .startsWith("FILE_DAMAGED");
        }
        assertThat(target()).hasBinaryContent(PLAIN);
    }

    @Test
    void cli08ATruncatedTensorIsNotWritten() {
        byte[] header = "{\"w\":{\"data_offsets\":[0,16]}}".getBytes(StandardCharsets.UTF_8);
        byte[] model = ByteBuffer.allocate(Long.BYTES + header.length + 15)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putLong(header.length)
                .put(header)
                .array();
        assertThat(get(model, "--layer", "w").err())
                .startsWith("BLOB_TOO_SHORT")
                .contains("byte " + (model.length + 1));
        assertThat(target()).doesNotExist();
    }

    @Test
    void aPartOfAnotherFileIsNotResumed() throws IOException {
        for (int length : List.of(3, PLAIN.length)) {
            Path part = Files.write(temp.resolve("target.part"), new byte[length]);
            assertThat(get(PLAIN).exit()).isZero();
            assertThat(target()).hasBinaryContent(PLAIN);
            assertThat(part).doesNotExist();
        }
    }
}
