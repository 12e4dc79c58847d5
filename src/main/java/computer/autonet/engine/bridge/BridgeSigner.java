package computer.autonet.engine.bridge;

import computer.autonet.audit.bridge.BridgeLog;
import computer.autonet.audit.bridge.CheckpointAuditor;
import computer.autonet.audit.bridge.Settlement;
import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.port.BridgeChain;
import computer.autonet.port.training.WorkStore;
import computer.autonet.protocol.bridge.Attestation;
import computer.autonet.protocol.bridge.BridgeState;
import computer.autonet.protocol.bridge.ChainEvent;
import computer.autonet.protocol.bridge.SignerSet;
import computer.autonet.protocol.bridge.VoteTopic;
import computer.autonet.protocol.committee.Certificate;
import java.util.List;
import java.util.Optional;

/** One seat of a bridge: reports the chain's events, and signs rotations, checkpoints and final rounds. */
public final class BridgeSigner {
    private final BridgeLog log;
    private final BridgeChain chain;
    private final CheckpointAuditor auditor;
    private final BridgeVoter voter;
    private final WorkStore signed;

    /** @param signed remembers the checkpoints that this key has signed */
    public BridgeSigner(
            BridgeLog log, BridgeChain chain, CheckpointAuditor auditor, BridgeVoter voter, WorkStore signed) {
        this.log = log;
        this.chain = chain;
        this.auditor = auditor;
        this.voter = voter;
        this.signed = signed;
    }

    public void turn() {
        BridgeState state = log.read();
        if (!state.signers().addresses().contains(voter.address())) {
            return;
        }
        List<ChainEvent> unreported = ConfirmedEvents.require(state, chain).stream()
                .skip(state.nextEvent())
                .limit(Attestation.MAX_ITEMS)
                .toList();
        long untilSeating = unreported.stream()
                .takeWhile(event -> !(event instanceof ChainEvent.Seated))
                .count();
        voter.vote(
                state,
                new Attestation.Events(
                        state.nextEvent(),
                        unreported.stream().limit(untilSeating + 1).toList()));
        List<Certificate> due = state.awaitsCheckpoint() ? auditor.certificatesFrom(state.dueMillis()) : List.of();
        // Bonds cost one request per candidate, so they are read only when there is a checkpoint to sign.
        if (!due.isEmpty()) {
            rotation(state, chain).ifPresent(next -> voter.vote(state, next));
            signCheckpoint(state, due);
        }
        auditor.latest()
                .ifPresent(settlement -> voter.vote(
                        state,
                        new Attestation.FinalRounds(settlement.finalRounds().stream()
                                .filter(round -> round.round() > state.latestRound(round.project()))
                                .limit(Attestation.MAX_ITEMS)
                                .toList())));
    }

    /** BRIDGE-08: the rotation that the bonds on the chain call for. */
    static Optional<Attestation.Rotation> rotation(BridgeState state, BridgeChain chain) {
        Amount bond = state.terms().orElseThrow().bond();
        List<Bytes> bonded = state.members().candidates().stream()
                .filter(candidate -> chain.isBonded(candidate, bond))
                .toList();
        return Optional.of(new Attestation.Rotation(SignerSet.of(state.signers().number() + 1, bonded, bond)))
                .filter(rotation -> !bonded.equals(state.signers().addresses()) && rotation.fits(state));
    }

    /** BRIDGE-11: every honest signer derives the same checkpoint, so no proposer is needed. */
    private void signCheckpoint(BridgeState state, List<Certificate> due) {
        if (state.votes().stream()
                        .anyMatch(vote -> vote.topic() == VoteTopic.CHECKPOINT
                                && vote.signer().equals(voter.address()))
                || !isCurrent(state)) {
            return;
        }
        Hash slot = state.lastCheckpoint();
        for (Certificate certificate : due) {
            Settlement settlement = auditor.settle(certificate);
            var checkpoint = new Attestation.Checkpoint(
                    settlement.roots(state.lastEpoch() + 1, state.lastCheckpoint()),
                    settlement.bridge().leafCount());
            Hash id = checkpoint.digest(state);
            if (!wasRejected(state, id)) {
                remember(slot, id);
                voter.vote(state, checkpoint);
                return;
            }
            slot = Hash.digest(slot.toArray(), id.toArray());
        }
    }

    /** Whether the process has applied every event that decides the next epoch and its signers. */
    private boolean isCurrent(BridgeState state) {
        List<ChainEvent> events = chain.events();
        return events.size() >= state.nextEvent()
                && events.stream()
                        .skip(state.nextEvent())
                        .noneMatch(event -> event instanceof ChainEvent.Anchored || event instanceof ChainEvent.Seated);
    }

    /** An accepted checkpoint whose epoch is due again was rejected, and the signers were seated after that. */
    private boolean wasRejected(BridgeState state, Hash id) {
        return chain.events().stream()
                .limit(state.nextEvent())
                .anyMatch(event -> event instanceof ChainEvent.Anchored anchored
                        && anchored.id().equals(id));
    }

    /** Two signatures for one epoch and parent cost the whole bond. */
    private void remember(Hash slot, Hash id) {
        String key = "checkpoint-" + voter.address().toHex() + "-" + slot.toHex();
        signed.save(key, id.toArray());
        if (!signed.load(key).map(Hash::of).equals(Optional.of(id))) {
            throw new IllegalStateException(
                    "ALREADY_SIGNED: this key signed another checkpoint for the epoch that is due; "
                            + "restore the logs that it had then, or have the key replaced");
        }
    }
}
