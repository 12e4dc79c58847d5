package computer.autonet.engine.work.training;

import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.client.NetworkClient;
import computer.autonet.port.training.Examples;
import computer.autonet.port.training.ModelDefinition;
import computer.autonet.protocol.account.KeyUse;
import computer.autonet.protocol.crypto.DerivedKeys;
import computer.autonet.protocol.crypto.Salt;
import computer.autonet.protocol.crypto.SaltShares;
import computer.autonet.protocol.crypto.Sealing;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.project.NamedMembers;
import computer.autonet.protocol.task.Sample;
import computer.autonet.protocol.task.Update;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.stream.IntStream;

/**
 * Converts between examples and the blobs in which an owner stores them (OWNED-17).
 *
 * @param key the data key; empty if the data is public
 */
record ShardCodec(Optional<Salt> key) {
    static final ShardCodec PUBLIC = new ShardCodec(Optional.empty());

    /** The largest blob of key shares: one for each member, and one for the owner. */
    static final int MAX_KEYS_BYTES = SaltShares.size(NamedMembers.MAX_MEMBERS + 1);

    /** An upper bound on the size of a shard's blob. */
    static long maxBytes(ModelDefinition model) {
        return model.maxBytes(Integer.MAX_VALUE) + Hash.SIZE + Sealing.OVERHEAD;
    }

    /** The codec of a member; empty unless one of the encryption keys that it has ever registered opens the shares. */
    static CompletionStage<Optional<ShardCodec>> unlock(
            NetworkClient network, SigningKey member, byte[] shares, Executor executor) {
        Hash address = member.identity().address();
        return network.network()
                .thenCombineAsync(
                        network.account(address),
                        (info, account) -> IntStream.range(
                                        0,
                                        account.state()
                                                .keys(KeyUse.ENCRYPTION)
                                                .changes()
                                                .size())
                                .mapToObj(index ->
                                        DerivedKeys.encryption(member, info.owned(Kind.ACCOUNT, address), index))
                                .map(own -> SaltShares.open(own, SaltShares.holders(shares), shares))
                                .filter(Optional::isPresent)
                                .map(ShardCodec::new)
                                .findFirst(),
                        executor);
    }

    byte[] encode(Examples examples) {
        byte[] plaintext = examples.toBytes();
        if (key.isEmpty()) {
            return plaintext;
        }
        // A keyed hash of the content: it differs between shards, and does not let outsiders confirm a guess.
        Hash nonce = key.get().bound(Hash.digest(plaintext)).hash();
        byte[] ciphertext = Sealing.seal(key.get().bound(nonce), plaintext);
        return ByteBuffer.allocate(Hash.SIZE + ciphertext.length)
                .put(nonce.toArray())
                .put(ciphertext)
                .array();
    }

    /** Empty if the blob cannot be decrypted or parsed, or if the model cannot use its examples. */
    Optional<Examples> decode(byte[] blob, ModelDefinition model) {
        return plaintext(blob)
                .flatMap(ParticipantContext::examples)
                .filter(examples -> examples.count() > 0 && model.accepts(examples));
    }

    private Optional<byte[]> plaintext(byte[] blob) {
        if (key.isEmpty()) {
            return Optional.of(blob);
        }
        return blob.length < Hash.SIZE
                ? Optional.empty()
                : decrypt(
                        key.get().bound(Hash.of(Arrays.copyOf(blob, Hash.SIZE))),
                        Arrays.copyOfRange(blob, Hash.SIZE, blob.length));
    }

    static Optional<byte[]> decrypt(Salt salt, byte[] ciphertext) {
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
