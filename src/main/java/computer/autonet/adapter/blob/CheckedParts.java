package computer.autonet.adapter.blob;

import static computer.autonet.port.BlobException.Reason.DAMAGED;

import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.port.BlobException;
import java.io.IOException;
import java.io.InputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;

/** The bytes of a blob's file from any place on. Each part is hashed before a byte of it is given, and no other part is read. */
final class CheckedParts extends InputStream {
    /** So much is read at most before the first byte that was asked for. Of a GiB the hashes take some 100 KiB. */
    static final int PART = 256 * 1024;

    /** Hashes the parts of a file that is written. */
    static final class Hashing {
        private final List<Hash> parts = new ArrayList<>();
        private final MessageDigest sha = Hash.sha256();
        private int inPart;

        void add(byte[] bytes, int offset, int length) {
            for (int at = 0; at < length; ) {
                int next = Math.min(length - at, PART - inPart);
                sha.update(bytes, offset + at, next);
                at += next;
                inPart += next;
                if (inPart == PART) {
                    end();
                }
            }
        }

        private void end() {
            parts.add(Hash.of(sha.digest()));
            inPart = 0;
        }

        /** All of them; the last one may be shorter. */
        List<Hash> parts() {
            if (inPart > 0) {
                end();
            }
            return List.copyOf(parts);
        }
    }

    /** What is to happen to a file that is not what it was. */
    interface Removal {
        void run() throws IOException;
    }

    private final BlobId id;
    private final InputStream file;
    private final List<Hash> parts;
    private final Removal removal;
    private int next;
    private byte[] part = {};
    private int at;

    /**
     * @param file from the part on that has the first byte
     * @param removal called when a part is not what it was, before the reader hears of it
     */
    CheckedParts(BlobId id, InputStream file, List<Hash> parts, long firstByte, Removal removal) {
        this.id = id;
        this.file = file;
        this.parts = parts;
        this.removal = removal;
        this.next = (int) (firstByte / PART);
        this.at = (int) (firstByte % PART);
    }

    /** Where in the file the part begins that has a byte. */
    static long start(long firstByte) {
        return firstByte / PART * PART;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        while (at >= part.length) {
            if (next == parts.size()) {
                return -1;
            }
            byte[] read = file.readNBytes(PART);
            if (!Hash.digest(read).equals(parts.get(next))) {
                removal.run();
                throw new BlobException(DAMAGED, "a copy of blob " + id + " changed on disk and was deleted");
            }
            next++;
            at -= part.length;
            part = read;
        }
        int given = Math.min(length, part.length - at);
        System.arraycopy(part, at, into, offset, given);
        at += given;
        return given;
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
