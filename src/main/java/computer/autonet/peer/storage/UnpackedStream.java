package computer.autonet.peer.storage;

import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.port.BlobException;
import computer.autonet.port.BlobException.Reason;
import computer.autonet.port.storage.Compression;
import computer.autonet.protocol.storage.Packing;
import java.io.IOException;
import java.io.InputStream;
import java.security.MessageDigest;

/** The bytes of a packed blob between two places, from those of its parts (STOR-14). No part becomes longer than the blob has it. */
final class UnpackedStream extends InputStream {
    private final BlobId id;
    private final InputStream packed;
    private final Packing.Index index;
    private final Compression compression;
    private final MessageDigest sha = Hash.sha256();
    private final boolean whole;
    private int next;
    private byte[] part = new byte[0];
    private int at;
    private int skipped;
    private long left;

    /** @param packed from the part on that has the first byte */
    UnpackedStream(BlobId id, InputStream packed, Packing.Index index, Compression compression, long from, long to) {
        this.id = id;
        this.packed = packed;
        this.index = index;
        this.compression = compression;
        this.next = Packing.Index.partOf(from);
        this.left = to - from;
        this.whole = from == 0 && Packing.Index.partOf(to - 1) == index.parts() - 1;
        this.skipped = (int) (from % Packing.PART);
    }

    @Override
    public int read() throws IOException {
        var one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        if (length == 0) {
            return 0;
        }
        if (left == 0) {
            return -1;
        }
        if (at == part.length) {
            part = unpack(next++);
            at = skipped;
            skipped = 0;
        }
        int given = (int) Math.min(left, Math.min(length, part.length - at));
        System.arraycopy(part, at, into, offset, given);
        at += given;
        left -= given;
        return given;
    }

    private byte[] unpack(int number) throws IOException {
        int length = index.plainLength(number);
        byte[] stored = packed.readNBytes(index.length(number));
        byte[] plain = stored.length == length ? stored : compression.expand(stored, length);
        sha.update(plain);
        // Whoever packed it may have lied: the last part is given when all is known.
        if (whole && number == index.parts() - 1 && !new BlobId(Hash.of(sha.digest())).equals(id)) {
            throw new BlobException(Reason.DAMAGED, "the fragments of blob " + id + " do not match its hash");
        }
        return plain;
    }

    @Override
    public void close() throws IOException {
        packed.close();
    }
}
