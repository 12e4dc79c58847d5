package computer.autonet.engine.work.training;

import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Commitment;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.client.Freshness;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.RefusedException;
import computer.autonet.client.encryption.ProjectCiphers;
import computer.autonet.client.encryption.Readers;
import computer.autonet.port.training.Examples;
import computer.autonet.protocol.account.KeyUse;
import computer.autonet.protocol.crypto.DerivedKeys;
import computer.autonet.protocol.crypto.Salt;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.project.NamedMembers;
import computer.autonet.protocol.project.OwnerData;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Stores an owner's data set in the network, and returns the terms that name it (OWNED-01, OWNED-17). */
public final class DatasetUpload {
    private final NetworkClient network;
    private final SigningKey owner;
    private final Identity projectOwner;
    private final Executor executor;

    /** @param executor loads and encrypts the shards */
    public DatasetUpload(NetworkClient network, SigningKey owner, Executor executor) {
        this(network, owner, owner.identity(), executor);
    }

    /** For a project that belongs to {@code projectOwner}, such as the organisation of the data's owner. */
    public DatasetUpload(NetworkClient network, SigningKey owner, Identity projectOwner, Executor executor) {
        this.projectOwner = projectOwner;
        this.network = network;
        this.owner = owner;
        this.executor = executor;
    }

    /**
     * Uploads one shard at a time. The same arguments give the same blobs. Fails with KEY_MISSING, before anything is stored, if
     * a member has registered no encryption key. Members use encrypted shards only in this owner's projects (OWNED-26).
     *
     * @param shard loads the shard with this index, from 0
     * @param members the only participants who may read the data; empty to publish it
     */
    public CompletionStage<OwnerData> upload(
            int shards, IntFunction<? extends Examples> shard, Examples validation, List<Identity> members) {
        return upload(shards, shard, validation, members, false);
    }

    /**
     * The same, optionally for a confidential project (OWNED-21). Its model must then be stored with {@link ProjectCiphers#models}.
     *
     * @throws IllegalArgumentException if a confidential project has no members
     */
    public CompletionStage<OwnerData> upload(
            int shards,
            IntFunction<? extends Examples> shard,
            Examples validation,
            List<Identity> members,
            boolean confidential) {
        if (confidential && members.isEmpty()) {
            throw new IllegalArgumentException("a confidential project needs named members");
        }
        List<Identity> named = members.stream().distinct().sorted().toList();
        if (shards < 1 || shards > OwnerData.MAX_SHARDS || named.size() > NamedMembers.MAX_MEMBERS) {
            return CompletableFuture.failedFuture(new RefusedException(
                    Code.INVALID_ARGUMENT.name(),
                    "the data set has " + shards + " shards and " + named.size() + " members",
                    "use 1 to " + OwnerData.MAX_SHARDS + " shards and at most " + NamedMembers.MAX_MEMBERS
                            + " members"));
        }
        CompletionStage<Access> access = named.isEmpty()
                ? CompletableFuture.completedFuture(new Access(ShardCodec.PUBLIC, Optional.empty()))
                : restrict(named, validation.id(), confidential);
        return access.thenCompose(granted -> Sequentially.each(
                        IntStream.rangeClosed(0, shards).boxed().toList(),
                        index -> put(() ->
                                granted.codec().encode(projectOwner, index < shards ? shard.apply(index) : validation)))
                .thenApply(ids -> new OwnerData(
                        ids.subList(0, shards),
                        ids.get(shards),
                        granted.members(),
                        false,
                        false,
                        Optional.empty(),
                        Optional.empty())));
    }

    private record Access(ShardCodec codec, Optional<NamedMembers> members) {}

    private CompletionStage<Access> restrict(List<Identity> members, BlobId validation, boolean confidential) {
        Optional<Identity> boundTo = Optional.of(projectOwner).filter(any -> confidential);
        return readerKeys(members, confidential ? nextOwnerKey() : encryptionKey(owner.identity()))
                .thenCompose(keys -> network.network().thenCompose(info -> {
                    Hash purpose = Commitment.tagged(
                                    confidential ? "autonet/confidential-dataset/1" : "autonet/dataset/1")
                            .with(validation.hash())
                            .withAll(keys.stream()
                                    .map(key -> Hash.digest(key.toArray()))
                                    .toList())
                            .hash();
                    Salt key = owner.salt(info.owned(Kind.ACCOUNT, projectOwner.address()), 0, "dataset/" + purpose);
                    return put(() -> ProjectCiphers.shares(key, keys, boundTo))
                            .thenApply(shares -> new Access(
                                    new ShardCodec(Optional.of(key)),
                                    Optional.of(new NamedMembers(members, shares, confidential))));
                }));
    }

    /** The members' encryption keys, and the owner's if it has one, so that it can repeat a training. */
    private CompletionStage<List<Bytes>> readerKeys(List<Identity> members, CompletionStage<Optional<Bytes>> ownerKey) {
        return Sequentially.each(
                        members,
                        member -> encryptionKey(member)
                                .thenApply(key -> key.orElseThrow(() -> new RefusedException(
                                        Code.KEY_MISSING.name(),
                                        "member " + member.brief() + " has registered no encryption key",
                                        "ask it to run: autonet key register --use encryption"))))
                .thenCombine(
                        ownerKey,
                        (keys, own) -> Stream.concat(keys.stream(), own.stream())
                                .distinct()
                                .toList());
    }

    /** The owner must be able to read its model, so it uses a key that follows from its identity and needs no registration. */
    private CompletionStage<Optional<Bytes>> nextOwnerKey() {
        Hash address = owner.identity().address();
        return network.network().thenCombine(network.at(Freshness.RECENT).account(address), (info, account) -> {
            int next = account.state().keys(KeyUse.ENCRYPTION).changes().size();
            return Optional.of(DerivedKeys.encryption(owner, info.owned(Kind.ACCOUNT, address), next)
                    .publicKey());
        });
    }

    private CompletionStage<Optional<Bytes>> encryptionKey(Identity who) {
        return Readers.key(network, who.address());
    }

    private CompletionStage<BlobId> put(Supplier<byte[]> content) {
        return CompletableFuture.supplyAsync(content, executor).thenCompose(bytes -> network.putBlob(owner, bytes));
    }
}
