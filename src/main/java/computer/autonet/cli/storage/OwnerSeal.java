package computer.autonet.cli.storage;

import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.client.encryption.SealedContent;
import computer.autonet.port.file.UnusableFileException;
import computer.autonet.protocol.crypto.Salt;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.terminal.FileIds;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.util.Arrays;
import java.util.Optional;

/**
 * The header of a file that only its owner reads (BLOB-20): a mark, the owner's address, and a tag from which the owner derives the salt.
 * The tag is a keyed hash of the content, so the same file always gives the same blob, and nobody else can confirm a guess of it.
 */
record OwnerSeal(Hash owner, Hash tag) {
    private static final byte[] MARK = "autonet/owners/1".getBytes(StandardCharsets.US_ASCII);
    private static final int SIZE = MARK.length + 2 * Hash.SIZE;

    static void seal(Path content, OutputStream out, SigningKey key) throws IOException {
        Hash digest = FileIds.of(content).hash();
        var header = new OwnerSeal(
                key.identity().address(), derive(key, "file tag").bound(digest).hash());
        out.write(MARK);
        out.write(header.owner.toArray());
        out.write(header.tag.toArray());
        try (var in = new DigestInputStream(Files.newInputStream(content), Hash.sha256())) {
            SealedContent.sealParts(in, out, header.salt(key));
            // Otherwise one salt would seal two contents.
            if (!Hash.of(in.getMessageDigest().digest()).equals(digest)) {
                throw new UnusableFileException(content + " changed while it was read", "put it when it is complete");
            }
        }
    }

    /** Empty if the file is of another format. */
    static Optional<OwnerSeal> of(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] header = in.readNBytes(SIZE);
            int tagAt = SIZE - Hash.SIZE;
            return header.length == SIZE && Arrays.equals(header, 0, MARK.length, MARK, 0, MARK.length)
                    ? Optional.of(new OwnerSeal(
                            Hash.of(Arrays.copyOfRange(header, MARK.length, tagAt)),
                            Hash.of(Arrays.copyOfRange(header, tagAt, SIZE))))
                    : Optional.empty();
        }
    }

    /** {@code sealed} starts with this header. */
    void open(InputStream sealed, OutputStream plain, SigningKey key) throws IOException {
        sealed.skipNBytes(SIZE);
        SealedContent.openParts(sealed, plain, salt(key));
    }

    private Salt salt(SigningKey key) {
        return derive(key, "file key").bound(tag);
    }

    /** Without the network's id, so that the owner can also read a copy on another network. */
    private static Salt derive(SigningKey key, String purpose) {
        return key.salt(new ProcessId(Kind.ACCOUNT, key.identity().address()), 0, purpose);
    }
}
