package computer.autonet.protocol.dao;

import computer.autonet.base.Amount;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.Backed;
import computer.autonet.protocol.account.Backing;
import computer.autonet.protocol.account.Founding;
import computer.autonet.protocol.charter.Alternative;
import computer.autonet.protocol.charter.Charter;
import computer.autonet.protocol.charter.Delegation;
import computer.autonet.protocol.charter.Deposit;
import computer.autonet.protocol.charter.Majority;
import computer.autonet.protocol.charter.Measure;
import computer.autonet.protocol.constitution.Conditional;
import computer.autonet.protocol.constitution.ConstitutionCommand;
import computer.autonet.protocol.process.Act;
import computer.autonet.protocol.process.BindableAct;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Context;
import computer.autonet.protocol.process.Refusal;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** What an organisation is asked to do. */
public sealed interface DaoCommand extends Command {
    <R> R accept(Visitor<R> visitor);

    /**
     * From its founder's account. What was locked for it goes to its treasury.
     *
     * @param purpose what it is for, in a few sentences
     * @param members those who are named from the beginning; none where members enter by themselves
     * @param issue how much there is of an asset of its own; zero: it has none
     */
    record Found(
            Identity owner,
            String name,
            String purpose,
            Charter charter,
            List<Identity> members,
            Amount issue,
            Optional<Backing> backing)
            implements DaoCommand, Founding {
        public Found {
            members = List.copyOf(members);
        }

        /** As a signer writes it, with no asset of its own. */
        public Found(Identity owner, String name, String purpose, Charter charter, List<Identity> members) {
            this(owner, name, purpose, charter, members, Amount.ZERO, Optional.empty());
        }

        @Override
        public Kind kind() {
            return DaoRules.KIND;
        }

        @Override
        public Found with(Backing value) {
            return new Found(owner, name, purpose, charter, members, issue, Optional.of(value));
        }

        /** DAO-01. */
        @Override
        public Optional<Refusal> unfit(Backing value, Context context) {
            return charter.unsupported(context.law())
                    .or(() -> DaoRules.unfit(this))
                    .or(() -> charter.repeats(context.law()));
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** From a member's account, which has locked something for its votes. It takes the place of what was locked before. */
    record Join(Optional<Backing> backing) implements DaoCommand, Backed {
        /** What the lock is for. */
        public static final String PURPOSE = "vote";

        /** As a signer writes it. */
        public Join() {
            this(Optional.empty());
        }

        /** What a member signs: a lock that serves for a year. */
        public static AccountCommand.Lock lock(ProcessId dao, Deposit deposit, Amount amount, long nowMillis) {
            return new AccountCommand.Lock(
                    dao,
                    PURPOSE,
                    deposit.asset(),
                    amount,
                    nowMillis + Duration.ofDays(365).toMillis(),
                    Optional.of(new Join()));
        }

        @Override
        public Join with(Backing value) {
            return new Join(Optional.of(value));
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** Signed by a member: I am none any more. */
    record Leave() implements DaoCommand, Act {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /**
     * Signed by a registrar: this key is a person's, and the person has no other here.
     *
     * @param tree in which the key has an Auto ID, to which the membership is then linked (DAO-13)
     */
    record Register(Identity person, Optional<ProcessId> tree) implements DaoCommand, Act {

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** Signed by a registrar: it is not, or not any more. */
    record Strike(Identity person) implements DaoCommand, Act {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /**
     * Signed by a member: who votes for it where it does not vote itself.
     *
     * @param topic one of the charter's; empty: all of which there is no other delegation
     * @param delegation absent: nobody any more
     */
    record Delegate(String topic, Optional<Delegation> delegation) implements DaoCommand, Act {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** Signed by a member: members shall decide about this. */
    record Propose(String title, String text, String topic, List<Alternative> alternatives)
            implements DaoCommand, Act, Conditional {
        public Propose {
            alternatives = List.copyOf(alternatives);
        }

        /** CONST-04: what the constitution forbids is not put to a vote. */
        @Override
        public List<Command> later() {
            return alternatives.stream()
                    .flatMap(alternative -> alternative.measures().stream())
                    .flatMap(measure -> later(measure).stream())
                    .toList();
        }

        private static Optional<Command> later(Measure measure) {
            return measure instanceof Measure.ChangeLaw law
                    ? Optional.of(new ConstitutionCommand.Enact(law.changes()))
                    : measure instanceof Measure.Instruct instruct
                            ? Optional.of(instruct.message(0))
                            : Optional.empty();
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /**
     * From a proposal: members have decided.
     *
     * @param adopted the alternative, from 1; 0: none
     * @param majority of that; none if there is none
     */
    record Conclude(long number, int adopted, Majority majority) implements DaoCommand {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /**
     * Signed by a member: I approve these proposals, and no others (CHARTER-09).
     *
     * @param numbers of the proposals; 0: nothing shall change
     */
    record Approve(List<Long> numbers) implements DaoCommand, Act, BindableAct {
        public Approve {
            numbers = List.copyOf(numbers);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** Signed by anybody: ask the organisations whose members vote here who these are now (DAO-10). */
    record Assemble() implements DaoCommand, Act {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** From another organisation, whose members are those of this one: what does their list come to? */
    record Name() implements DaoCommand {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /**
     * Signed by anybody: these are the members of an organisation that has said what their list comes to (DAO-10).
     *
     * @param members all of them, in ascending order
     */
    record Enrol(ProcessId organisation, List<Identity> members) implements DaoCommand, Act {
        public Enrol {
            members = List.copyOf(members);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** Links a member to its Auto ID in a tree. Anybody may repeat an existing link, which asks the tree again (DAO-13). */
    record Link(Identity member, ProcessId tree) implements DaoCommand, Act {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** From a member's tree: the key was replaced, or its Auto ID was revoked or suspended. */
    record EndKey(Identity member) implements DaoCommand {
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

        R on(Register command);

        R on(Strike command);

        R on(Delegate command);

        R on(Propose command);

        R on(Conclude command);

        R on(Approve command);

        R on(Assemble command);

        R on(Name command);

        R on(Enrol command);

        R on(Link command);

        R on(EndKey command);
    }
}
