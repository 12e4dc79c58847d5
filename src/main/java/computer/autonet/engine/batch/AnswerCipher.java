package computer.autonet.engine.batch;

import computer.autonet.base.Bytes;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.Optional;
import java.util.zip.CRC32C;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.IvParameterSpec;
import org.jspecify.annotations.Nullable;

/**
 * Encrypts each kept answer under its own {@link AnswerKey} (BATCH-13), with AES-CTR and a CRC-32C that also covers its block's
 * header. The checksum only has to find damage, because the folder is private, and GCM is slow to set up for each row. For one thread
 * at a time.
 */
final class AnswerCipher {
    static final int CHECKSUM_BYTES = Integer.BYTES;
    static final int GCM_TAG_BYTES = 16;

    private static final int AES_BYTES = 16;

    private @Nullable Cipher ctr;
    private @Nullable Cipher gcm;

    /** Appends the encrypted answer and its checksum to {@code out}. */
    void seal(AnswerKey key, byte[] header, long nonce, int index, Bytes answer, ByteBuffer out) {
        byte[] sealed = crypt(key, nonce, index, answer.toArray(), answer.size());
        out.put(sealed).putInt(checksum(header, index, sealed, sealed.length));
    }

    /** Empty if it is damaged. */
    Optional<Bytes> open(AnswerKey key, byte[] header, long nonce, int index, byte[] stored) {
        return isIntact(header, index, stored)
                ? Optional.of(Bytes.of(crypt(key, nonce, index, stored, stored.length - CHECKSUM_BYTES)))
                : Optional.empty();
    }

    private byte[] crypt(AnswerKey key, long nonce, int index, byte[] content, int length) {
        try {
            if (ctr == null) {
                ctr = Cipher.getInstance("AES/CTR/NoPadding");
            }
            ctr.init(Cipher.ENCRYPT_MODE, key.secret(), new IvParameterSpec(start(AES_BYTES, nonce, index)));
            return ctr.doFinal(content, 0, length);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has AES-CTR", e);
        }
    }

    private static byte[] start(int size, long nonce, int index) {
        return ByteBuffer.allocate(size).putLong(nonce).putInt(index).array();
    }

    /** Reads an answer that release 0.6 has kept; empty if it is damaged. */
    Optional<Bytes> openGcm(AnswerKey key, byte[] header, long nonce, int index, byte[] stored) {
        if (stored.length < GCM_TAG_BYTES) {
            return Optional.empty();
        }
        try {
            if (gcm == null) {
                gcm = Cipher.getInstance("AES/GCM/NoPadding");
            }
            byte[] start = start(Long.BYTES + Integer.BYTES, nonce, index);
            gcm.init(Cipher.DECRYPT_MODE, key.secret(), new GCMParameterSpec(Byte.SIZE * GCM_TAG_BYTES, start));
            gcm.updateAAD(header);
            return Optional.of(Bytes.of(gcm.doFinal(stored)));
        } catch (AEADBadTagException damaged) {
            return Optional.empty();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has AES-GCM", e);
        }
    }

    static int checksum(byte[] header, int index, byte[] content, int length) {
        var crc = new CRC32C();
        crc.update(header);
        crc.update(content, 0, length);
        return (int) crc.getValue() ^ index;
    }

    /** Whether the bytes end with the {@link #checksum} of the others. */
    static boolean isIntact(byte[] header, int index, byte[] stored) {
        int length = stored.length - CHECKSUM_BYTES;
        return length >= 0 && ByteBuffer.wrap(stored).getInt(length) == checksum(header, index, stored, length);
    }
}
