package computer.autonet.client.internal;

import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.client.Freshness;
import computer.autonet.client.NetworkClient;
import computer.autonet.protocol.solver.ProviderRecord;
import computer.autonet.protocol.solver.SolverState;
import java.util.concurrent.CompletionStage;

/** Reads providers' reputations (SOLV-06, SOLV-07). */
public final class ProviderRecords {
    private ProviderRecords() {}

    /** A provider's record, which may be empty. A verifying client gets that of a recent checkpoint, so a gateway cannot hide an older conviction. */
    public static CompletionStage<ProviderRecord> read(NetworkClient client, Hash provider) {
        return client.network()
                .thenCompose(network ->
                        client.at(Freshness.RECENT).state(network.owned(Kind.SOLVER, provider), SolverState.class))
                .thenApply(state -> state.map(SolverState::provider).orElse(ProviderRecord.NONE));
    }
}
