package computer.autonet.protocol.committee;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.Backed;
import computer.autonet.protocol.account.Backing;
import computer.autonet.protocol.account.KeyUse;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.Act;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Context;
import computer.autonet.protocol.process.Refusal;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/** What the committee is asked to do, by its members' signatures or by other processes. */
public sealed interface CommitteeCommand extends Command {
    <R> R accept(Visitor<R> visitor);

    /** Why a lock is no stake of this sort. */
    private static Optional<Refusal> unlike(Backing stake, String purpose, Amount least) {
        if (!stake.purpose().equals(purpose) || !stake.asset().isAtn()) {
            return Optional.of(new Refusal(
                    Code.INVALID_ARGUMENT,
                    "a stake of asset " + stake.asset() + " as '" + stake.purpose() + "'",
                    "stake ATN as " + purpose));
        }
        return stake.amount().covers(least)
                ? Optional.empty()
                : Optional.of(new Refusal(
                        Code.STAKE_TOO_LOW,
                        "stake " + stake.amount() + " ATN, minimum as " + purpose + " " + least,
                        "lock " + least.minus(stake.amount()) + " ATN more and retry"));
    }

    /** From the member's account, which has locked a stake for the committee. */
    record Enrol(Optional<Backing> backing) implements CommitteeCommand, Backed {
        /** What the stake's lock is for. */
        public static final String PURPOSE = "committee";

        /** As a signer writes it. */
        public Enrol() {
            this(Optional.empty());
        }

        /** What a member signs: a stake that serves for a year. */
        public static AccountCommand.Lock stake(ProcessId committee, Amount amount, long nowMillis) {
            return new AccountCommand.Lock(
                    committee,
                    PURPOSE,
                    Asset.ATN,
                    amount,
                    nowMillis + Duration.ofDays(365).toMillis(),
                    Optional.of(new Enrol()));
        }

        @Override
        public Enrol with(Backing value) {
            return new Enrol(Optional.of(value));
        }

        /** COMM-02. */
        @Override
        public Optional<Refusal> unfit(Backing value, Context context) {
            return unlike(value, PURPOSE, context.law().amount(Parameter.COMMITTEE_STAKE))
                    .or(() -> Stream.of(KeyUse.VRF, KeyUse.CHAIN)
                            .filter(use -> !value.keys().containsKey(use))
                            .findFirst()
                            .map(use -> new Refusal(
                                    Code.KEY_MISSING,
                                    "the account has no registered key for " + use.label(),
                                    "register one (key register --use " + use.label() + ") and retry")));
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /**
     * From the account of a node outside of the cluster, which has locked a stake: the next beacon that nobody knows yet gives the node
     * its place (OVER-15).
     */
    record Settle(Optional<Backing> backing) implements CommitteeCommand, Backed {
        /** What the stake's lock is for. */
        public static final String PURPOSE = "provider";

        /** As a signer writes it. */
        public Settle() {
            this(Optional.empty());
        }

        @Override
        public Settle with(Backing value) {
            return new Settle(Optional.of(value));
        }

        /** COMM-11: the account judges the time, because the committee hears of the lock later. */
        @Override
        public Optional<Refusal> unfit(Backing value, Context context) {
            long least = context.timestampMillis()
                    + context.genesis().scaledMillis(context.law().get(Parameter.PROVIDER_LOCK));
            return unlike(value, PURPOSE, context.law().amount(Parameter.PROVIDER_STAKE))
                    .or(() -> value.untilMillis() >= least
                            ? Optional.empty()
                            : Optional.of(new Refusal(
                                    Code.INVALID_ARGUMENT,
                                    "the stake would be locked until " + value.untilMillis() + ", now "
                                            + context.timestampMillis(),
                                    "lock it until " + least + " or later")));
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** Signed by a member: leave and have the stake released. */
    record Leave() implements CommitteeCommand, Act {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** Signed by a member: whether it takes part in later epochs. The stake stays. */
    record Attend(boolean present) implements CommitteeCommand, Act {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** Signed by a member: its output for the epoch that is collecting, as a proof of RFC 9381. */
    record HandIn(long epoch, Bytes proof) implements CommitteeCommand, Act {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /**
     * From a process of any kind: it needs a beacon that nobody knows yet.
     *
     * @param answer a {@link Seeded} command, which comes back with the beacon
     */
    record Await(Command answer) implements CommitteeCommand {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /**
     * Signed by a member: the next certificate, which it has checked.
     *
     * @param atMillis no entry that it covers is stamped later
     */
    record Propose(Certificate certificate, long atMillis) implements CommitteeCommand, Act {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /**
     * Signed by a member: it has checked the proposed certificate with this id, and every log that it had to judge holds.
     *
     * @param objections that it knew of, and whose logs it has judged
     */
    record Approve(Hash certificate, int objections) implements CommitteeCommand, Act {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** Signed by a member: the log of this process, as the proposed certificate has it, does not hold. */
    record Reject(Hash certificate, ProcessId process) implements CommitteeCommand, Act {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /**
     * Signed by a member: its chain key's signature under the certificate that was agreed to.
     *
     * @param signature {@code r || s || v} over the id as it is, as contracts take it
     */
    record Sign(Hash certificate, Bytes signature) implements CommitteeCommand, Act {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** Signed by anybody: certificates are missing for long, and an entry of the committee is to stand in for one (CERT-14). */
    record MarkTime() implements CommitteeCommand, Act {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** From the committee's own account: it holds fees that no payout has covered (FEE-03). */
    record AnnounceFees() implements CommitteeCommand {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** An answer to each command. */
    interface Visitor<R> {
        R on(Enrol command);

        R on(Settle command);

        R on(Leave command);

        R on(Attend command);

        R on(HandIn command);

        R on(Await command);

        R on(Propose command);

        R on(Approve command);

        R on(Reject command);

        R on(Sign command);

        R on(MarkTime command);

        R on(AnnounceFees command);
    }
}
