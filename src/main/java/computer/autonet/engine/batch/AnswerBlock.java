package computer.autonet.engine.batch;

import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.port.market.Pieces;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * The answers of one piece in a file of the {@link AnswerCache}. A block has a mark, the number of rows, their origin, a random nonce
 * and the size of the piece's proof. Each row's name and length follow, then the proof, and then the answers as an
 * {@link AnswerCipher} stores them. A row without an answer has the length 0.
 *
 * <p>A block of release 0.6 has no mark and no proof, and only the rows with an answer.
 */
record AnswerBlock(
        AnswerCache.Source origin,
        Bytes header,
        List<AnswerBlock.Item> items,
        long proofPosition,
        int proofBytes,
        long end) {
    /** Negative, so release 0.6 takes it for the end of a file. */
    private static final int MARK = 0xfe414232;

    private static final int OLD_HEADER_BYTES = Integer.BYTES + Hash.SIZE + 2 * Long.BYTES;
    private static final int HEADER_BYTES = OLD_HEADER_BYTES + 2 * Integer.BYTES;
    private static final int ITEM_BYTES = AnswerKey.ID_BYTES + Integer.BYTES;
    private static final int MAX_STORED_BYTES = Pieces.MAX_BYTES + AnswerCipher.GCM_TAG_BYTES;

    /** {@code index} is the row's in its piece. */
    record Item(AnswerKey.Name name, int index, long position, int length) {}

    /** {@code proof} is empty if there is none. Errors are not kept. */
    static byte[] encode(
            AnswerCache.Source origin,
            List<AnswerKey> keys,
            List<RowResult> results,
            Bytes proof,
            AnswerCipher cipher,
            long nonce) {
        int proofBytes = proof.isEmpty() ? 0 : proof.size() + AnswerCipher.CHECKSUM_BYTES;
        int size = HEADER_BYTES + proofBytes;
        for (RowResult result : results) {
            size += ITEM_BYTES + storedBytes(result);
        }
        ByteBuffer block = ByteBuffer.allocate(size)
                .putInt(MARK)
                .putInt(keys.size())
                .put(origin.provider().toArray())
                .putLong(origin.share())
                .putLong(nonce)
                .putInt(proofBytes);
        byte[] header = Arrays.copyOf(block.array(), HEADER_BYTES);
        for (int i = 0; i < keys.size(); i++) {
            keys.get(i).name().write(block);
            block.putInt(storedBytes(results.get(i)));
        }
        if (!proof.isEmpty()) {
            byte[] bytes = proof.toArray();
            block.put(bytes).putInt(AnswerCipher.checksum(header, -1, bytes, bytes.length));
        }
        for (int i = 0; i < keys.size(); i++) {
            if (results.get(i).error().isEmpty()) {
                cipher.seal(keys.get(i), header, nonce, i, results.get(i).output(), block);
            }
        }
        return block.array();
    }

    private static int storedBytes(RowResult result) {
        return result.error().isPresent() ? 0 : result.output().size() + AnswerCipher.CHECKSUM_BYTES;
    }

    /** Reads a block without its answers; empty at the end of the file, and where a block is incomplete. */
    static Optional<AnswerBlock> read(RandomAccessFile file, long start, long fileBytes) throws IOException {
        if (fileBytes - start < HEADER_BYTES) {
            return Optional.empty();
        }
        var fields = ByteBuffer.wrap(bytes(file, start, HEADER_BYTES));
        int first = fields.getInt();
        int count = first == MARK ? fields.getInt() : first;
        byte[] provider = new byte[Hash.SIZE];
        fields.get(provider);
        var origin = new AnswerCache.Source(Hash.of(provider), fields.getLong());
        fields.position(fields.position() + Long.BYTES);
        int proofBytes = first == MARK ? fields.getInt() : 0;
        byte[] header = Arrays.copyOf(fields.array(), fields.position());
        long proofPosition = start + header.length + (long) count * ITEM_BYTES;
        long position = proofPosition + proofBytes;
        if (count < 1
                || count > Pieces.MAX_ROWS
                || proofBytes < 0
                || proofBytes > MAX_STORED_BYTES
                || position > fileBytes) {
            return Optional.empty();
        }
        var index = ByteBuffer.wrap(bytes(file, start + header.length, count * ITEM_BYTES));
        List<Item> items = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            var item = new Item(AnswerKey.Name.read(index), i, position, index.getInt());
            position += item.length;
            if (item.length < 0 || item.length > MAX_STORED_BYTES || position > fileBytes) {
                return Optional.empty();
            }
            if (item.length > 0) {
                items.add(item);
            }
        }
        return Optional.of(new AnswerBlock(origin, Bytes.of(header), items, proofPosition, proofBytes, position));
    }

    boolean hasProof() {
        return proofBytes > 0;
    }

    /** Empty if there is none, or it is damaged. */
    Optional<Bytes> proof(RandomAccessFile file) throws IOException {
        byte[] stored = bytes(file, proofPosition, proofBytes);
        return AnswerCipher.isIntact(header.toArray(), -1, stored)
                ? Optional.of(Bytes.of(Arrays.copyOf(stored, proofBytes - AnswerCipher.CHECKSUM_BYTES)))
                : Optional.empty();
    }

    /** Empty if it is damaged. */
    Optional<Bytes> answer(RandomAccessFile file, Item item, AnswerKey key, AnswerCipher cipher) throws IOException {
        byte[] stored = bytes(file, item.position, item.length);
        byte[] head = header.toArray();
        return head.length == HEADER_BYTES
                ? cipher.open(key, head, nonce(head, HEADER_BYTES - Integer.BYTES), item.index, stored)
                : cipher.openGcm(key, head, nonce(head, OLD_HEADER_BYTES), item.index, stored);
    }

    private static long nonce(byte[] header, int end) {
        return ByteBuffer.wrap(header).getLong(end - Long.BYTES);
    }

    private static byte[] bytes(RandomAccessFile file, long position, int length) throws IOException {
        byte[] bytes = new byte[length];
        file.seek(position);
        file.readFully(bytes);
        return bytes;
    }
}
