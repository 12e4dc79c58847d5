package computer.autonet.client;

import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.codec.EntryCodec;
import computer.autonet.codec.SealedEntry;
import computer.autonet.protocol.committee.LogHead;
import java.time.Duration;
import java.util.ServiceLoader;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;

/** Proves that an entry is in its log, by the hash chain from it to a certified head. */
final class CertifiedEntries {
    private static final int PAGE_ENTRIES = 256;
    private static final int PAGE_BYTES = 1 << 20;

    private final NetworkClient network;
    private final Hash trusted;
    private final AtomicInteger waits = new AtomicInteger();
    private volatile long waitedUntilMillis;

    CertifiedEntries(NetworkClient network, Hash trusted) {
        this.network = network;
        this.trusted = trusted;
    }

    /** Gives true when a checkpoint covers the entry, and false if its validators have signed off. Fails if none comes in time. */
    CompletionStage<Boolean> confirm(SealedEntry entry) {
        CheckpointVerifier verifier = ServiceLoader.load(
                        CheckpointVerifier.class, CheckpointVerifier.class.getClassLoader())
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("this jar lacks Autonet's META-INF/services"));
        waits.incrementAndGet();
        return verifier.awaitHead(network, trusted, entry)
                .whenComplete((head, failure) -> {
                    waitedUntilMillis = network.timer().millis();
                    waits.decrementAndGet();
                })
                .thenCompose(head -> head.isEmpty()
                        ? CompletableFuture.completedFuture(false)
                        : follow(entry, head.get()).thenApply(linked -> true));
    }

    boolean waitedWithin(Duration period) {
        return waits.get() > 0 || network.timer().millis() - waitedUntilMillis < period.toMillis();
    }

    private CompletionStage<Void> follow(SealedEntry from, LogHead head) {
        long next = from.draft().slot() + 1;
        if (next >= head.entries()) {
            require(from.hash().equals(head.head()));
            return CompletableFuture.completedFuture(null);
        }
        return network.stored(from.process(), next, (int) Math.min(PAGE_ENTRIES, head.entries() - next), PAGE_BYTES)
                .thenCompose(page -> {
                    require(!page.isEmpty());
                    SealedEntry last = from;
                    for (Bytes stored : page) {
                        SealedEntry entry = EntryCodec.read(from.process(), stored);
                        require(entry.previous().equals(last.hash())
                                && entry.draft().slot() == last.draft().slot() + 1);
                        last = entry;
                    }
                    return follow(last, head);
                });
    }

    private static void require(boolean linked) {
        if (!linked) {
            throw new IllegalStateException("the gateway's log differs from the checkpoint");
        }
    }
}
