package computer.autonet.client.encryption;

import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.ProvedFacts;
import computer.autonet.client.Risk;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.KeyHistory;
import computer.autonet.protocol.account.KeyUse;
import computer.autonet.protocol.account.RegisteredKey;
import computer.autonet.protocol.crypto.DerivedKeys;
import computer.autonet.protocol.crypto.HybridKey;
import computer.autonet.protocol.crypto.SigningKey;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Who can read {@link SealedContent}: identities, by the encryption keys that they have registered (KEY-07) and signed (KEY-08). */
public final class Readers {
    private Readers() {}

    /** Waits for a checkpoint only if the keys have just changed. */
    private static CompletionStage<KeyHistory> history(NetworkClient client, Hash owner) {
        return ProvedFacts.current(client, view -> read(view, owner), keys -> keys);
    }

    /** For keys that the caller derives, or knows by their hash. */
    private static CompletionStage<KeyHistory> listed(NetworkClient client, Hash owner) {
        return read(client.live().accept(Risk.OMISSION), owner);
    }

    private static CompletionStage<KeyHistory> read(NetworkClient client, Hash owner) {
        return client.account(owner).thenApply(seen -> seen.state().keys(KeyUse.ENCRYPTION));
    }

    /** The key that others encrypt to now; absent if the owner has none. */
    public static CompletionStage<Optional<Bytes>> key(NetworkClient client, Hash owner) {
        return history(client, owner)
                .thenCompose(
                        keys -> signed(client, owner, keys.changes().stream().reduce((older, newer) -> newer).stream()))
                .thenApply(keys -> keys.stream().findFirst());
    }

    /** The owner's key with this hash, even if it has been replaced since. */
    public static CompletionStage<Optional<Bytes>> key(NetworkClient client, Hash owner, Hash keyHash) {
        return listed(client, owner)
                .thenCompose(keys -> signed(
                        client,
                        owner,
                        keys.changes().stream()
                                .filter(change ->
                                        Hash.digest(change.key().toArray()).equals(keyHash))
                                .limit(1)))
                .thenApply(keys -> keys.stream().findFirst());
    }

    /** The keys of these changes, without revocations. Fails unless the owner signed each. */
    private static CompletionStage<List<Bytes>> signed(
            NetworkClient client, Hash owner, Stream<RegisteredKey> changes) {
        return all(changes.filter(change -> !change.key().isEmpty())
                .map(change -> SignedKeys.registered(client, owner, change))
                .toList());
    }

    /** The keys of those owners who have one. */
    public static CompletionStage<List<Bytes>> keys(NetworkClient client, Collection<Hash> owners) {
        return all(owners.stream().distinct().map(owner -> key(client, owner)).toList())
                .thenApply(found -> found.stream().flatMap(Optional::stream).toList());
    }

    /**
     * The hashes of all keys that each of these owners ever had, without those who never had one. Nothing can be
     * encrypted to them.
     */
    public static CompletionStage<List<List<Hash>>> histories(NetworkClient client, Collection<Hash> owners) {
        return all(owners.stream().map(owner -> history(client, owner)).toList())
                .thenApply(found -> found.stream()
                        .map(keys -> keys.changes().stream()
                                .map(change -> Hash.digest(change.key().toArray()))
                                .toList())
                        .filter(keys -> !keys.isEmpty())
                        .toList());
    }

    /** All keys that a reader ever had for this: what was encrypted before the last change can still be read. */
    public static CompletionStage<List<HybridKey>> own(NetworkClient client, SigningKey reader) {
        Hash owner = reader.identity().address();
        return client.network().thenCompose(info -> {
            ProcessId account = info.owned(Kind.ACCOUNT, owner);
            return listed(client, owner)
                    .thenApply(keys -> IntStream.rangeClosed(0, keys.changes().size())
                            .mapToObj(change -> DerivedKeys.encryption(reader, account, change))
                            .toList());
        });
    }

    /** What somebody who never registered a key signs to have one. */
    public static CompletionStage<Optional<AccountCommand.RegisterKey>> missing(
            NetworkClient client, SigningKey reader) {
        return client.network()
                .thenCompose(info -> history(client, reader.identity().address())
                        .thenApply(keys -> keys.changes().isEmpty()
                                ? Optional.of(
                                        AccountCommand.RegisterKey.derived(KeyUse.ENCRYPTION, reader, info.id(), 0))
                                : Optional.empty()));
    }

    public static <T> CompletionStage<List<T>> all(List<? extends CompletionStage<T>> stages) {
        List<CompletableFuture<T>> futures =
                stages.stream().map(CompletionStage::toCompletableFuture).toList();
        return CompletableFuture.allOf(futures.toArray(CompletableFuture<?>[]::new))
                .thenApply(done -> futures.stream().map(CompletableFuture::join).toList());
    }
}
