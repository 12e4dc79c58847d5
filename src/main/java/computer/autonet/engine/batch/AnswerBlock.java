package computer.autonet.engine.batch;

import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.port.market.Pieces;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;

/**
 * The answers of one piece in a file of the {@link AnswerCache}. A block has the number of answers, their origin, a random nonce,
 * each answer's name and length, and then the answers. Each is encrypted with AES-GCM under its own {@link AnswerKey}, which also
 * authenticates the origin, so a damaged answer is a missing one.
 */
record AnswerBlock(AnswerCache.Source origin, Bytes header, List<AnswerBlock.Item> items, long end) {
    private static final int NONCE_BYTES = 8;
    private static final int HEADER_BYTES = Integer.BYTES + Hash.SIZE + Long.BYTES + NONCE_BYTES;
    private static final int ITEM_BYTES = AnswerKey.ID_BYTES + Integer.BYTES;
    private static final int TAG_BYTES = 16;

    record Item(AnswerKey.Name name, int index, long position, int length) {}

    static Cipher newCipher() {
        try {
            return Cipher.getInstance("AES/GCM/NoPadding");
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has AES-GCM", e);
        }
    }

    static byte[] encode(
            AnswerCache.Source origin, List<AnswerKey> keys, List<Bytes> answers, Cipher cipher, long nonce) {
        byte[] header = ByteBuffer.allocate(HEADER_BYTES)
                .putInt(keys.size())
                .put(origin.provider().toArray())
                .putLong(origin.share())
                .putLong(nonce)
                .array();
        ByteBuffer index = ByteBuffer.allocate(ITEM_BYTES * keys.size());
        for (int i = 0; i < keys.size(); i++) {
            keys.get(i).name().write(index);
            index.putInt(answers.get(i).size() + TAG_BYTES);
        }
        var block = new ByteArrayOutputStream();
        block.writeBytes(header);
        block.writeBytes(index.array());
        for (int i = 0; i < keys.size(); i++) {
            byte[] answer = answers.get(i).toArray();
            block.writeBytes(crypt(cipher, Cipher.ENCRYPT_MODE, keys.get(i), header, i, answer)
                    .orElseThrow());
        }
        return block.toByteArray();
    }

    /** Reads a block without its answers; empty at the end of the file, and where a block is incomplete. */
    static Optional<AnswerBlock> read(RandomAccessFile file, long start, long fileBytes) throws IOException {
        if (fileBytes - start < HEADER_BYTES) {
            return Optional.empty();
        }
        byte[] header = bytes(file, start, HEADER_BYTES);
        var fields = ByteBuffer.wrap(header);
        int count = fields.getInt();
        long position = start + HEADER_BYTES + (long) count * ITEM_BYTES;
        if (count < 1 || count > Pieces.MAX_ROWS || position > fileBytes) {
            return Optional.empty();
        }
        var index = ByteBuffer.wrap(bytes(file, start + HEADER_BYTES, count * ITEM_BYTES));
        List<Item> items = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            var item = new Item(AnswerKey.Name.read(index), i, position, index.getInt());
            position += item.length;
            if (item.length < TAG_BYTES || item.length > Pieces.MAX_BYTES + TAG_BYTES || position > fileBytes) {
                return Optional.empty();
            }
            items.add(item);
        }
        byte[] provider = new byte[Hash.SIZE];
        fields.get(provider);
        var origin = new AnswerCache.Source(Hash.of(provider), fields.getLong());
        return Optional.of(new AnswerBlock(origin, Bytes.of(header), items, position));
    }

    Optional<Bytes> answer(RandomAccessFile file, Item item, AnswerKey key, Cipher cipher) throws IOException {
        byte[] stored = bytes(file, item.position, item.length);
        return crypt(cipher, Cipher.DECRYPT_MODE, key, header.toArray(), item.index, stored)
                .map(Bytes::of);
    }

    private static byte[] bytes(RandomAccessFile file, long position, int length) throws IOException {
        byte[] bytes = new byte[length];
        file.seek(position);
        file.readFully(bytes);
        return bytes;
    }

    private static Optional<byte[]> crypt(
            Cipher cipher, int mode, AnswerKey key, byte[] header, int index, byte[] content) {
        byte[] nonce = ByteBuffer.allocate(NONCE_BYTES + Integer.BYTES)
                .put(header, HEADER_BYTES - NONCE_BYTES, NONCE_BYTES)
                .putInt(index)
                .array();
        try {
            cipher.init(mode, key.secret(), new GCMParameterSpec(Byte.SIZE * TAG_BYTES, nonce));
            cipher.updateAAD(header);
            return Optional.of(cipher.doFinal(content));
        } catch (AEADBadTagException damaged) {
            return Optional.empty();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the key and the nonce have valid sizes", e);
        }
    }
}
