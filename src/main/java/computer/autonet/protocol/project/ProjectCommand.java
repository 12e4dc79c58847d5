package computer.autonet.protocol.project;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.Backed;
import computer.autonet.protocol.account.Backing;
import computer.autonet.protocol.account.Founding;
import computer.autonet.protocol.account.Payment;
import computer.autonet.protocol.agreement.AgreementTerms;
import computer.autonet.protocol.challenge.Challenge;
import computer.autonet.protocol.challenge.ChallengeRuling;
import computer.autonet.protocol.challenge.ChallengeVerdict;
import computer.autonet.protocol.committee.Beacon;
import computer.autonet.protocol.committee.Seeded;
import computer.autonet.protocol.process.Act;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Context;
import computer.autonet.protocol.process.OwnersAct;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.protocol.project.check.CheckAnswer;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.MissedError;
import computer.autonet.protocol.task.TaskResult;
import computer.autonet.protocol.task.VoidReason;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** What a project is asked to do, by signature or by another process. */
public sealed interface ProjectCommand extends Command {
    <R> R accept(Visitor<R> visitor);

    /**
     * From the owner's account: begin.
     *
     * @param backing what the owner has locked for the escrow
     */
    record Found(Identity owner, ProjectTerms terms, Optional<Backing> backing) implements ProjectCommand, Founding {
        public Found(Identity owner, ProjectTerms terms) {
            this(owner, terms, Optional.empty());
        }

        @Override
        public Kind kind() {
            return Kind.PROJECT;
        }

        @Override
        public Found with(Backing value) {
            return new Found(owner, terms, Optional.of(value));
        }

        @Override
        public Optional<Refusal> unfit(Backing value, Context context) {
            return terms.unfit(context.law())
                    .or(() -> new ProjectTermsValidator(terms, context.law()).unfitCourt(context.genesis()));
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /**
     * From the participant's account, which has locked a stake whose purpose is the role.
     *
     * @param data root of a solver's data set (TRAIN-11), where data is public
     */
    record Join(Optional<Hash> data, Optional<Backing> backing) implements ProjectCommand, Backed {
        /** As a signer writes it. */
        public Join(Optional<Hash> data) {
            this(data, Optional.empty());
        }

        /** STAKE-03: what a participant signs: a stake for a role in a project, which serves for a year if that needs it. */
        public static AccountCommand.Lock stake(ProcessId project, Role role, Amount amount, long nowMillis) {
            return stake(project, role, Optional.empty(), amount, nowMillis);
        }

        /** The same for a solver that says on what it trains. */
        public static AccountCommand.Lock stake(
                ProcessId project, Role role, Optional<Hash> data, Amount amount, long nowMillis) {
            return new AccountCommand.Lock(
                    project,
                    role.label(),
                    Asset.ATN,
                    amount,
                    nowMillis + Duration.ofDays(365).toMillis(),
                    Optional.of(new Join(data)));
        }

        @Override
        public Join with(Backing value) {
            return new Join(data, Optional.of(value));
        }

        /** STAKE-01. */
        @Override
        public Optional<Refusal> unfit(Backing value, Context context) {
            Optional<Role> role = Role.labelled(value.purpose());
            if (role.isEmpty() || !value.asset().isAtn()) {
                return Optional.of(new Refusal(
                        Code.INVALID_ARGUMENT,
                        "a stake of asset " + value.asset() + " as '" + value.purpose() + "'",
                        "stake ATN as proposer, solver, coordinator or aggregator"));
            }
            Amount least = context.law().minimumStake(role.get());
            return value.amount().covers(least)
                    ? Optional.empty()
                    : Optional.of(new Refusal(
                            Code.STAKE_TOO_LOW,
                            "stake " + value.amount() + " ATN, minimum for a " + value.purpose() + " " + least,
                            "lock " + least.minus(value.amount()) + " ATN more and retry"));
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** Signed by a participant: take no more work and release the stake. */
    record Leave(Role role) implements ProjectCommand, Act {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** Signed by a participant: whether it takes new work from now on. The stake stays. */
    record Attend(Role role, boolean present) implements ProjectCommand, Act {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** From the owner, which signs or is an organisation: try again after a pause. */
    record Resume() implements ProjectCommand, Act, OwnersAct {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** From the owner: end the project after the open attempt, if any, and return the rest of the escrow. */
    record Close() implements ProjectCommand, Act, OwnersAct {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** Signed by the owner: the escrow pays whoever keeps blobs, such as the project's models, by an agreement on these terms. */
    record Keep(AgreementTerms terms) implements ProjectCommand, Act {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** Signed by the owner: the project pays by that agreement for no further period. */
    record EndKeeping(ProcessId agreement) implements ProjectCommand, Act {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** Signed by a proposer in turn: a recipe, and a commitment to a held-out labelled set. */
    record Propose(int round, Hash truth, BlobId truthCiphertext, Recipe recipe) implements ProjectCommand, Act {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** From the task: this held-out set is public from now on; bounced if it was before. */
    record TruthRevealed(Hash reference, Identity proposer, BlobId truth) implements ProjectCommand {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /**
     * From the committee: the beacon that a draw waits for.
     *
     * @param reference what is drawn for
     */
    record Seed(Hash reference, Optional<Beacon> beacon) implements ProjectCommand, Seeded {
        Seed(Hash reference) {
            this(reference, Optional.empty());
        }

        @Override
        public Seed with(Beacon value) {
            return new Seed(reference, Optional.of(value));
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /**
     * From the task: draw coordinators.
     *
     * @param silent those of the committee before that did not do their part
     */
    record DrawCommittee(Hash reference, List<Identity> excluded, List<Identity> silent) implements ProjectCommand {
        public DrawCommittee {
            excluded = List.copyOf(excluded);
            silent = List.copyOf(silent);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** From the task: the committee has decided. */
    record Decided(Hash reference, TaskResult result) implements ProjectCommand {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /**
     * From the task: the attempt came to nothing.
     *
     * @param compensated solvers that trained for nothing because truths were missing
     * @param silent who did not do its part in time
     * @param wrong who signed something false
     * @param appellant as in {@link TaskResult}
     */
    record Voided(
            Hash reference,
            VoidReason reason,
            List<Identity> compensated,
            List<MemberKey> silent,
            List<MemberKey> wrong,
            Optional<Identity> appellant)
            implements ProjectCommand {

        public Voided {
            compensated = List.copyOf(compensated);
            silent = List.copyOf(silent);
            wrong = List.copyOf(wrong);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /**
     * From the aggregator: the round's model is certified.
     *
     * @param aggregator the first in the drawn order that delivered it, if one did
     * @param silent who opened no model
     * @param wrong who signed another one
     * @param signers who signed this one, if it can be challenged
     */
    record Published(
            Hash reference,
            BlobId model,
            Optional<Identity> aggregator,
            List<MemberKey> silent,
            List<MemberKey> wrong,
            List<MemberKey> signers)
            implements ProjectCommand {
        public Published {
            signers = List.copyOf(signers);
            silent = List.copyOf(silent);
            wrong = List.copyOf(wrong);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** From the aggregator: no model could be certified. */
    record Unpublished(Hash reference, List<MemberKey> silent) implements ProjectCommand {
        public Unpublished {
            silent = List.copyOf(silent);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** From the task: seats have copied forced errors. */
    record ErrorsMissed(List<MissedError> missed) implements ProjectCommand {
        public ErrorsMissed {
            missed = List.copyOf(missed);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /**
     * From the project's court: somebody contests a pending round (CHAL-03).
     *
     * @param point the segment's first point, encrypted; not needed for the first segment or a sampled one
     * @param dataKey the salt of the solver's data, unless the solver has published it
     */
    record ChallengeWork(ContestedWork work, Optional<BlobId> point, Optional<Hash> dataKey, Optional<Backing> fees)
            implements ProjectCommand, Challenge {
        /** A challenge that needs no evidence. */
        public ChallengeWork(ContestedWork work) {
            this(work, Optional.empty(), Optional.empty(), Optional.empty());
        }

        @Override
        public ChallengeWork with(Backing value) {
            return new ChallengeWork(work, point, dataKey, Optional.of(value));
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** From the project's court: the verdict on a challenge. */
    record Adjudge(ContestedWork work, Identity challenger, Optional<ChallengeVerdict> verdict)
            implements ProjectCommand, ChallengeRuling {
        @Override
        public Adjudge with(ChallengeVerdict value) {
            return new Adjudge(work, challenger, Optional.of(value));
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** Signed by a checker, a panel seat or a party to a dispute about this solver's update. */
    record AnswerCheck(ProcessId task, Identity solver, CheckAnswer answer) implements ProjectCommand, Act {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** From the task or the aggregator: a phase closed on its quorum without these members. */
    record Late(Hash reference, List<MemberKey> members) implements ProjectCommand {
        public Late {
            members = List.copyOf(members);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /**
     * From a court: state the owner and the terms for a trial.
     *
     * @param report returned to the court with the answer, and not read by the project
     */
    record Describe(Command report) implements ProjectCommand {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /**
     * From the constitution: this trial has finally ruled against the project.
     *
     * @param fees of its jurors, for the escrow to pay (PROJ-37)
     */
    record Ban(ProcessId trial, List<Payment> fees) implements ProjectCommand {
        public Ban {
            fees = List.copyOf(fees);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** An answer to each command. */
    interface Visitor<R> {
        R on(Found command);

        R on(Join command);

        R on(Leave command);

        R on(Attend command);

        R on(Resume command);

        R on(Close command);

        R on(Keep command);

        R on(EndKeeping command);

        R on(Propose command);

        R on(TruthRevealed command);

        R on(Seed command);

        R on(DrawCommittee command);

        R on(Decided command);

        R on(Voided command);

        R on(Published command);

        R on(Unpublished command);

        R on(ErrorsMissed command);

        R on(ChallengeWork command);

        R on(Adjudge command);

        R on(AnswerCheck command);

        R on(Late command);

        R on(Describe command);

        R on(Ban command);
    }
}
