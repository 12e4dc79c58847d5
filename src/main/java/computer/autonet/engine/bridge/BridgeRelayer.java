package computer.autonet.engine.bridge;

import computer.autonet.audit.bridge.BridgeLog;
import computer.autonet.base.Bytes;
import computer.autonet.base.LruMap;
import computer.autonet.port.BridgeChain;
import computer.autonet.protocol.bridge.AnchorStatus;
import computer.autonet.protocol.bridge.AnchoredCheckpoint;
import computer.autonet.protocol.bridge.Attestation;
import computer.autonet.protocol.bridge.BridgeState;
import computer.autonet.protocol.bridge.VoteTopic;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/** BRIDGE-12: carries signed rotations and checkpoints to the chain, and finalizes them. It needs no seat, and keeps nothing across restarts. */
public final class BridgeRelayer {
    private final BridgeLog log;
    private final BridgeChain chain;
    private final int patience;
    private final Map<String, Integer> turnsWaited = new LruMap<>(16);

    /** @param patience turns for which a transaction is left to other relayers, so that they do not all pay for it */
    public BridgeRelayer(BridgeLog log, BridgeChain chain, int patience) {
        this.log = log;
        this.chain = chain;
        this.patience = patience;
    }

    public void turn() {
        BridgeState state = log.read();
        if (state.closed()) {
            return;
        }
        finalizeNext(state);
        boolean rotating = state.votes().stream().anyMatch(vote -> vote.topic() == VoteTopic.ROTATION);
        if (!state.isActive()
                || !(rotating || state.signed().isPresent())
                || chain.signerSetNumber() != state.signers().number()) {
            return;
        }
        Optional<Attestation.Rotation> rotation = (rotating
                        ? BridgeSigner.rotation(state, chain)
                        : Optional.<Attestation.Rotation>empty())
                .filter(next -> state.signers().isQuorum(state.signatures(next).keySet()));
        if (rotation.isEmpty()) {
            state.signed().ifPresent(checkpoint -> submit(state, checkpoint));
        } else if (isOurTurn("rotate " + state.signers().number())) {
            chain.rotate(rotation.get().next(), state.signers(), state.signatures(rotation.get()));
        }
    }

    private void finalizeNext(BridgeState state) {
        long epoch = chain.lastFinalEpoch() + 1;
        AnchoredCheckpoint next = state.checkpoints().get(epoch);
        if (next != null
                && chain.nowSeconds() > next.untilSeconds()
                && chain.status(next.id()).equals(Optional.of(AnchorStatus.PENDING))
                && isOurTurn("finalize " + epoch)) {
            chain.finalizeEpoch(epoch);
        }
    }

    private void submit(BridgeState state, Attestation.Checkpoint checkpoint) {
        if (chain.lastEpoch() != state.lastEpoch() || !isOurTurn("submit " + checkpoint.digest(state))) {
            return;
        }
        SortedMap<Bytes, Bytes> signatures = state.signatures(checkpoint);
        state.signers().seats().stream()
                .filter(seat -> !chain.isBonded(seat.address(), seat.weight()))
                .forEach(seat -> signatures.remove(seat.address()));
        if (state.signers().isQuorum(signatures.keySet())) {
            chain.submit(checkpoint.roots(), state.signers(), signatures);
        }
    }

    private boolean isOurTurn(String transaction) {
        return turnsWaited.merge(transaction, 1, Integer::sum) > patience;
    }
}
