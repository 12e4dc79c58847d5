package computer.autonet.protocol.constitution;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.Backed;
import computer.autonet.protocol.account.Backing;
import computer.autonet.protocol.account.Payment;
import computer.autonet.protocol.charter.Majority;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.Act;
import computer.autonet.protocol.process.BindableAct;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Context;
import computer.autonet.protocol.process.OwnersAct;
import computer.autonet.protocol.process.Refusal;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** What the constitution's process is asked to do, by signature or by the organisation that governs the network. */
public sealed interface ConstitutionCommand extends Command {
    <R> R accept(Visitor<R> visitor);

    /**
     * Signed by a guardian, or from the account of anybody else, which has locked the fee (CONST-11): proposes a text to stand
     * beside the principles; or a change, for which the text is the reason.
     *
     * @param changes parameters of the law with their new values, by label; none for a text alone
     * @param governor the organisation that may change the law from then on (CONST-07); the constitution itself: none may
     * @param court which judges texts from then on (CONST-10); the constitution itself: none
     */
    record ProposeAmendment(
            String title,
            String text,
            String amends,
            SortedMap<String, Long> changes,
            Optional<ProcessId> governor,
            Optional<ProcessId> court,
            Optional<Backing> backing)
            implements ConstitutionCommand, OwnersAct, Backed {
        /** What the fee's lock is for. */
        public static final String PURPOSE = "amendment";

        /** Half of it is enough, so that nobody takes the fee back before it is paid. */
        private static final long LOCK_MILLIS = 86_400_000;

        public ProposeAmendment {
            changes = Tables.copyOf(changes);
        }

        /** As a signer writes it. */
        public ProposeAmendment(
                String title,
                String text,
                String amends,
                SortedMap<String, Long> changes,
                Optional<ProcessId> governor,
                Optional<ProcessId> court) {
            this(title, text, amends, changes, governor, court, Optional.empty());
        }

        /** What somebody signs who is no guardian. */
        public AccountCommand.Lock paid(ProcessId constitution, Amount fee, long nowMillis) {
            return new AccountCommand.Lock(
                    constitution, PURPOSE, Asset.ATN, fee, nowMillis + LOCK_MILLIS, Optional.of(this));
        }

        @Override
        public ProposeAmendment with(Backing value) {
            return new ProposeAmendment(title, text, amends, changes, governor, court, Optional.of(value));
        }

        /** CONST-11. */
        @Override
        public Optional<Refusal> unfit(Backing value, Context context) {
            Amount fee = context.law().amount(Parameter.AMENDMENT_FEE);
            return value.purpose().equals(PURPOSE)
                            && value.asset().isAtn()
                            && value.amount().covers(fee)
                            && value.untilMillis() >= context.timestampMillis() + LOCK_MILLIS / 2
                    ? Optional.empty()
                    : Optional.of(new Refusal(
                            Code.STAKE_TOO_LOW,
                            "locked " + value.asset().describe(value.amount()) + " as '" + value.purpose() + "'",
                            "lock " + fee + " ATN as " + PURPOSE + " for a day"));
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** Signed by a guardian: for or against an amendment. */
    record GiveOpinion(long amendment, boolean support, String reason)
            implements ConstitutionCommand, Act, BindableAct {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** From the organisation that governs the network: changes the law. */
    record Enact(SortedMap<String, Long> changes) implements ConstitutionCommand {
        public Enact {
            changes = Tables.copyOf(changes);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /**
     * From the organisation that governs the network: its members decide about the constitution (CONST-09).
     *
     * @param majority in ATN that members have locked
     * @param proposedMillis when it was put to them
     */
    record Ratify(
            String title,
            String text,
            SortedMap<String, Long> changes,
            Optional<ProcessId> governor,
            Optional<ProcessId> court,
            Majority majority,
            long proposedMillis)
            implements ConstitutionCommand {
        public Ratify {
            changes = Tables.copyOf(changes);
        }

        /** CONST-09: why these members cannot take the guardians' place. */
        public Optional<Refusal> tooFew(Context context) {
            Amount issued = Tables.at(context.genesis().issued(), Asset.ATN);
            long locked = context.law().get(Parameter.MEMBERS_STAKE);
            long adoption = context.law().get(Parameter.ADOPTION);
            return isShare(majority.all(), issued, locked) && isShare(majority.support(), majority.all(), adoption)
                    ? Optional.empty()
                    : Optional.of(new Refusal(
                            Code.NOT_AUTHORISED,
                            majority.support() + " of " + majority.all() + " ATN supported it, and " + issued
                                    + " were issued",
                            "have members lock " + Parameter.MEMBERS_STAKE.write(locked) + " of all ATN, and "
                                    + Parameter.ADOPTION.write(adoption) + " of that support it"));
        }

        private static boolean isShare(Amount part, Amount whole, long millionths) {
            return part.units()
                            .multiply(BigInteger.valueOf(Law.WHOLE))
                            .compareTo(whole.units().multiply(BigInteger.valueOf(millionths)))
                    >= 0;
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /**
     * From the court that the constitution names: the verdict on a text that people support (CONST-10).
     *
     * @param text which one ({@link ConstitutionalText#hash})
     * @param fits whether it can stand beside the principles
     */
    record Pronounce(Hash text, boolean fits) implements ConstitutionCommand {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /**
     * From the same court: somebody pays it for judging a text (COURT-07).
     *
     * @param fees what pays the jurors
     */
    record Refer(ConstitutionalText text, Backing fees) implements ConstitutionCommand {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** From any court, which gets {@code answer}, a {@link Citing} command, back (CONST-12). */
    record Cite(Command answer) implements ConstitutionCommand {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /**
     * From the court that hears reports: its named jurors have ruled against a project (REPORT-06).
     *
     * @param fees of the jurors, for the project's escrow to pay (REPORT-08)
     */
    record Ban(ProcessId project, ProcessId trial, List<Payment> fees) implements ConstitutionCommand {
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
        R on(ProposeAmendment command);

        R on(GiveOpinion command);

        R on(Enact command);

        R on(Ratify command);

        R on(Pronounce command);

        R on(Refer command);

        R on(Cite command);

        R on(Ban command);
    }
}
