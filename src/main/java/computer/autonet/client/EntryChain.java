package computer.autonet.client;

import computer.autonet.codec.SealedEntry;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** The end of a log that is followed live. If its entries are linked, one checkpoint confirms them all. For one thread. */
public final class EntryChain {
    private @Nullable SealedEntry last;
    private boolean linked = true;

    /** Takes the log's entries in order, from its first. */
    public void add(SealedEntry entry) {
        linked &= last == null ? entry.draft().slot() == 0 : entry.previous().equals(last.hash());
        last = entry;
    }

    /** Completes when a checkpoint covers every entry so far. */
    public CompletionStage<Void> confirm(NetworkClient client) {
        if (last == null || !client.verifies()) {
            return CompletableFuture.completedFuture(null);
        }
        return linked
                ? client.proofs().confirm(last)
                : CompletableFuture.failedFuture(
                        client.lie("shows unlinked entries of " + last.process().brief()));
    }
}
