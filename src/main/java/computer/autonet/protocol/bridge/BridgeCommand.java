package computer.autonet.protocol.bridge;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Bytes;
import computer.autonet.base.Commitment;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.Addressed;
import computer.autonet.protocol.account.Backed;
import computer.autonet.protocol.account.Backing;
import computer.autonet.protocol.account.Enclosed;
import computer.autonet.protocol.account.Founding;
import computer.autonet.protocol.crypto.Secp256k1Key;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.Act;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Context;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.protocol.process.RulesFeature;
import java.math.BigInteger;
import java.util.Optional;

/** A request to a bridge. */
public sealed interface BridgeCommand extends Command {
    /** BRIDGE-01: creates the bridge, from an account that has locked {@link BridgeTerms#outside}. */
    record Found(Identity owner, BridgeTerms terms, BridgeMembers members, Optional<Backing> backing)
            implements BridgeCommand, Founding {
        /** The command that the owner sends to its account. */
        public static AccountCommand.Create create(Identity owner, BridgeTerms terms, BridgeMembers members) {
            return new AccountCommand.Create(
                    new Found(owner, terms, members, Optional.empty()), terms.outside(), Asset.ATN);
        }

        @Override
        public Kind kind() {
            return BridgeRules.KIND;
        }

        @Override
        public Found with(Backing value) {
            return new Found(owner, terms, members, Optional.of(value));
        }

        @Override
        public Optional<Refusal> unfit(Backing value, Context context) {
            return RulesFeature.BRIDGES
                    .unlessEnacted(context.law())
                    .or(members::unfit)
                    .or(
                            () -> terms.isWellFormed()
                                            && value.asset().isAtn()
                                            && value.amount().equals(terms.outside())
                                    ? Optional.empty()
                                    : Optional.of(
                                            new Refusal(
                                                    Code.INVALID_ARGUMENT,
                                                    "the terms of the bridge are invalid",
                                                    "name every contract, a bond and an interval of 1 s to 30 days, and lock exactly the ATN that stay outside")));
        }
    }

    /** BRIDGE-02: pays the enclosing transfer to a chain address. If it is refused, the money returns to the payer's account. */
    record Withdraw(ProcessId receiver, Bytes recipient, Optional<Backing> backing) implements BridgeCommand, Enclosed {
        /** The command that an identity or a process sends to its own account. */
        public static AccountCommand.Transfer transfer(ProcessId bridge, Bytes recipient, Amount amount) {
            return new AccountCommand.Transfer(
                    bridge.hash(), amount, Asset.ATN, Optional.of(new Withdraw(bridge, recipient, Optional.empty())));
        }

        @Override
        public Withdraw by(Hash sender) {
            return this;
        }

        @Override
        public Withdraw with(Backing value) {
            return new Withdraw(receiver, recipient, Optional.of(value));
        }

        @Override
        public Optional<Addressed> returned(Refusal refusal) {
            return Optional.empty();
        }

        @Override
        public Optional<Refusal> unfit(Backing value, Context context) {
            Amount minimum = context.law().amount(Parameter.FIRST_PAYMENT);
            boolean valid = receiver.kind() == BridgeRules.KIND
                    && EvmWords.isAddress(recipient)
                    && value.asset().isAtn()
                    && value.amount().covers(minimum);
            return RulesFeature.BRIDGES
                    .unlessEnacted(context.law())
                    .or(() -> valid
                            ? Optional.empty()
                            : Optional.of(new Refusal(
                                    Code.INVALID_ARGUMENT,
                                    "the withdrawal of " + value.asset().describe(value.amount()) + " is invalid",
                                    "send at least " + minimum
                                            + " ATN through a bridge, to a nonzero address of 20 bytes")));
        }
    }

    /**
     * BRIDGE-03: a chain key's vote, which any identity may deliver.
     *
     * @param signature of the statement's digest, in the form that the contracts verify
     * @param authorization the same key's signature that names the delivering identity, so that nobody else can replay an old vote
     */
    record Attest(Attestation statement, Bytes signature, Bytes authorization) implements BridgeCommand, Act {
        public static Attest signed(
                ProcessId bridge, BridgeState state, Attestation statement, Secp256k1Key key, Identity sender) {
            Hash digest = statement.digest(state);
            return new Attest(
                    statement,
                    Bytes.of(key.signDigest(digest.toArray())),
                    Bytes.of(key.signDigest(delivery(bridge, sender, digest).toArray())));
        }

        static Hash delivery(ProcessId bridge, Identity sender, Hash digest) {
            return Commitment.tagged("autonet/bridge/vote/1")
                    .with(bridge.hash())
                    .with(sender.address())
                    .with(digest)
                    .hash();
        }
    }

    /** BRIDGE-09: replaces the members. It comes with a lock, which is released at once, because that is how an organisation sends commands. */
    record Reseat(BridgeMembers members, Optional<Backing> backing) implements BridgeCommand, Backed {
        /** The command for the steward's account. */
        public static AccountCommand.Lock lock(ProcessId bridge, BridgeMembers members) {
            return new AccountCommand.Lock(
                    bridge,
                    "reseat",
                    Asset.ATN,
                    new Amount(BigInteger.ONE),
                    Long.MAX_VALUE,
                    Optional.of(new Reseat(members, Optional.empty())));
        }

        @Override
        public Reseat with(Backing value) {
            return new Reseat(members, Optional.of(value));
        }

        @Override
        public Optional<Refusal> unfit(Backing value, Context context) {
            return RulesFeature.BRIDGES.unlessEnacted(context.law()).or(members::unfit);
        }
    }

    /**
     * BRIDGE-02: asks whether the bridge takes withdrawals.
     *
     * @param amount what the sender means to withdraw; it returns with the answer
     */
    record CheckOpen(Amount amount) implements BridgeCommand {}
}
