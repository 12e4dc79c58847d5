package computer.autonet.protocol.project;

import computer.autonet.base.ProcessId;
import computer.autonet.protocol.challenge.ChallengeTerms;
import java.util.List;
import java.util.Optional;

/** Decides when a published round is paid and becomes final. */
public abstract sealed class SettlementPolicy {
    /** The court that can overturn a published round and slash its members. */
    public abstract Optional<ProcessId> court();

    /** Whether a round's shared data, sample and signers are still needed after it is decided. */
    public abstract boolean keepsEvidence();

    /** How long after a round a stake can be slashed for it. */
    abstract long liabilityMillis();

    /** The bond that a seat needs, as a multiple of its pay. */
    abstract int seatBondInPays();

    /** The signers of another average that are slashed at once. */
    abstract List<MemberKey> slashedAtPublication(ProjectCommand.Published published);

    /** Pays or holds a round's earnings, and returns those paid now. */
    abstract List<Earning> settle(
            ProjectTransition progress,
            Stage.Averaging averaging,
            ProjectCommand.Published published,
            List<Earning> earnings);

    /** PROJ-10: a round is final when it is published. */
    static final class Immediate extends SettlementPolicy {
        @Override
        public Optional<ProcessId> court() {
            return Optional.empty();
        }

        @Override
        public boolean keepsEvidence() {
            return false;
        }

        @Override
        long liabilityMillis() {
            return 0;
        }

        @Override
        int seatBondInPays() {
            return 0;
        }

        @Override
        List<MemberKey> slashedAtPublication(ProjectCommand.Published published) {
            return published.wrong();
        }

        @Override
        List<Earning> settle(
                ProjectTransition progress,
                Stage.Averaging averaging,
                ProjectCommand.Published published,
                List<Earning> earnings) {
            var finisher = new AttemptFinisher(progress);
            finisher.pay(earnings);
            finisher.releaseReward();
            return earnings;
        }
    }

    /** CHAL-02: {@link RoundChallenges} holds the pay until the challenge window has closed. */
    static final class AfterWindow extends SettlementPolicy {
        private final ChallengeTerms terms;

        AfterWindow(ChallengeTerms terms) {
            this.terms = terms;
        }

        @Override
        public Optional<ProcessId> court() {
            return Optional.of(terms.court());
        }

        @Override
        public boolean keepsEvidence() {
            return true;
        }

        @Override
        long liabilityMillis() {
            return terms.liabilityMillis();
        }

        @Override
        int seatBondInPays() {
            return 2;
        }

        /** CHAL-05: a challenge may yet prove the dissenters right. */
        @Override
        List<MemberKey> slashedAtPublication(ProjectCommand.Published published) {
            return List.of();
        }

        @Override
        List<Earning> settle(
                ProjectTransition progress,
                Stage.Averaging averaging,
                ProjectCommand.Published published,
                List<Earning> earnings) {
            new RoundChallenges(progress).hold(averaging, published, earnings);
            return List.of();
        }
    }
}
