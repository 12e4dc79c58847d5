package computer.autonet.client.encryption;

import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.NetworkInfo;
import computer.autonet.client.RefusedException;
import computer.autonet.client.Risk;
import computer.autonet.codec.CorruptEntryException;
import computer.autonet.codec.EntryCodec;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.KeyUse;
import computer.autonet.protocol.account.RegisteredKey;
import computer.autonet.protocol.market.MarketCommand;
import computer.autonet.protocol.market.MarketOffer;
import computer.autonet.protocol.process.Command;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Accepts an encryption key from a gateway only with its owner's signature (KEY-08, MARKET-17). An address is the hash of a signing
 * key, and an account never changes hands, so the check needs no trusted state. It cannot show that a key is still current.
 */
public final class SignedKeys {
    /** The code of the {@link RefusedException} for a key without that signature. */
    public static final String UNVERIFIED = "KEY_UNVERIFIED";

    private static final int FIRST_ENTRIES = 8;
    private static final int PAGE_ENTRIES = 256;
    private static final int PAGE_BYTES = 1 << 20;

    private final NetworkClient client;
    private final NetworkInfo network;
    private final Hash owner;
    private final ProcessId account;

    private SignedKeys(NetworkClient client, NetworkInfo network, Hash owner) {
        this.client = client.live().accept(Risk.OMISSION);
        this.network = network;
        this.owner = owner;
        this.account = network.owned(Kind.ACCOUNT, owner);
    }

    /** A key that an account's state lists. Reads the one entry that registered it. */
    static CompletionStage<Bytes> registered(NetworkClient client, Hash owner, RegisteredKey listed) {
        return client.network().thenCompose(network -> new SignedKeys(client, network, owner).registered(listed));
    }

    /**
     * The key of a provider's offer. A market's state names no slot, so this searches the provider's account for its stake, and the
     * market's log only if the provider has changed its key since.
     */
    public static CompletionStage<Bytes> offered(
            NetworkClient client, ProcessId market, Hash provider, MarketOffer offer) {
        return client.network()
                .thenCompose(network -> new SignedKeys(client, network, provider).offered(market, offer.key()));
    }

    private CompletionStage<Bytes> registered(RegisteredKey listed) {
        var registration = new AccountCommand.RegisterKey(KeyUse.ENCRYPTION, listed.key(), Optional.empty());
        return client.stored(account, listed.fromSlot(), 1, 0)
                .thenApply(page ->
                        !page.isEmpty() && isSigned(network.id(), owner, account, page.get(0), registration::equals))
                .thenApply(signed -> require(signed, listed.key()));
    }

    private CompletionStage<Bytes> offered(ProcessId market, Bytes key) {
        Predicate<Command> joins = command -> command instanceof AccountCommand.Lock lock
                && lock.holder().equals(market)
                && lock.act().orElse(null) instanceof MarketCommand.Join join
                && join.offer().key().equals(key);
        Predicate<Command> offers = command -> command instanceof MarketCommand.Offer changed
                && changed.offer().key().equals(key);
        return client.process(account, 0, 1)
                .thenApply(head -> Math.max(0, head.nextSlot() - FIRST_ENTRIES))
                .thenCompose(newest -> search(account, newest, Long.MAX_VALUE, joins)
                        .thenCompose(orElse(() -> searchAccount(0, newest, FIRST_ENTRIES, joins))))
                .thenCompose(orElse(() -> search(market, 0, Long.MAX_VALUE, offers)))
                .thenApply(signed -> require(signed, key));
    }

    /** From both ends, because a worker's stake is among its newest entries, and a long-standing provider's among its oldest. */
    private CompletionStage<Boolean> searchAccount(long from, long until, long width, Predicate<Command> wanted) {
        if (from >= until) {
            return CompletableFuture.completedFuture(false);
        }
        long tail = Math.max(from, until - width);
        long head = from + Math.min(width, tail - from);
        return search(account, tail, until, wanted)
                .thenCompose(orElse(() -> search(account, from, head, wanted)))
                .thenCompose(orElse(() -> searchAccount(head, tail, 2 * width, wanted)));
    }

    private CompletionStage<Boolean> search(ProcessId log, long from, long until, Predicate<Command> wanted) {
        if (from >= until) {
            return CompletableFuture.completedFuture(false);
        }
        return client.stored(log, from, (int) Math.min(PAGE_ENTRIES, until - from), PAGE_BYTES)
                .thenCompose(page -> {
                    boolean found = page.stream().anyMatch(entry -> isSigned(network.id(), owner, log, entry, wanted));
                    return found || page.isEmpty()
                            ? CompletableFuture.completedFuture(found)
                            : search(log, from + page.size(), until, wanted);
                });
    }

    private static Function<Boolean, CompletionStage<Boolean>> orElse(Supplier<CompletionStage<Boolean>> next) {
        return found -> found ? CompletableFuture.completedFuture(true) : next.get();
    }

    /** Whether an entry holds a wanted command that the owner signed for this process and network. */
    public static boolean isSigned(Hash network, Hash owner, ProcessId log, Bytes entry, Predicate<Command> wanted) {
        try {
            return EntryCodec.open(log, entry)
                    .message()
                    .filter(message -> wanted.test(message.input().command())
                            && message.isFor(network)
                            && message.target(network).equals(log)
                            && message.input().sender().address().equals(owner)
                            && message.item().signatureValid())
                    .isPresent();
        } catch (CorruptEntryException e) {
            return false;
        }
    }

    private Bytes require(boolean signed, Bytes key) {
        if (!signed) {
            throw new RefusedException(
                    UNVERIFIED,
                    "the gateway shows an encryption key for " + owner.brief() + " without that identity's signature",
                    "use another gateway, and tell this one's operator");
        }
        return key;
    }
}
