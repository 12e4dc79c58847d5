package computer.autonet.protocol.account;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.process.Event;
import java.util.List;

/** What has happened to an account. */
public sealed interface AccountEvent extends Event {
    AccountState evolve(AccountState state);

    /** The account's owner is known from now on. */
    record Named(Hash owner) implements AccountEvent {
        @Override
        public AccountState evolve(AccountState state) {
            return state.ownedBy(owner);
        }
    }

    /** Money left for another account; it is in flight until that one has credited it. */
    record Sent(Hash to, Amount amount, Asset asset) implements AccountEvent {
        @Override
        public AccountState evolve(AccountState state) {
            return state.withBalance(asset, state.balance(asset).minus(amount));
        }
    }

    record Credited(Amount amount, Asset asset) implements AccountEvent {
        @Override
        public AccountState evolve(AccountState state) {
            return state.withBalance(asset, state.balance(asset).plus(amount));
        }
    }

    /** All that there is of an organisation's asset, in its treasury. */
    record Issued(Asset asset, Amount amount) implements AccountEvent {
        @Override
        public AccountState evolve(AccountState state) {
            return state.withBalance(asset, state.balance(asset).plus(amount));
        }
    }

    /** The account takes these assets of organisations from now on. */
    record Accepted(List<Hash> assets) implements AccountEvent {
        public Accepted {
            assets = List.copyOf(assets);
        }

        @Override
        public AccountState evolve(AccountState state) {
            return state.accepting(assets);
        }
    }

    /** A process that this account's owner owns. */
    record Created(ProcessId process) implements AccountEvent {
        @Override
        public AccountState evolve(AccountState state) {
            return state;
        }
    }

    record Locked(long lock, ProcessId holder, String purpose, Asset asset, Amount amount, long untilMillis)
            implements AccountEvent {
        @Override
        public AccountState evolve(AccountState state) {
            return state.withBalance(asset, state.balance(asset).minus(amount))
                    .withLock(lock, new Lock(holder, purpose, asset, amount, untilMillis));
        }
    }

    /** The lock lost this much, in flight to others. */
    record Paid(long lock, Amount amount) implements AccountEvent {
        @Override
        public AccountState evolve(AccountState state) {
            return state.withLock(lock, Tables.at(state.locks(), lock).less(amount));
        }
    }

    /** The holder has no claim any more; the owner can have the rest from {@code freeMillis} on. */
    record Released(long lock, long freeMillis) implements AccountEvent {
        @Override
        public AccountState evolve(AccountState state) {
            return state.withLock(lock, Tables.at(state.locks(), lock).released(freeMillis));
        }
    }

    /** The first beacon after the lock was made. */
    record Stamped(long lock, Hash beacon) implements AccountEvent {
        @Override
        public AccountState evolve(AccountState state) {
            return state.withLock(lock, Tables.at(state.locks(), lock).stamped(beacon));
        }
    }

    /** What was left in a lock is free again. */
    record Unlocked(long lock) implements AccountEvent {
        @Override
        public AccountState evolve(AccountState state) {
            Lock ended = Tables.at(state.locks(), lock);
            return state.withBalance(ended.asset(), state.balance(ended.asset()).plus(ended.amount()))
                    .withoutLock(lock);
        }
    }

    /** A part of a lock has moved to the balance. */
    record Reduced(long lock, Amount amount) implements AccountEvent {
        @Override
        public AccountState evolve(AccountState state) {
            Lock before = Tables.at(state.locks(), lock);
            return state.withBalance(
                            before.asset(), state.balance(before.asset()).plus(amount))
                    .withLock(lock, before.less(amount));
        }
    }

    /** A new stake was funded from released ones, and inherits their lock time. */
    record Restaked(long lock, ReusedStake reused) implements AccountEvent {
        @Override
        public AccountState evolve(AccountState state) {
            return state.withLock(lock, Tables.at(state.locks(), lock).reusing(reused));
        }
    }

    record MandateGranted(long number, Mandate mandate, long under) implements AccountEvent {
        @Override
        public AccountState evolve(AccountState state) {
            return state.withMandate(number, new Grant(mandate, under, Amount.ZERO));
        }
    }

    /** This mandate and all that were passed on from it stand no longer. */
    record MandateRevoked(long number) implements AccountEvent {
        @Override
        public AccountState evolve(AccountState state) {
            return state.withoutMandate(number);
        }
    }

    /** So much left under this mandate, and so under all above it. */
    record MandateSpent(long number, Amount amount) implements AccountEvent {
        @Override
        public AccountState evolve(AccountState state) {
            return state.spentUnder(number, amount);
        }
    }

    /** @param key empty: revoked */
    record KeyChanged(KeyUse use, Bytes key, long fromSlot) implements AccountEvent {
        @Override
        public AccountState evolve(AccountState state) {
            return state.withKey(use, new RegisteredKey(key, fromSlot));
        }
    }
}
