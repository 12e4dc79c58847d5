package computer.autonet.engine.survival;

import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.codec.KindCodec;
import computer.autonet.port.Blobs;
import computer.autonet.protocol.program.Image;
import computer.autonet.protocol.program.ProgramRules;
import computer.autonet.protocol.program.ProgramState;
import computer.autonet.support.DaemonThreads;
import computer.autonet.support.PeriodicTasks;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes superseded snapshots of program memory (PROG-18). Deletion waits for the next pass, so that a host or
 * validator that has just started on a snapshot can still read it.
 */
public final class SnapshotCollector implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotCollector.class);

    private static final int PAGE = 1_000;
    private static final long ANSWER_SECONDS = 30;

    private final NetworkClient network;
    private final Blobs blobs;
    private final BiFunction<Optional<BlobId>, Integer, CompletionStage<List<BlobId>>> candidates;
    private final BooleanSupplier fresh;
    private final ScheduledExecutorService thread;

    /** Of that thread alone: what the last look found. */
    private Set<BlobId> old = Set.of();

    /**
     * @param blobs of this node
     * @param candidates pages of ids, as {@link Blobs#list} gives them, that include every snapshot
     * @param fresh whether what the network says can be relied on now
     * @param every how often it looks
     */
    public SnapshotCollector(
            NetworkClient network,
            Blobs blobs,
            BiFunction<Optional<BlobId>, Integer, CompletionStage<List<BlobId>>> candidates,
            BooleanSupplier fresh,
            Duration every) {
        this.network = network;
        this.blobs = blobs;
        this.candidates = candidates;
        this.fresh = fresh;
        this.thread = Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("autonet-images"));
        PeriodicTasks.repeat(
                thread, every, every, this::look, e -> LOG.warn("collecting snapshots failed, and is tried again", e));
    }

    private static <T> T await(CompletionStage<T> answer) {
        return answer.toCompletableFuture()
                .orTimeout(ANSWER_SECONDS, TimeUnit.SECONDS)
                .join();
    }

    private void look() {
        if (!fresh.getAsBoolean()) {
            return;
        }
        try {
            Set<BlobId> found = new HashSet<>();
            for (Map.Entry<Hash, List<Stored>> program : images().entrySet()) {
                Optional<Image> newest = newest(program.getKey());
                for (Stored image : program.getValue()) {
                    if (newest.isEmpty()
                            || image.next() >= newest.get().next()
                            || newest.get().before().contains(image.blob())) {
                        continue;
                    }
                    if (old.contains(image.blob())) {
                        await(blobs.delete(image.blob()));
                    } else {
                        found.add(image.blob());
                    }
                }
            }
            old = found;
        } catch (IOException | RuntimeException e) {
            LOG.info("old images of programs are looked for again later: {}", e.toString());
        }
    }

    /** A blob that is an image, or a part of one, and the first message that it has not seen. */
    private record Stored(BlobId blob, long next) {}

    /** All images on this disk, by their programs. */
    private Map<Hash, List<Stored>> images() throws IOException {
        Map<Hash, List<Stored>> images = new HashMap<>();
        List<BlobId> page = await(candidates.apply(Optional.empty(), PAGE));
        while (!page.isEmpty()) {
            for (BlobId blob : page) {
                if (!await(blobs.has(blob))) {
                    continue;
                }
                try (InputStream content = await(blobs.getFrom(blob, 0)).stream()) {
                    Image.Head.read(content.readNBytes(Image.Head.size()))
                            .ifPresent(head -> images.computeIfAbsent(head.program(), any -> new ArrayList<>())
                                    .add(new Stored(blob, head.next())));
                }
            }
            page = await(candidates.apply(Optional.of(page.get(page.size() - 1)), PAGE));
        }
        return images;
    }

    /** The image from which the program goes on now. */
    private Optional<Image> newest(Hash program) {
        var id = new ProcessId(ProgramRules.KIND, program);
        var state = (ProgramState) KindCodec.of(ProgramRules.KIND)
                .stateFromProto(await(network.process(id, 0, 0)).state());
        return state.image();
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
