package computer.autonet.protocol.task;

import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import java.util.List;
import java.util.Optional;

/** Decides how a seat proves that it replayed a training. */
public abstract sealed class WitnessPolicy {
    /** FORCE-01: the seats for which a solver must publish a check, ascending. */
    public abstract List<Identity> checkedSeats(List<Seat> seats);

    /** The losses that a solver must keep to make and open its checks. */
    public abstract Optional<float[]> lossesToKeep(float[] losses);

    /** FORCE-02. Each seat tests the checks of all seats, so that a solver cannot make one honest seat disagree with the rest. */
    public abstract boolean acceptsReplay(Optional<ReplayChecks> checks, Hash lossDigest);

    /** FORCE-05: the bond that a seat needs, as a multiple of its pay. */
    public abstract int seatBondInPays();

    /** FORCE-01: whether a share has exactly the required checks. */
    abstract boolean fits(List<Seat> seats, DataShare share);

    /** FORCE-02: whether a vote has exactly the required witnesses. */
    abstract boolean fits(TaskState.Evidence evidence, Identity seat, Vote vote);

    /** Votes carry no proof. */
    public static final class Unwitnessed extends WitnessPolicy {
        @Override
        public List<Identity> checkedSeats(List<Seat> seats) {
            return List.of();
        }

        @Override
        public Optional<float[]> lossesToKeep(float[] losses) {
            return Optional.empty();
        }

        @Override
        public boolean acceptsReplay(Optional<ReplayChecks> checks, Hash lossDigest) {
            return true;
        }

        @Override
        public int seatBondInPays() {
            return 0;
        }

        @Override
        boolean fits(List<Seat> seats, DataShare share) {
            return share.checks().isEmpty();
        }

        @Override
        boolean fits(TaskState.Evidence evidence, Identity seat, Vote vote) {
            return vote.witnesses().isEmpty();
        }
    }

    /** Solvers publish checks, some of them false, which expose a seat that copies them. */
    public static final class ForcedErrors extends WitnessPolicy {
        @Override
        public List<Identity> checkedSeats(List<Seat> seats) {
            return seats.stream().map(Seat::coordinator).sorted().toList();
        }

        @Override
        public Optional<float[]> lossesToKeep(float[] losses) {
            return Optional.of(losses);
        }

        @Override
        public boolean acceptsReplay(Optional<ReplayChecks> checks, Hash lossDigest) {
            return checks.filter(all -> all.areOpenedBy(all.witnesses(lossDigest)))
                    .isPresent();
        }

        @Override
        public int seatBondInPays() {
            return 2;
        }

        @Override
        boolean fits(List<Seat> seats, DataShare share) {
            return share.checks()
                    .filter(checks -> List.copyOf(checks.bySeat().keySet()).equals(checkedSeats(seats)))
                    .isPresent();
        }

        @Override
        boolean fits(TaskState.Evidence evidence, Identity seat, Vote vote) {
            return List.copyOf(vote.witnesses().keySet()).equals(vote.replayed())
                    && vote.witnesses().entrySet().stream()
                            .allMatch(witness -> evidence.checks(witness.getKey())
                                    .filter(checks -> checks.fits(seat, witness.getValue()))
                                    .isPresent());
        }
    }
}
