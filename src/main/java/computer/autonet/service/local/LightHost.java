package computer.autonet.service.local;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.UnsafeByteOperations;
import computer.autonet.adapter.blob.DiskBlobs;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Causes;
import computer.autonet.base.Changes;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.client.RefusedException;
import computer.autonet.codec.Ids;
import computer.autonet.gateway.Problem;
import computer.autonet.port.BlobException;
import computer.autonet.port.Blobs;
import computer.autonet.port.file.IoFailure;
import computer.autonet.port.file.OwnedFile;
import computer.autonet.port.file.WholeFile;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.process.Outcome;
import computer.autonet.protocol.process.ProcessState;
import computer.autonet.support.DaemonThreads;
import computer.autonet.support.LateLogger;
import computer.autonet.support.UserError;
import computer.autonet.v1.GetBlobRequest;
import computer.autonet.v1.GetBlobResponse;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Flow;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Hosts a private network with the rules and log format of a node, but without its cluster, database and keystore, which take seconds
 * to start (HOST-30). A caller sees an entry only once it is on disk. After a failure of the disk or the rules, every call is refused.
 */
final class LightHost extends DirectGateway implements EmbeddedHost {
    static final String JOURNAL = "entries.log";

    private static final String LOCK = "owner.lock";
    private static final int CHUNK_BYTES = 1 << 20;
    private static final int DISK_THREADS = 4;
    private static final long DEADLINE_POLL_MILLIS = 100;

    /** Callers' continuations run on these threads too, and some of them hash or save a large blob. */
    private static final int CALL_THREADS = 8;

    private final Path folder;
    private final OwnedFile lock;
    private final EntryFile journal;
    private final DiskBlobs blobs;
    private final LocalLedger ledger;
    private final Map<IndexedFeed<?>, ProcessId> watches = new ConcurrentHashMap<>();
    private final ScheduledThreadPoolExecutor threads = new ScheduledThreadPoolExecutor(
            CALL_THREADS, DaemonThreads.named("autonet-host"), new ThreadPoolExecutor.DiscardPolicy());
    private volatile @Nullable RefusedException failure;

    private LightHost(Path folder, Genesis genesis, InstantSource clock, OwnedFile lock) throws IOException {
        super(genesis);
        this.folder = folder;
        this.lock = lock;
        blobs = DiskBlobs.open(folder.resolve("blobs"), Integer.MAX_VALUE, DISK_THREADS);
        journal = new EntryFile(folder.resolve(JOURNAL));
        try {
            WholeFile.sync(folder);
            ledger = new LocalLedger(genesis, journal, clock, this::wakeWatches);
            ledger.advance();
        } catch (IOException | RuntimeException e) {
            journal.close();
            throw e;
        }
        var unused = threads.scheduleWithFixedDelay(
                () -> durably(() -> {
                    ledger.advance();
                    return true;
                }),
                DEADLINE_POLL_MILLIS,
                DEADLINE_POLL_MILLIS,
                TimeUnit.MILLISECONDS);
    }

    /** Continues from the folder's journal, if it has one. */
    static LightHost open(Path folder, Genesis genesis, InstantSource clock) {
        try {
            OwnedFile lock = OwnedFile.take(folder, LOCK).orElse(null);
            if (lock == null) {
                throw new UserError(
                        "JOURNAL_IN_USE",
                        folder + " belongs to the running process "
                                + OwnedFile.owner(folder, LOCK).orElse("(unknown)"),
                        "stop that one, or name another --data-dir");
            }
            try {
                return new LightHost(folder, genesis, clock, lock);
            } catch (IOException | RuntimeException e) {
                lock.close();
                throw e;
            }
        } catch (IOException | UncheckedIOException e) {
            throw new UserError(unusable(folder, e));
        }
    }

    private static RefusedException unusable(Path folder, Throwable cause) {
        return new RefusedException(
                "DATA_DIR_UNUSABLE",
                folder + " cannot be used: " + IoFailure.reason(cause),
                "check its permissions and free space; the same command then continues");
    }

    /** A checkpoint by publicly known keys proves nothing, and participants wait for none before the first (CERT-13). */
    @Override
    public void certifyWith(Supplier<List<SigningKey>> validators) {}

    @Override
    protected <T extends Message> CompletionStage<T> call(Object request, Supplier<Optional<T>> act) {
        return CompletableFuture.supplyAsync(() -> durably(act).orElseThrow(), threads);
    }

    @Override
    protected <T extends Message> Flow.Publisher<T> stream(
            Optional<ProcessId> watched, IntFunction<Optional<T>> items) {
        return subscriber -> {
            var feed = new IndexedFeed<T>(
                    subscriber, index -> durably(() -> items.apply(index)), watched.isPresent(), threads);
            watched.ifPresent(process -> watches.put(feed, process));
            subscriber.onSubscribe(feed);
        };
    }

    private void wakeWatches(ProcessId grown) {
        watches.forEach((feed, process) -> {
            if (feed.hasEnded()) {
                watches.remove(feed);
            } else if (process.equals(grown)) {
                feed.wake();
            }
        });
    }

    /** Returns the action's result once every entry that it may have seen is on disk. */
    private <T> T durably(Supplier<T> action) {
        if (failure == null) {
            try {
                T result = action.get();
                journal.sync();
                return result;
            } catch (Problem refusal) {
                throw refusal;
            } catch (IOException | UncheckedIOException | CompletionException e) {
                failure = unusable(folder, Causes.of(e));
            } catch (RuntimeException | Error e) {
                LateLogger.of(LightHost.class).error("the embedded network failed", e);
                failure =
                        new RefusedException("INTERNAL", "the embedded network failed", "this is a bug, see the trace");
            }
        }
        throw failure;
    }

    @Override
    protected long nowMillis() {
        return ledger.nowMillis();
    }

    @Override
    protected Optional<Outcome> offer(ProcessId target, Input input) {
        return Optional.of(ledger.offer(target, input));
    }

    @Override
    protected Optional<ProcessState<?>> state(ProcessId process) {
        return Optional.of(ledger.state(process));
    }

    @Override
    protected Optional<Bytes> entry(ProcessId process, long slot) {
        try {
            return ledger.entry(process, slot);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    protected Hash entryHash(ProcessId process, long slot) {
        return ledger.entryHash(process, slot);
    }

    @Override
    protected Changes changes(Bytes cursor) {
        return ledger.changes(cursor);
    }

    @Override
    protected Hash store(ByteString blob) {
        return blobs.put(blob.newInput()).toCompletableFuture().join().hash();
    }

    /** The client checks the hash, and stops reading a blob that is larger than it asked for. */
    @Override
    protected Optional<GetBlobResponse> chunk(GetBlobRequest request, int index) {
        long from = (long) index * CHUNK_BYTES;
        Blobs.Content rest;
        try {
            rest = blobs.getFrom(new BlobId(Ids.hash(request.getId())), from)
                    .toCompletableFuture()
                    .join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof BlobException cause && cause.reason() == BlobException.Reason.ABSENT
                    ? noSuchBlob()
                    : e;
        }
        try (var in = new DataInputStream(rest.stream())) {
            byte[] chunk = new byte[(int) Math.min(CHUNK_BYTES, rest.size())];
            in.readFully(chunk);
            return index > 0 && chunk.length == 0
                    ? Optional.empty()
                    : Optional.of(GetBlobResponse.newBuilder()
                            .setSize(from + rest.size())
                            .setChunk(UnsafeByteOperations.unsafeWrap(chunk))
                            .build());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits briefly for running calls, so that the caller can delete the folder. */
    @Override
    public void close() {
        threads.shutdown();
        try (lock;
                journal;
                blobs) {
            threads.awaitTermination(5, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IOException e) {
            throw new UserError(unusable(folder, e));
        }
    }
}
