package computer.autonet.client;

import computer.autonet.base.Hash;
import computer.autonet.protocol.committee.CommitteeState;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.RulesFeature;

/** A genuine checkpoint, with the time and law of its batch and the validator set that it certifies. */
public record VerifiedCheckpoint(
        long number, Hash stateRoot, long atMillis, Law law, CommitteeState validators, TrustedCheckpoint trusted) {
    /** After a dropped proposal, honest validators may wait a heartbeat before the next. */
    private static final int HEARTBEATS = 3;

    public Hash id() {
        return trusted.id();
    }

    /** PROOF-04. Under earlier rules an idle network makes no checkpoints, so age shows nothing. */
    boolean isRecent(long nowMillis) {
        return !RulesFeature.IDLE_CHECKPOINTS.isEnacted(law)
                || nowMillis - atMillis <= HEARTBEATS * law.get(Parameter.HEARTBEAT);
    }
}
