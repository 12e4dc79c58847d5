package computer.autonet.terminal;

import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;

/** Computes a local file's blob id without loading the file into memory. */
public final class FileIds {
    private FileIds() {}

    public static BlobId of(Path file) throws IOException {
        try (var bytes = new DigestInputStream(Files.newInputStream(file), Hash.sha256())) {
            bytes.transferTo(OutputStream.nullOutputStream());
            return new BlobId(Hash.of(bytes.getMessageDigest().digest()));
        }
    }
}
