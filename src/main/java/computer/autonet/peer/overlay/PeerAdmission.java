package computer.autonet.peer.overlay;

import computer.autonet.base.Hash;
import computer.autonet.port.Accounts;
import computer.autonet.protocol.overlay.Card;
import computer.autonet.protocol.overlay.ProviderStake;
import computer.autonet.protocol.process.Refusal;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Decides whether an unknown node may join this node's overlay. */
public interface PeerAdmission {
    /** Why not; empty if it does. */
    CompletionStage<Optional<Refusal>> against(Card node);

    /** Anybody who answers. */
    static PeerAdmission open() {
        return node -> CompletableFuture.completedFuture(Optional.empty());
    }

    /** OVER-13, OVER-15: who has locked a stake, at the place that the next beacon gave it. */
    static PeerAdmission staked(Accounts accounts, Hash network, InstantSource clock) {
        return node -> accounts.of(node.identity().address())
                .thenApply(account -> ProviderStake.against(account, network, node.beacon(), clock.millis()));
    }
}
