package computer.autonet.protocol.account;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.crypto.DerivedKeys;
import computer.autonet.protocol.crypto.Secp256k1Key;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.crypto.VrfKey;
import computer.autonet.protocol.process.Act;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.OwnersAct;
import java.util.List;
import java.util.Optional;

/** What an account is asked to do, by its owner's signature or by another process. */
public sealed interface AccountCommand extends Command {
    <R> R accept(Visitor<R> visitor);

    /**
     * By whoever owns the account: sends money to the account of an identity or, as escrow, of a process.
     *
     * @param act an {@link Enclosed} command that goes with it
     */
    record Transfer(Hash to, Amount amount, Asset asset, Optional<Command> act) implements AccountCommand, OwnersAct {
        /** Of ATN. */
        public Transfer(Hash to, Amount amount) {
            this(to, amount, Asset.ATN);
        }

        /** Of money alone. */
        public Transfer(Hash to, Amount amount, Asset asset) {
            this(to, amount, asset, Optional.empty());
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** By whoever owns the account: founds a process that this account's owner owns, and locks an amount for it. */
    record Create(Command founding, Amount amount, Asset asset) implements AccountCommand, OwnersAct, Creation {
        /** With nothing locked. */
        public Create(Command founding) {
            this(founding, Amount.ZERO, Asset.ATN);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /**
     * By whoever owns the account, an identity or a process: locks an amount, and tells the process that holds it.
     *
     * @param holder may pay from the lock, and releases it
     * @param purpose 1 to 32 of a to z, 0 to 9 and hyphen
     * @param untilMillis from then on the owner can have it back, whatever the holder says
     * @param act a {@link Backed} command for the holder; absent: it knows of the lock already
     */
    record Lock(ProcessId holder, String purpose, Asset asset, Amount amount, long untilMillis, Optional<Command> act)
            implements AccountCommand, OwnersAct {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** Signed, by anybody once the lock has ended: what its holder has released, or kept until the end of its time, is free again. */
    record Withdraw(long lock) implements AccountCommand, Act {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** Signed: lets another key act for this account, by the owner's authority (under 0) or out of a mandate held. */
    record GrantMandate(Mandate mandate, long under) implements AccountCommand, Act {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** Signed: ends a mandate and all that were passed on from it. */
    record RevokeMandate(long mandate) implements AccountCommand, Act {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** By a mandate's holder: a {@link Transfer} of the owner's money. */
    record TransferUnder(long mandate, Hash to, Amount amount, Asset asset, Optional<Command> act)
            implements AccountCommand, OwnersAct {
        /** Of ATN. */
        public TransferUnder(long mandate, Hash to, Amount amount) {
            this(mandate, to, amount, Asset.ATN);
        }

        /** Of money alone. */
        public TransferUnder(long mandate, Hash to, Amount amount, Asset asset) {
            this(mandate, to, amount, asset, Optional.empty());
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** Signed by a mandate's holder: founds a process that the account's owner owns. */
    record CreateUnder(long mandate, Command founding, Amount amount, Asset asset)
            implements AccountCommand, Act, Creation {

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** Signed by a mandate's holder: a {@link Lock} in the owner's name. */
    record LockUnder(
            long mandate,
            ProcessId holder,
            String purpose,
            Asset asset,
            Amount amount,
            long untilMillis,
            Optional<Command> act)
            implements AccountCommand, Act {
        /** As the owner would say it. */
        public LockUnder(long mandate, Lock lock) {
            this(mandate, lock.holder, lock.purpose, lock.asset, lock.amount, lock.untilMillis, lock.act);
        }

        Lock lock() {
            return new Lock(holder, purpose, asset, amount, untilMillis, act);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /**
     * Signed: the account takes these assets of organisations, and no others (ACC-21).
     *
     * @param assets in ascending order, as {@link Asset#token} names them
     */
    record Accept(List<Hash> assets) implements AccountCommand, Act {
        public Accept {
            assets = List.copyOf(assets);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** From an organisation to its treasury, once: all that there ever is of its own asset (DAO-12). */
    record Issue(Asset asset, Amount amount) implements AccountCommand {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /**
     * Signed: from this entry on the owner has this key, too, instead of the one before.
     *
     * @param key 32, 1,216, 20 or 32 bytes, as {@link KeyUse} says
     * @param proof that the key signed; absent where it cannot
     */
    record RegisterKey(KeyUse use, Bytes key, Optional<KeyProof> proof) implements AccountCommand, Act {
        /**
         * KEY-06: the key that an identity derives from its own; none for owner.
         *
         * @param changes how often the identity has changed its key for this use
         */
        public static RegisterKey derived(KeyUse use, SigningKey identity, Hash network, int changes) {
            Identity who = identity.identity();
            ProcessId account = ProcessId.owned(Kind.ACCOUNT, network, who.address());
            return switch (use) {
                case VRF -> {
                    VrfKey vrf = DerivedKeys.vrf(identity, account, changes);
                    Hash message = KeyProof.message(network, who, use, vrf.publicKey(), changes);
                    yield new RegisterKey(use, vrf.publicKey(), Optional.of(KeyProof.by(vrf, message)));
                }
                case CHAIN -> {
                    Secp256k1Key chain = DerivedKeys.chain(identity, account, changes);
                    Hash message = KeyProof.message(network, who, use, chain.ethereumAddress(), changes);
                    yield new RegisterKey(use, chain.ethereumAddress(), Optional.of(KeyProof.by(chain, message)));
                }
                case ENCRYPTION ->
                    new RegisterKey(
                            use,
                            DerivedKeys.encryption(identity, account, changes).publicKey(),
                            Optional.empty());
                case OWNER -> throw new IllegalArgumentException("an owner is another identity");
            };
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** Signed: from this entry on the owner has no key for this use. */
    record RevokeKey(KeyUse use) implements AccountCommand, Act {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /**
     * From an account: money arrives.
     *
     * @param act what the money comes with: an {@link Enclosed} command, or what tells a sender that one was refused
     * @param locked present if the money comes from a reused stake whose lock time has not ended
     */
    record Credit(Hash owner, Amount amount, Asset asset, Optional<Command> act, Optional<AwardLock> locked)
            implements AccountCommand {
        /** Of money without a lock time. */
        public Credit(Hash owner, Amount amount, Asset asset, Optional<Command> act) {
            this(owner, amount, asset, act, Optional.empty());
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** From the process that owns this escrow: sends all that is free, of every asset, to this owner. */
    record Sweep(Hash to) implements AccountCommand {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** From the {@code committee} process to its own account: divides all free ATN in proportion to the weights (FEE-05). */
    record Divide(List<Share> shares) implements AccountCommand {
        public Divide {
            shares = List.copyOf(shares);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** From the process that holds a lock: pays from it, at most what is there. */
    record Pay(long lock, List<Payment> payments) implements AccountCommand {
        public Pay {
            payments = List.copyOf(payments);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** From the process that holds a lock: gives up its claim; the owner has the rest back from {@code freeMillis} on. */
    record Release(long lock, long freeMillis) implements AccountCommand {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** From the committee, which holds a lock: the first beacon that nobody knew when it was made. */
    record Stamp(long lock, Hash beacon) implements AccountCommand {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /**
     * From the process that holds what it was paid with a command (ACC-20): the money goes back.
     *
     * @param news an {@link Addressed} command that goes with it, for whoever had the money sent
     */
    record Refund(long lock, Hash payer, Optional<Command> news) implements AccountCommand {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** An answer to each command. */
    interface Visitor<R> {
        R on(Transfer command);

        R on(Create command);

        R on(Lock command);

        R on(Withdraw command);

        R on(Accept command);

        R on(Issue command);

        R on(GrantMandate command);

        R on(RevokeMandate command);

        R on(TransferUnder command);

        R on(CreateUnder command);

        R on(LockUnder command);

        R on(RegisterKey command);

        R on(RevokeKey command);

        R on(Credit command);

        R on(Sweep command);

        R on(Divide command);

        R on(Pay command);

        R on(Release command);

        R on(Stamp command);

        R on(Refund command);
    }
}
