package computer.autonet.protocol.project.policy;

import computer.autonet.base.Amount;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.challenge.ChallengeTerms;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.project.AttemptFinisher;
import computer.autonet.protocol.project.Earning;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.PhaseTimes;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.ProjectTransition;
import computer.autonet.protocol.project.RoundChallenges;
import computer.autonet.protocol.project.SamplingBond;
import computer.autonet.protocol.project.Stage;
import java.util.List;
import java.util.Optional;

/** Decides when a published round is paid and becomes final. */
public abstract sealed class SettlementPolicy
        permits SettlementPolicy.Immediate, SettlementPolicy.AfterWindow, CheckedSettlement {
    /** The court that can overturn a published round and slash its members. */
    public abstract Optional<ProcessId> court();

    /** Whether a round's shared data, sample and signers are still needed after it is decided. */
    public abstract boolean keepsEvidence();

    /** How long after a round a stake can be slashed for it. */
    public abstract long liabilityMillis(PhaseTimes phases, Law law);

    /** The bond that a seat needs, as a multiple of its pay. */
    public abstract int seatBondInPays();

    /** The signers of another average that are slashed at once. */
    public abstract List<MemberKey> slashedAtPublication(ProjectCommand.Published published);

    /** Pays or holds a round's earnings, and returns those paid now. */
    public abstract List<Earning> settle(
            ProjectTransition progress,
            Stage.Averaging averaging,
            ProjectCommand.Published published,
            List<Earning> earnings);

    /** The stake that covers a solver's bond. */
    public Amount solverStake(ProjectTerms terms, Law law) {
        return new SamplingBond(terms, law).stake();
    }

    /** The funds that an escrow needs beyond its rewards to repeat withdrawn rounds. */
    public Amount rollbackReserve(ProjectTerms terms, Law law) {
        return Amount.ZERO;
    }

    /** The number of published rounds that do not count towards the terms' rounds. */
    public int repeatedRounds(ProjectState.Founded state) {
        return 0;
    }

    /** The round whose model consumers get by default. */
    public int servedRound(ProjectState.Founded state) {
        return state.ranking().best();
    }

    /** Whether pending rounds keep the next attempt from opening. BEST-06: a forged round must not end a project. */
    public boolean awaitsChecks(ProjectState.Founded state) {
        return state.hasStoppedEarly() && !state.nonFinal().pending().isEmpty();
    }

    /** Returns whether another attempt may open; if not, records what the project does instead. */
    public boolean admitAttempt(ProjectTransition progress) {
        if (progress.state().isClosing()) {
            progress.complete();
        } else if (awaitsChecks(progress.state())) {
            progress.awaitMembers();
        } else if (progress.state().hasStoppedEarly()) {
            progress.complete();
        } else {
            return true;
        }
        return false;
    }

    /** Acts on the publication of the last round. */
    public void finish(ProjectTransition progress) {
        progress.complete();
    }

    /** Ends a project early that has no open attempt. */
    public void close(ProjectTransition progress) {
        progress.complete();
    }

    /** Adds the consequences for pending rounds at the end of every transition. */
    public void advance(ProjectTransition progress) {}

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
        public long liabilityMillis(PhaseTimes phases, Law law) {
            return 0;
        }

        @Override
        public int seatBondInPays() {
            return 0;
        }

        @Override
        public List<MemberKey> slashedAtPublication(ProjectCommand.Published published) {
            return published.wrong();
        }

        @Override
        public List<Earning> settle(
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
        public long liabilityMillis(PhaseTimes phases, Law law) {
            return terms.liabilityMillis();
        }

        @Override
        public int seatBondInPays() {
            return 2;
        }

        /** CHAL-05: a challenge may yet prove the dissenters right. */
        @Override
        public List<MemberKey> slashedAtPublication(ProjectCommand.Published published) {
            return List.of();
        }

        @Override
        public List<Earning> settle(
                ProjectTransition progress,
                Stage.Averaging averaging,
                ProjectCommand.Published published,
                List<Earning> earnings) {
            new RoundChallenges(progress).hold(averaging, published, earnings);
            return List.of();
        }
    }
}
