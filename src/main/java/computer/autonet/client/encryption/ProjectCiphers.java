package computer.autonet.client.encryption;

import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Causes;
import computer.autonet.base.Commitment;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.RefusedException;
import computer.autonet.client.Risk;
import computer.autonet.protocol.account.KeyUse;
import computer.autonet.protocol.crypto.DerivedKeys;
import computer.autonet.protocol.crypto.Salt;
import computer.autonet.protocol.crypto.SaltShares;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.project.NamedMembers;
import computer.autonet.protocol.project.ProjectAccess;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * The ciphers of one project, chosen once from its terms. Code that reads or writes the project's blobs uses them, and does not ask
 * whether they encrypt.
 *
 * @param data for shards and opened traces (OWNED-17)
 * @param models for models, updates, frozen weights and preprocessing (OWNED-23)
 */
public record ProjectCiphers(BlobCipher data, BlobCipher models) {
    public static final ProjectCiphers PUBLIC = new ProjectCiphers(BlobCipher.PLAIN, BlobCipher.PLAIN);

    /** The largest blob of key shares: one for each member, and one for the owner. */
    public static final int MAX_SHARES_BYTES = SaltShares.size(NamedMembers.MAX_MEMBERS + 1);

    private static final Hash MODEL_KEY = Hash.digest("autonet/model-key/1");

    /** The data key, encrypted to each reader's public key. */
    public static byte[] shares(Salt dataKey, List<Bytes> readers, Optional<Identity> confidentialOwner) {
        return SaltShares.of(dataKey, readers, purpose(confidentialOwner));
    }

    /** OWNED-22: otherwise a stranger could name the same blobs in a project of its own, and have the members publish a model. */
    private static Optional<Hash> purpose(Optional<Identity> confidentialOwner) {
        return confidentialOwner.map(owner -> Commitment.tagged("autonet/confidential/1")
                .with(owner.address())
                .hash());
    }

    /**
     * Empty unless the shares are for {@code reader} and for this kind of project. It tries every encryption key that the reader has
     * registered, and the next one, which an owner uses without registering it.
     */
    public static CompletionStage<Optional<ProjectCiphers>> open(
            NetworkClient network,
            SigningKey reader,
            byte[] shares,
            Optional<Identity> confidentialOwner,
            Executor executor) {
        Hash address = reader.identity().address();
        return network.network()
                .thenCombineAsync(
                        network.live().accept(Risk.OMISSION).account(address),
                        (info, account) -> IntStream.rangeClosed(
                                        0,
                                        account.state()
                                                .keys(KeyUse.ENCRYPTION)
                                                .changes()
                                                .size())
                                .mapToObj(index ->
                                        DerivedKeys.encryption(reader, info.owned(Kind.ACCOUNT, address), index))
                                .flatMap(
                                        own -> SaltShares.open(
                                                own, SaltShares.holders(shares), shares, purpose(confidentialOwner))
                                                .stream())
                                .findFirst()
                                .map(key -> new ProjectCiphers(
                                        new BlobCipher(Optional.of(key)),
                                        new BlobCipher(confidentialOwner.map(owner -> key.bound(MODEL_KEY))))),
                        executor);
    }

    /**
     * Downloads and opens the key, if the project has one. Fails with DATA_ENCRYPTED or MODEL_CONFIDENTIAL unless the reader is a member
     * or the owner, and with NO_DATA if the key's blob is gone.
     *
     * @param reader called only if there is a key
     */
    public static CompletionStage<ProjectCiphers> unlock(
            NetworkClient network, ProjectAccess access, Supplier<Optional<SigningKey>> reader, Executor executor) {
        if (access.keys().isEmpty()) {
            return CompletableFuture.completedFuture(PUBLIC);
        }
        BlobId id = access.keys().get();
        return reader.get()
                .map(key -> download(network, id)
                        .thenCompose(shares -> open(network, key, shares, access.confidentialOwner(), executor)))
                .orElseGet(() -> CompletableFuture.completedFuture(Optional.empty()))
                .thenApply(opened -> opened.orElseThrow(() -> locked(access)));
    }

    private static CompletionStage<byte[]> download(NetworkClient network, BlobId id) {
        return network.getBlob(id, MAX_SHARES_BYTES)
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(
                        Causes.of(failure) instanceof RefusedException refused
                                        && refused.code().equals("NO_SUCH_BLOB")
                                ? new RefusedException(
                                        "NO_DATA",
                                        "the blob " + id + " with the project's key is missing",
                                        "ask the project's owner to upload it again")
                                : failure));
    }

    private static RefusedException locked(ProjectAccess access) {
        return access.isConfidential()
                ? new RefusedException(
                        "MODEL_CONFIDENTIAL",
                        "the project's data and models are encrypted to its owner and members",
                        "name one of them with --as")
                : new RefusedException(
                        "DATA_ENCRYPTED",
                        "the project's data is encrypted to its members",
                        "name a member's identity with --as");
    }

    /** OWNED-25: the refusal of a service that would have to read a confidential model. */
    public static RefusedException notServed() {
        return new RefusedException(
                "MODEL_CONFIDENTIAL",
                "the project is confidential, so only its owner and members can run its models",
                "as its owner or a member, save the model with train --resume PROJECT --as NAME, then use predict or serve; others can buy answers from them with infer --market");
    }
}
