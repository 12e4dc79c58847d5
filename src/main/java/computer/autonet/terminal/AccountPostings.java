package computer.autonet.terminal;

import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.RefusedException;
import computer.autonet.client.Risk;
import computer.autonet.codec.EntryCodec;
import computer.autonet.port.PaymentTracer;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Input;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** Reads the earnings and penalties in an account's log (HTTP-20). They are unproved, and only for display. Its methods block. */
public final class AccountPostings {
    private static final int PARALLEL_READS = 16;

    /** Waits for one answer, with the caller's timeout and errors. */
    public interface Waiter {
        <T> T await(CompletionStage<T> answer);
    }

    private final NetworkClient client;
    private final Waiter waiter;

    public AccountPostings(NetworkClient client, Waiter waiter) {
        this.waiter = waiter;
        this.client = client.live().accept(Risk.DISPLAY);
    }

    /** Those in up to {@code maxEntries} entries from a slot on, oldest first. */
    public List<PaymentTracer.Posting> read(ProcessId account, long fromSlot, int maxEntries) {
        List<Draft> entries = waiter.await(entries(account, fromSlot, maxEntries));
        var tracer = new PaymentTracer(waiter.await(client.genesis()), this::origin);
        List<PaymentTracer.Posting> postings = new ArrayList<>();
        for (int first = 0; first < entries.size(); first += PARALLEL_READS) {
            var batch = entries.subList(first, Math.min(entries.size(), first + PARALLEL_READS)).stream()
                    .map(tracer::trace)
                    .toList();
            batch.forEach(read -> waiter.await(read).ifPresent(postings::add));
        }
        return postings;
    }

    private CompletionStage<Draft> origin(Input.FromProcess message) {
        return entries(message.source(), message.slot(), 1)
                .thenApply(found -> found.stream()
                        .findFirst()
                        .orElseThrow(() -> new RefusedException(
                                "UNAVAILABLE",
                                "entry " + message.slot() + " of "
                                        + message.source().brief() + " is not readable yet",
                                "repeat the command")));
    }

    private CompletionStage<List<Draft>> entries(ProcessId process, long fromSlot, int most) {
        return client.stored(process, fromSlot, most, 0)
                .thenApply(all -> all.stream()
                        .map(each -> EntryCodec.read(process, each).draft())
                        .toList());
    }
}
