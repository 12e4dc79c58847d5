package computer.autonet.client;

import computer.autonet.base.Hash;
import computer.autonet.base.LruMap;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.EntryCodec;
import computer.autonet.codec.Ids;
import computer.autonet.codec.SealedEntry;
import computer.autonet.v1.Head;
import computer.autonet.v1.ReadEntriesRequest;
import computer.autonet.v1.ReadEntriesResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Proves that entries are in their log, by the hash chain from them to a certified head (PROOF-05). Thread-safe. */
final class CertifiedEntries {
    private static final int PAGE_ENTRIES = 256;
    private static final int PAGE_BYTES = 1 << 20;

    /** With one mark per page, a log of up to a million entries is downloaded at most twice. */
    private static final int MARKS_PER_LOG = 4_096;

    private static final int LOGS = 64;

    /** A log up to a length, by the hash of its last entry. */
    record Mark(ProcessId process, long entries, Hash head) {
        static Mark after(SealedEntry entry) {
            return new Mark(entry.process(), entry.draft().slot() + 1, entry.hash());
        }

        static Mark of(Head head) {
            return new Mark(Ids.fromProto(head.getProcess()), head.getNextSlot(), Ids.hash(head.getEntryHash()));
        }
    }

    private final GatewayApi gateway;
    private final Timer timer;
    private final Verification verification;
    private final Map<ProcessId, NavigableMap<Long, Mark>> proved = new LruMap<>(LOGS);

    CertifiedEntries(GatewayApi gateway, Timer timer, Verification verification) {
        this.gateway = gateway;
        this.timer = timer;
        this.verification = verification;
    }

    /** The nearest proved mark that covers this many entries. */
    synchronized Optional<Mark> covering(ProcessId process, long entries) {
        return Optional.ofNullable(proved.get(process))
                .map(marks -> marks.ceilingEntry(entries))
                .map(Map.Entry::getValue);
    }

    /** Evicts the earliest marks, since logs are read forwards. */
    private synchronized void remember(Mark mark) {
        NavigableMap<Long, Mark> marks = proved.computeIfAbsent(mark.process(), any -> new TreeMap<>());
        marks.put(mark.entries(), mark);
        if (marks.size() > MARKS_PER_LOG) {
            marks.pollFirstEntry();
        }
    }

    /** Fails unless the claimed log is a prefix of the certified one, which must be at least as long. */
    CompletionStage<Void> link(Mark claimed, Mark certified) {
        remember(certified);
        return follow(claimed, covering(claimed.process(), claimed.entries()).orElse(certified), new ArrayList<>());
    }

    private CompletionStage<Void> follow(Mark from, Mark to, List<Mark> passed) {
        if (passed.size() < MARKS_PER_LOG - 1) {
            passed.add(from);
        }
        if (from.entries() >= to.entries()) {
            require(from.equals(to), from.process());
            passed.forEach(this::remember);
            return CompletableFuture.completedFuture(null);
        }
        return download(from.process(), from.entries(), to.entries()).thenCompose(page -> {
            require(page.get(0).previous().equals(from.head()), from.process());
            return follow(Mark.after(page.get(page.size() - 1)), to, passed);
        });
    }

    /** One or more proved entries from a slot on. The certified mark must cover {@code endSlot} entries. */
    CompletionStage<List<SealedEntry>> page(long fromSlot, long endSlot, Mark certified) {
        return download(certified.process(), fromSlot, endSlot)
                .thenCompose(page ->
                        link(Mark.after(page.get(page.size() - 1)), certified).thenApply(linked -> page));
    }

    private CompletionStage<List<SealedEntry>> download(ProcessId process, long fromSlot, long endSlot) {
        var request = ReadEntriesRequest.newBuilder()
                .setProcess(Ids.toProto(process))
                .setFromSlot(fromSlot)
                .setMaxEntries(Math.min(PAGE_ENTRIES, endSlot - fromSlot))
                .setMaxBytes(PAGE_BYTES)
                .build();
        String log = "the log of " + process.brief();
        return verification
                .evidence(
                        log,
                        Retries.CALL.read(
                                timer,
                                "reading " + log,
                                () -> gateway.readEntries(request),
                                () -> new Page(process, request),
                                Page::add))
                .thenApply(page -> {
                    if (page.entries.isEmpty()) {
                        throw verification.unavailable(
                                "withholds the certified entry " + fromSlot + " of " + process.brief());
                    }
                    return page.entries;
                });
    }

    /** Consecutive entries, no more than were asked for. */
    private final class Page {
        private final ProcessId process;
        private final ReadEntriesRequest request;
        private final List<SealedEntry> entries = new ArrayList<>();
        private long received;
        private long bytes;

        Page(ProcessId process, ReadEntriesRequest request) {
            this.process = process;
            this.request = request;
        }

        Page add(ReadEntriesResponse next) {
            received++;
            require(received <= request.getMaxEntries(), process);
            if (bytes < PAGE_BYTES) {
                bytes += next.getEntry().size();
                SealedEntry entry =
                        verification.check("log entry", () -> EntryCodec.read(process, Ids.bytes(next.getEntry())));
                require(
                        entry.draft().slot() == request.getFromSlot() + entries.size()
                                && (entries.isEmpty()
                                        || entry.previous()
                                                .equals(entries.get(entries.size() - 1)
                                                        .hash())),
                        process);
                entries.add(entry);
            }
            return this;
        }
    }

    private void require(boolean linked, ProcessId process) {
        if (!linked) {
            throw verification.lie(
                    "shows entries of " + process.brief() + ", but that log differs from the checkpoint");
        }
    }
}
