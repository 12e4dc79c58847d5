package computer.autonet.cli.storage;

import computer.autonet.port.BlobException;
import computer.autonet.port.file.Renames;
import computer.autonet.port.file.UnusableFileException;
import computer.autonet.port.storage.Compression;
import computer.autonet.protocol.storage.Packing;
import computer.autonet.terminal.CliException;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;

/**
 * The compression format that is applied before encryption (BLOB-12): a magic number, the size in 8 bytes, then each
 * MiB, compressed or raw, prefixed by its length in 4 bytes.
 */
final class PackedFile {
    private static final byte[] MARK = "autonet/packed/1".getBytes(StandardCharsets.US_ASCII);
    private static final int PART = Packing.PART;

    private PackedFile() {}

    private static boolean isPacked(byte[] first) {
        return Arrays.equals(first, 0, Math.min(MARK.length, first.length), MARK, 0, MARK.length);
    }

    /**
     * Packs a file if that helps, or if it would be taken for a packed one.
     *
     * @return whether that is so; otherwise nothing was written
     */
    static boolean pack(Path plain, Path packed, Compression compression) throws IOException {
        try (InputStream in = new BufferedInputStream(Files.newInputStream(plain))) {
            byte[] part = in.readNBytes(PART);
            byte[] smaller = compression.compress(part);
            if (!Packing.helps(part.length, smaller.length) && !isPacked(part)) {
                return false;
            }
            try (var out = new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(packed)))) {
                out.write(MARK);
                long left = Files.size(plain);
                out.writeLong(left);
                while (part.length > 0) {
                    left -= part.length;
                    byte[] kept = smaller.length < part.length ? smaller : part;
                    out.writeInt(kept.length);
                    out.write(kept);
                    part = in.readNBytes(PART);
                    smaller = compression.compress(part);
                }
                if (left != 0) {
                    throw new UnusableFileException(plain + " changed while it was read", "put it when it is complete");
                }
            }
            return true;
        }
    }

    /**
     * Unpacks a file in its place; one that is not packed stays as it is. Whoever packed it may be an enemy: it never becomes larger than it
     * says, and nothing is written if there is no room for that.
     */
    static void unpack(Path file, Compression compression) throws IOException {
        Path plain = file.resolveSibling(file.getFileName() + ".plain");
        try {
            if (unpack(file, plain, compression)) {
                Renames.move(plain, file, StandardCopyOption.REPLACE_EXISTING);
            }
        } catch (EOFException e) {
            throw damaged("it ends too early");
        } catch (BlobException e) {
            throw damaged("a compressed part is corrupt");
        } finally {
            // It was encrypted: no part of it stays behind.
            Files.deleteIfExists(plain);
        }
    }

    /** @return whether it was packed */
    private static boolean unpack(Path file, Path plain, Compression compression) throws IOException {
        try (var in = new DataInputStream(new BufferedInputStream(Files.newInputStream(file)))) {
            if (!isPacked(in.readNBytes(MARK.length))) {
                return false;
            }
            long left = in.readLong();
            long room = Files.getFileStore(file).getUsableSpace();
            if (left < 0 || left > room) {
                throw CliException.users(
                        "TOO_LARGE",
                        "unpacked it would have " + Long.toUnsignedString(left) + " bytes, and the disk has room for "
                                + room,
                        "choose an --out on a larger disk, if you trust the file's author");
            }
            try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(plain))) {
                while (left > 0) {
                    int length = (int) Math.min(PART, left);
                    int packed = in.readInt();
                    if (packed < 1 || packed > length) {
                        throw damaged(
                                "a part of " + length + " bytes is said to have " + Integer.toUnsignedString(packed));
                    }
                    byte[] part = new byte[packed];
                    in.readFully(part);
                    out.write(packed == length ? part : compression.expand(part, length));
                    left -= length;
                }
            }
            if (in.read() >= 0) {
                throw damaged("it is longer than its header says");
            }
            return true;
        }
    }

    private static CliException damaged(String why) {
        return CliException.users("FILE_DAMAGED", "it cannot be unpacked: " + why, "ask the sender to upload it again");
    }
}
