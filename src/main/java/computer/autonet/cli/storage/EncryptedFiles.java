package computer.autonet.cli.storage;

import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.client.encryption.Readers;
import computer.autonet.client.encryption.SealedContent;
import computer.autonet.port.file.Renames;
import computer.autonet.port.storage.Compression;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.OutputFile;
import computer.autonet.terminal.Program;
import computer.autonet.terminal.Session;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;

/** Encrypts files to their owner or to named recipients, and decrypts them. */
public final class EncryptedFiles {
    /** Writes a file's encrypted or decrypted form. */
    interface Conversion {
        void write(Path file, OutputStream out) throws IOException;
    }

    private EncryptedFiles() {}

    /** The key that a file is encrypted to now. */
    public static Bytes key(Session session, Hash owner) {
        return session.await(Readers.key(session.client(), owner))
                .orElseThrow(() -> CliException.users(
                        "KEY_MISSING",
                        owner + " has no registered encryption key",
                        "let its owner run " + Program.called() + " key register --use encryption --as NAME"));
    }

    static Conversion toOwner(SigningKey owner) {
        return (file, out) -> OwnerSeal.seal(file, out, owner);
    }

    static Conversion toReaders(List<Bytes> readers) {
        return (file, out) -> {
            try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
                SealedContent.seal(in, out, readers);
            }
        };
    }

    /** @param sealed in a private folder, because compressed plain text is written beside it */
    static void seal(Path plain, Path sealed, Conversion encryption, Compression compression) throws IOException {
        Path packed = sealed.resolveSibling(sealed.getFileName() + ".packed");
        try {
            Path content = PackedFile.pack(plain, packed, compression) ? packed : plain;
            try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(sealed))) {
                encryption.write(content, out);
            }
        } finally {
            Files.deleteIfExists(packed);
        }
    }

    static boolean isSealed(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return SealedContent.isSealed(in);
        }
    }

    /** Decrypts a file in its place, with any key that the reader ever had for this; one that is not encrypted stays as it is. */
    static void open(Session session, SigningKey reader, Path file, Compression compression) throws IOException {
        if (!isSealed(file)) {
            return;
        }
        var keys = session.await(Readers.own(session.client(), reader));
        replace(file, compression, (encrypted, out) -> {
            try (InputStream in = new BufferedInputStream(Files.newInputStream(encrypted))) {
                if (!SealedContent.open(in, out, SealedContent.with(keys))) {
                    throw CliException.users(
                            "NOT_A_READER",
                            "the blob is encrypted, and not to "
                                    + reader.identity().brief(),
                            "name a reader's key with --open-as");
                }
            }
        });
    }

    /** Decrypts a file with this header in its place, if one of the keys is its owner's. */
    static void open(OwnerSeal header, Stream<SigningKey> keys, Path file, Compression compression) throws IOException {
        SigningKey owner = keys.filter(key -> key.identity().address().equals(header.owner()))
                .findFirst()
                .orElseThrow(() -> CliException.users(
                        "NOT_A_READER",
                        "the blob is encrypted to its owner, " + header.owner().brief(),
                        "name the keystore with that identity in --keystore, or ask the owner to share the file"));
        replace(file, compression, (encrypted, out) -> {
            try (InputStream in = new BufferedInputStream(Files.newInputStream(encrypted))) {
                header.open(in, out, owner);
            }
        });
    }

    private static void replace(Path file, Compression compression, Conversion decryption) throws IOException {
        Path plain = file.resolveSibling(file.getFileName() + ".open");
        try {
            try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(plain))) {
                decryption.write(file, out);
            }
            PackedFile.unpack(plain, compression);
            OutputFile.makePrivate(plain);
            Renames.move(plain, file, StandardCopyOption.REPLACE_EXISTING);
        } catch (SealedContent.DamagedException e) {
            throw CliException.users(
                    "FILE_DAMAGED", "the blob cannot be decrypted: " + e.getMessage(), "ask its owner to put it again");
        } finally {
            Files.deleteIfExists(plain);
        }
    }
}
