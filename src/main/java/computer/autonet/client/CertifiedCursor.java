package computer.autonet.client;

import computer.autonet.base.Bytes;
import computer.autonet.base.Causes;
import computer.autonet.base.ProcessId;
import computer.autonet.client.CertifiedEntries.Mark;
import computer.autonet.codec.CorruptEntryException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** One reader's position in a log, of which it gets only certified entries (PROOF-05). For one page at a time. */
final class CertifiedCursor {
    private final VerifyingGateway gateway;
    private final NetworkClient live;
    private final ProcessId process;
    private volatile @Nullable Subscription watch;
    private volatile boolean closed;
    private @Nullable Mark certified;
    private long slot;
    private long bytes;

    CertifiedCursor(VerifyingGateway gateway, NetworkClient live, ProcessId process, long fromSlot) {
        this.gateway = gateway;
        this.live = live;
        this.process = process;
        this.slot = fromSlot;
    }

    /** The next entries up to the limits, or up to the head that was certified for the first page. */
    CompletionStage<List<Bytes>> read(long endSlot, long maxBytes) {
        CompletionStage<Mark> head =
                certified == null ? gateway.head(process, endSlot) : CompletableFuture.completedFuture(certified);
        return head.thenCompose(mark -> take(mark, endSlot, maxBytes));
    }

    /** The next entries, as soon as there are any. */
    CompletionStage<List<Bytes>> follow() {
        CompletionStage<Mark> head = certified != null && slot < certified.entries()
                ? CompletableFuture.completedFuture(certified)
                : written().thenCompose(any -> gateway.covering(process, slot + 1));
        return head.thenCompose(mark -> take(mark, Long.MAX_VALUE, Long.MAX_VALUE));
    }

    /** A live watch tells when to ask for a proof, so that a resting log costs no requests. */
    private CompletionStage<Void> written() {
        var written = new CompletableFuture<Void>();
        var opened = new Subscription(
                live.gateway(), live.timer(), process, slot, entry -> written.complete(null), () -> {});
        watch = opened;
        var unused = opened.ended().exceptionally(failure -> {
            written.completeExceptionally(
                    Causes.of(failure) instanceof CorruptEntryException
                            ? live.lie("sent a damaged entry of " + process.brief())
                            : failure);
            return null;
        });
        CompletionStage<Void> over = written.whenComplete((any, failure) -> opened.close());
        if (!closed) {
            opened.connect();
        }
        return over;
    }

    private CompletionStage<List<Bytes>> take(Mark head, long endSlot, long maxBytes) {
        certified = head;
        long end = Math.min(endSlot, head.entries());
        if (slot >= end || bytes >= maxBytes) {
            return CompletableFuture.completedFuture(List.of());
        }
        return live.proofContext.entries.page(slot, end, head).thenApply(page -> {
            List<Bytes> taken = new ArrayList<>();
            for (int i = 0; i < page.size() && bytes < maxBytes; i++) {
                taken.add(page.get(i).stored());
                bytes += page.get(i).stored().size();
            }
            slot += taken.size();
            return taken;
        });
    }

    void close() {
        closed = true;
        Subscription open = watch;
        if (open != null) {
            open.close();
        }
    }
}
