package computer.autonet.protocol.account;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Tables;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The state of an account: free balances by asset, locks, mandates and keys.
 *
 * @param owner address of the identity or hash of the process; absent until something has named it
 * @param balance free ATN
 * @param locks by number
 * @param mandates what others may do with this account, by number
 * @param nextMandate at least 1, and above every number given so far
 * @param assets what is free of every other asset; what an account has nothing of does not stand here (ACC-16)
 * @param keys further keys of the owner; a use for which there never was one does not stand here
 * @param accepted assets of organisations that the account takes, in ascending order (ACC-21)
 */
public record AccountState(
        Optional<Hash> owner,
        Amount balance,
        SortedMap<Long, Lock> locks,
        long nextLock,
        SortedMap<Long, Grant> mandates,
        long nextMandate,
        SortedMap<Asset, Amount> assets,
        SortedMap<KeyUse, KeyHistory> keys,
        List<Hash> accepted) {
    public AccountState {
        accepted = List.copyOf(accepted);
        locks = Tables.copyOf(locks);
        mandates = Tables.copyOf(mandates);
        assets = Tables.copyOf(assets);
        keys = Tables.copyOf(keys);
        if (assets.containsKey(Asset.ATN) || assets.containsValue(Amount.ZERO)) {
            throw new IllegalArgumentException("assets beside the balance are others than ATN, and none is zero");
        }
    }

    /** An account in which nothing but this has happened. */
    static AccountState opened(Optional<Hash> owner, Amount balance, SortedMap<Asset, Amount> assets) {
        return new AccountState(
                owner, balance, Tables.empty(), 0, Tables.empty(), 1, assets, Tables.empty(), List.of());
    }

    /** The free balance of an asset. */
    public Amount balance(Asset asset) {
        return asset.isAtn() ? balance : assets.getOrDefault(asset, Amount.ZERO);
    }

    /** All that is here of each asset, free and locked: ATN always, any other if there is some. */
    public SortedMap<Asset, Amount> totals() {
        var totals = new TreeMap<>(assets);
        totals.put(Asset.ATN, balance);
        for (Lock lock : locks.values()) {
            if (!lock.amount().isZero()) {
                totals.merge(lock.asset(), lock.amount(), Amount::plus);
            }
        }
        return totals;
    }

    /** The ATN here, free and locked. */
    public Amount total() {
        return Tables.at(totals(), Asset.ATN);
    }

    /** Free ATN. */
    AccountState withBalance(Amount value) {
        return new AccountState(owner, value, locks, nextLock, mandates, nextMandate, assets, keys, accepted);
    }

    AccountState withBalance(Asset asset, Amount value) {
        if (asset.isAtn()) {
            return withBalance(value);
        }
        var after = value.isZero() ? Tables.without(assets, asset) : Tables.with(assets, asset, value);
        return new AccountState(owner, balance, locks, nextLock, mandates, nextMandate, after, keys, accepted);
    }

    AccountState withLock(long number, Lock lock) {
        return new AccountState(
                owner,
                balance,
                Tables.with(locks, number, lock),
                Math.max(nextLock, number + 1),
                mandates,
                nextMandate,
                assets,
                keys,
                accepted);
    }

    AccountState withoutLock(long number) {
        return new AccountState(
                owner, balance, Tables.without(locks, number), nextLock, mandates, nextMandate, assets, keys, accepted);
    }

    /** The keys that the owner has registered for a use. */
    public KeyHistory keys(KeyUse use) {
        return keys.getOrDefault(use, KeyHistory.NONE);
    }

    /** Those that are registered now, by use. */
    SortedMap<KeyUse, Bytes> currentKeys() {
        var now = new TreeMap<KeyUse, Bytes>();
        keys.forEach((use, history) -> history.now().ifPresent(key -> now.put(use, key)));
        return now;
    }

    AccountState withKey(KeyUse use, RegisteredKey change) {
        return new AccountState(
                owner,
                balance,
                locks,
                nextLock,
                mandates,
                nextMandate,
                assets,
                Tables.with(keys, use, keys(use).then(change)),
                accepted);
    }

    AccountState ownedBy(Hash name) {
        return new AccountState(
                Optional.of(name), balance, locks, nextLock, mandates, nextMandate, assets, keys, accepted);
    }

    AccountState accepting(List<Hash> tokens) {
        return new AccountState(owner, balance, locks, nextLock, mandates, nextMandate, assets, keys, tokens);
    }

    private AccountState withMandates(SortedMap<Long, Grant> value, long next) {
        return new AccountState(owner, balance, locks, nextLock, value, next, assets, keys, accepted);
    }

    AccountState withMandate(long number, Grant grant) {
        return withMandates(Tables.with(mandates, number, grant), Math.max(nextMandate, number + 1));
    }

    /** Without a mandate and all that were passed on from it, which have higher numbers. */
    AccountState withoutMandate(long number) {
        var left = new TreeMap<>(mandates);
        var gone = new HashSet<Long>();
        gone.add(number);
        left.remove(number);
        for (Map.Entry<Long, Grant> entry : mandates.tailMap(number).entrySet()) {
            if (gone.contains(entry.getValue().under())) {
                gone.add(entry.getKey());
                left.remove(entry.getKey());
            }
        }
        return withMandates(left, nextMandate);
    }

    AccountState spentUnder(long number, Amount amount) {
        var after = new TreeMap<>(mandates);
        for (long at = number; at != 0; at = Tables.at(mandates, at).under()) {
            after.put(at, Tables.at(mandates, at).plus(amount));
        }
        return withMandates(after, nextMandate);
    }
}
