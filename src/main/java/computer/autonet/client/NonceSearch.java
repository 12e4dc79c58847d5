package computer.autonet.client;

import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.EntryCodec;
import computer.autonet.codec.MessageCodec;
import computer.autonet.codec.SealedEntry;
import computer.autonet.protocol.process.Kernel;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Reads a log backwards to the signed message that used an intent's nonce.
 *
 * <p>A process may forget a sender after ten minutes (PROC-18), so another message excludes the intent's only for that long before
 * and after its entry. An older one therefore does not count, and after a late one the search goes on to the intent's beginning.
 */
final class NonceSearch {
    /** A collision is usually among the last few entries. */
    private static final int FIRST_PAGE = 8;

    private static final int LARGEST_PAGE = 256;

    /** Ends the search in a log that a gateway invents as it goes. */
    private static final int MAX_ENTRIES = 1 << 17;

    private final NetworkClient network;
    private final Hash networkId;
    private final ProcessId target;
    private final Identity sender;
    private final Intent intent;
    private final long firstExpiry;
    private final long lastExpiry;

    private int read;
    private @Nullable Hash expected;
    private @Nullable SealedEntry found;

    NonceSearch(NetworkClient network, Hash networkId, ProcessId target, Identity sender, Intent intent) {
        this.network = network;
        this.networkId = networkId;
        this.target = target;
        this.sender = sender;
        this.intent = intent;
        this.firstExpiry = intent.expiries().getMin();
        this.lastExpiry = intent.expiries().getMax();
    }

    /** The entry of one of the intent's messages, or else of one that excludes them. Fails if the gateway shows neither. */
    CompletionStage<SealedEntry> run() {
        return network.process(target, 0, 1).thenCompose(head -> before(head.nextSlot()));
    }

    private CompletionStage<SealedEntry> before(long end) {
        int count = (int) Math.min(end, Math.min(LARGEST_PAGE, FIRST_PAGE + read));
        if (end <= 0 || read >= MAX_ENTRIES) {
            throw notShown();
        }
        read += count;
        return network.stored(target, end - count, count, 0).thenCompose(page -> {
            if (!endsSearch(page)) {
                return before(end - count);
            }
            if (found == null) {
                throw notShown();
            }
            return CompletableFuture.completedFuture(found);
        });
    }

    private boolean endsSearch(List<Bytes> page) {
        for (int i = page.size() - 1; i >= 0; i--) {
            if (endsSearch(EntryCodec.open(target, page.get(i)))) {
                return true;
            }
        }
        return false;
    }

    private boolean endsSearch(EntryCodec.Opened opened) {
        SealedEntry entry = opened.entry();
        if (expected != null && !expected.equals(entry.hash())) {
            throw notShown();
        }
        expected = entry.previous();
        long at = entry.draft().timestampMillis();
        MessageCodec.Accepted message = opened.message().orElse(null);
        boolean own = message != null && intent.includes(message.input().id());
        if (message != null && (own || at > lastExpiry - Kernel.MAX_LIFE_MILLIS) && usesNonce(message, at)) {
            found = entry;
            if (own || at <= firstExpiry) {
                return true;
            }
        }
        return entry.draft().slot() == 0 || at < firstExpiry - Kernel.MAX_LIFE_MILLIS;
    }

    private boolean usesNonce(MessageCodec.Accepted message, long atMillis) {
        return message.input().sender().equals(sender)
                && message.input()
                        .turn()
                        .filter(turn -> turn.nonce() == intent.nonce() && turn.expiresMillis() > atMillis)
                        .isPresent()
                && message.isFor(networkId)
                && message.target(networkId).equals(target)
                && message.item().signatureValid();
    }

    private IllegalStateException notShown() {
        return new IllegalStateException("the gateway does not show which message used nonce " + intent.nonce());
    }
}
