package computer.autonet.engine.work.training;

import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.client.encryption.BlobCipher;
import computer.autonet.client.encryption.ProjectCiphers;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.Examples;
import computer.autonet.port.training.ModelDefinition;
import computer.autonet.protocol.crypto.Salt;
import computer.autonet.protocol.crypto.Sealing;
import computer.autonet.protocol.task.Sample;
import computer.autonet.protocol.task.Update;
import java.util.Optional;

/**
 * Converts between examples and the blobs in which an owner stores them (OWNED-17).
 *
 * @param key the data key; empty if the data is public
 * @param local whether it reads the larger shards of a training on this machine (LEARN-17)
 */
public record ShardCodec(Optional<Salt> key, boolean local) {
    static final ShardCodec PUBLIC = new ShardCodec(Optional.empty());

    ShardCodec(Optional<Salt> key) {
        this(key, false);
    }

    public static ShardCodec of(ProjectCiphers ciphers) {
        return new ShardCodec(ciphers.data().key());
    }

    /** An upper bound on the size of a shard's blob. */
    long maxBytes(ModelDefinition model) {
        return (local ? EncodedExamples.MAX_LOCAL_BYTES : model.maxBytes(Integer.MAX_VALUE))
                + Hash.SIZE
                + Sealing.OVERHEAD;
    }

    byte[] encode(Identity owner, Examples examples) {
        return new BlobCipher(key).encryptFor(owner, examples.toBytes());
    }

    /** Empty if the blob cannot be decrypted or parsed, or if the model cannot use its examples. */
    public Optional<Examples> decode(byte[] blob, ModelDefinition model) {
        return examples(new BlobCipher(key).decrypt(blob), model);
    }

    /** OWNED-26: also empty if somebody else encrypted the shard for their own projects. */
    Optional<Examples> decodeFor(Identity owner, byte[] blob, ModelDefinition model) {
        return examples(new BlobCipher(key).decryptFor(owner, blob), model);
    }

    private Optional<Examples> examples(Optional<byte[]> plaintext, ModelDefinition model) {
        return plaintext
                .flatMap(bytes -> local && bytes.length > EncodedExamples.MAX_BYTES
                        ? Optional.<Examples>of(EncodedExamples.wrapLocal(bytes))
                        : ParticipantContext.examples(bytes))
                .filter(examples -> examples.count() > 0 && model.accepts(examples));
    }

    public static Optional<byte[]> decrypt(Salt salt, byte[] ciphertext) {
        return Sealing.open(salt, ciphertext) instanceof Sealing.Opened.Plaintext plaintext
                ? Optional.of(plaintext.bytes())
                : Optional.empty();
    }

    /** The key of a solver's run. Optimiser moments leak gradients, so only those who may read the data can derive it. */
    Salt runKey(Update update, Sample sample) {
        Salt open = Salt.of(update.salt().toArray()).bound(sample.seed());
        return key.map(secret -> secret.bound(open.hash())).orElse(open);
    }
}
