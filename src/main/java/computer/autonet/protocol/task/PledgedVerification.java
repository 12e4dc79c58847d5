package computer.autonet.protocol.task;

import computer.autonet.base.Hash;
import java.util.List;
import java.util.Optional;

/** Solvers send their pledged data to the committee, which replays and scores their updates (TASK-15, TASK-16). */
public final class PledgedVerification extends VerificationPolicy {
    private final boolean openData;

    /** @param openData whether solvers publish the key of their data */
    public PledgedVerification(ReplayScope scope, WitnessPolicy witnesses, boolean openData) {
        super(scope, witnesses);
        this.openData = openData;
    }

    @Override
    public boolean needsSolversData() {
        return true;
    }

    @Override
    public Optional<Hash> publishedKey(Hash dataKey) {
        return openData ? Optional.of(dataKey) : Optional.empty();
    }

    @Override
    boolean acceptsShare(List<Seat> seats, DataShare share) {
        return share.dataKey().isPresent() == openData && witnesses().fits(seats, share);
    }
}
