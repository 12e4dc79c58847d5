package computer.autonet.engine.bridge;

import computer.autonet.base.Bytes;
import computer.autonet.base.Causes;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.RefusedException;
import computer.autonet.protocol.bridge.Attestation;
import computer.autonet.protocol.bridge.BridgeCommand;
import computer.autonet.protocol.bridge.BridgeState;
import computer.autonet.protocol.crypto.Secp256k1Key;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.process.Code;
import java.util.concurrent.CompletionException;

/** Delivers the votes of one chain key to a bridge. */
public record BridgeVoter(NetworkClient network, SigningKey sender, ProcessId bridge, Secp256k1Key key) {
    private static final long TIMEOUT_MILLIS = 60_000;

    Bytes address() {
        return key.ethereumAddress();
    }

    /** Does nothing if the vote is recorded, or was overtaken by a quorum. */
    public void vote(BridgeState state, Attestation statement) {
        if (!statement.fits(state) || state.signatures(statement).containsKey(address())) {
            return;
        }
        var command = BridgeCommand.Attest.signed(bridge, state, statement, key, sender.identity());
        try {
            network.timer()
                    .await(network.timer()
                            .within(
                                    TIMEOUT_MILLIS,
                                    network.submit(sender, bridge, command).toCompletableFuture()));
        } catch (CompletionException e) {
            if (!(Causes.of(e) instanceof RefusedException refused
                    && (refused.is(Code.WRONG_PHASE) || refused.is(Code.ALREADY_DONE)))) {
                throw e;
            }
        }
    }
}
