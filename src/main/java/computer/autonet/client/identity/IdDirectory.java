package computer.autonet.client.identity;

import computer.autonet.base.Causes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.NetworkInfo;
import computer.autonet.client.ProvedFacts;
import computer.autonet.client.RefusedException;
import computer.autonet.codec.StateProof;
import computer.autonet.protocol.autoid.AutoId;
import computer.autonet.protocol.autoid.AutoidState;
import computer.autonet.protocol.autoid.IdLineage;
import computer.autonet.protocol.process.Code;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Reads single Auto IDs from a gateway, at a cost that hardly depends on the size of their tree. Calls block. */
public final class IdDirectory {
    private final NetworkClient client;
    private final Function<CompletionStage<StateProof>, StateProof> await;

    public IdDirectory(NetworkClient client) {
        this(client, stage -> stage.toCompletableFuture().join());
    }

    /** @param await waits for an answer, with the caller's timeout */
    public IdDirectory(NetworkClient client, Function<CompletionStage<StateProof>, StateProof> await) {
        this.client = client;
        this.await = await;
    }

    public Optional<IdLineage> lineage(AutoId id) {
        return IdLineage.of(
                id.path(),
                key -> Optional.ofNullable(
                        read(id.tree(), "domain.rows", key).rows().get(key)));
    }

    /** The id in a tree that has or had this key. */
    public Optional<AutoId> byKey(ProcessId tree, Identity key) {
        return Optional.ofNullable(
                        read(tree, "domain.keys", key.address()).keys().get(key))
                .map(path -> new AutoId(tree, path));
    }

    /**
     * Verifies a chain at the network's current time. The caller must know, as from a TLS handshake, that the peer has the key.
     *
     * @throws RefusedException with the reason as its code
     */
    public IdChainVerifier.Verified verify(List<X509Certificate> chain) {
        NetworkInfo network = client.network().toCompletableFuture().join();
        return new IdChainVerifier(network.id(), this::lineage).verify(chain, network.nowMillis());
    }

    private static AutoidState state(StateProof proof) {
        return (AutoidState) proof.check().state().domain();
    }

    private static List<Map<?, ?>> ids(AutoidState state) {
        return List.of(state.rows(), state.keys());
    }

    private AutoidState read(ProcessId tree, String table, Hash key) {
        try {
            // Payments keep a tree's log busy, and change no id.
            return state(await.apply(ProvedFacts.current(
                    client, view -> view.proof(tree, table, key.bytes()), proof -> ids(state(proof)))));
        } catch (RefusedException | CompletionException e) {
            if (Causes.of(e) instanceof RefusedException refused && refused.is(Code.NO_SUCH_PROCESS)) {
                return AutoidState.NONE;
            }
            throw e;
        }
    }
}
