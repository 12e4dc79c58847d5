package computer.autonet.engine.stake;

import computer.autonet.base.Amount;
import computer.autonet.base.Kind;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.Observed;
import computer.autonet.client.Risk;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.account.Lock;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.process.Code;
import java.time.Instant;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The account from which an identity locks its stakes. */
record StakeAccount(NetworkClient network, SigningKey key) {
    CompletionStage<AccountState> read() {
        return network.live()
                .accept(Risk.RECEIPT)
                .account(key.identity().address())
                .thenApply(Observed::state);
    }

    CompletionStage<Void> submit(AccountCommand command) {
        return network.network()
                .thenCompose(info -> network.submit(
                        key, info.owned(Kind.ACCOUNT, key.identity().address()), command))
                .thenAccept(receipt -> {});
    }

    /** The locks with the same holder and purpose as {@code like}, by number. */
    static SortedMap<Long, Lock> locks(AccountState account, AccountCommand.Lock like) {
        var locks = new TreeMap<>(account.locks());
        locks.values()
                .removeIf(lock ->
                        !lock.holder().equals(like.holder()) || !lock.purpose().equals(like.purpose()));
        return locks;
    }

    /** Returns the expired locks of that holder and purpose to the balance, and gives the account after that. */
    CompletionStage<AccountState> withdrawExpired(AccountCommand.Lock like, long nowMillis) {
        return read().thenCompose(account -> locks(account, like).entrySet().stream()
                .filter(lock -> lock.getValue().untilMillis() <= nowMillis)
                .findFirst()
                .map(lock -> submit(new AccountCommand.Withdraw(lock.getKey()))
                        .thenCompose(done -> withdrawExpired(like, nowMillis)))
                .orElseGet(() -> CompletableFuture.completedFuture(account)));
    }

    /** The warning for a stake whose renewal lacks funds. */
    String shortfall(long untilMillis, Amount missing) {
        return Code.INSUFFICIENT_FUNDS + ": the stake expires at " + Instant.ofEpochMilli(untilMillis)
                + " and its renewal needs " + missing.briefUp() + " ATN more; transfer that to "
                + key.identity().address().toHex();
    }
}
