package computer.autonet.cli.storage;

import com.google.protobuf.ByteString;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.HostPort;
import computer.autonet.client.Folded;
import computer.autonet.client.RefusedException;
import computer.autonet.client.UnreachableException;
import computer.autonet.codec.Ids;
import computer.autonet.port.file.Renames;
import computer.autonet.port.training.ModelSpec;
import computer.autonet.port.training.TrainableModel;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.storage.Layout;
import computer.autonet.protocol.storage.ShardTree;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.Connector;
import computer.autonet.terminal.FileIds;
import computer.autonet.terminal.GatewayOptions;
import computer.autonet.terminal.OutputFile;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.v1.GetBlobRequest;
import computer.autonet.v1.Model;
import computer.autonet.v1.OutlineBlobRequest;
import computer.autonet.v1.OutlineBlobResponse;
import computer.autonet.v1.PutBlobRequest;
import computer.autonet.v1.PutBlobResponse;
import computer.autonet.v1.Recipe;
import computer.autonet.v1.StatBlobRequest;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Streams files to and from a gateway in chunks, and reports progress every two seconds. */
public final class FileTransfer {
    private static final int CHUNK = 64 * 1024;
    private static final long TOLD_EVERY_MILLIS = 2_000;
    private static final double MEBI = 1 << 20;

    private final Session session;
    private final OutputOptions output;
    private final Duration patience;
    private final AtomicLong moved;

    /**
     * @param patience how long nothing may move
     * @param moved counts what comes
     */
    private FileTransfer(Session session, OutputOptions output, Duration patience, AtomicLong moved) {
        this.session = session;
        this.output = output;
        this.patience = patience;
        this.moved = moved;
    }

    /** For a command that must not be repeated at another gateway. */
    FileTransfer(Session session, OutputOptions output, Duration patience) {
        this(session, output, patience, new AtomicLong());
    }

    /** What a command moves. It may be done again, at another gateway. */
    public interface Work<T> {
        T with(Session session, FileTransfer transfer) throws IOException;
    }

    /** Does it at the first gateway that is there. If that ends meanwhile the next one goes on: with what has come already, or a put from the beginning. */
    public static <T> T run(GatewayOptions gateway, Connector connector, OutputOptions output, Work<T> work)
            throws IOException {
        var moved = new AtomicLong();
        while (true) {
            try (Session session = gateway.openPatiently(connector)) {
                return work.with(session, new FileTransfer(session, output, gateway.timeout(), moved));
            } catch (UncheckedIOException e) {
                throw Objects.requireNonNull(e.getCause());
            } catch (CliException | UnreachableException e) {
                HostPort gone = gateway.gateway.address();
                if (e instanceof CliException no && !no.isUnanswered() || !gateway.gateway.next()) {
                    throw e;
                }
                output.progress(gone + " stopped responding; continuing at " + gateway.gateway.address());
            }
        }
    }

    /** STOR-17: goes on where an earlier put through this node was cut off. */
    PutBlobResponse put(BlobId id, Path file, long size, Bytes keep) throws IOException {
        var question = StatBlobRequest.newBuilder().setId(Ids.bytes(id.hash())).build();
        long there = session.await(session.gateway().statBlob(question)).getReceived();
        if (there > 0) {
            output.progress("resuming after " + mebi(there) + " MiB that the node has");
            try {
                return put(file, there, size, keep);
            } catch (RefusedException e) {
                if (!e.code().equals("NO_SUCH_BLOB")) {
                    throw e;
                }
                output.progress("the node discarded the partial upload; sending the whole file");
            }
        }
        return put(file, 0, size, keep);
    }

    private PutBlobResponse put(Path file, long firstByte, long size, Bytes keep) throws IOException {
        try (InputStream bytes = Files.newInputStream(file)) {
            bytes.skipNBytes(firstByte);
            var leg = new Leg(firstByte, size);
            return await(session.gateway().putBlob(() -> chunks(bytes, keep, leg)), leg);
        }
    }

    private Iterator<PutBlobRequest> chunks(InputStream bytes, Bytes keep, Leg leg) {
        return new Iterator<>() {
            private PutBlobRequest next = PutBlobRequest.newBuilder()
                    .setKeep(Ids.bytes(keep))
                    .setFirstByte(leg.firstByte)
                    .build();
            private boolean over;

            @Override
            public boolean hasNext() {
                return !over;
            }

            @Override
            public PutBlobRequest next() {
                if (over) {
                    throw new NoSuchElementException();
                }
                PutBlobRequest now = next;
                leg.moved.addAndGet(now.getChunk().size());
                try {
                    byte[] chunk = bytes.readNBytes(CHUNK);
                    over = chunk.length == 0;
                    next = PutBlobRequest.newBuilder()
                            .setChunk(ByteString.copyFrom(chunk))
                            .build();
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
                return now;
            }
        };
    }

    /** Goes on where a broken transfer ended; the file has its name only when it is whole and right. */
    long get(BlobId id, Path file) throws IOException {
        Path part = OutputFile.resumable(file);
        boolean resumes = Files.exists(part) && Files.size(part) > 0;
        if (resumes) {
            output.progress("resuming after " + mebi(Files.size(part)) + " MiB in " + part);
        }
        boolean intact = complete(id, part);
        if (!intact && resumes) {
            output.progress(part + " was not the start of this blob; fetching all of it");
            intact = complete(id, part);
        }
        if (!intact) {
            throw CliException.ours(
                    "BLOB_DAMAGED",
                    "the downloaded data does not match blob " + id,
                    "download it again; the data was discarded");
        }
        long size = Files.size(part);
        Renames.move(part, file, StandardCopyOption.REPLACE_EXISTING);
        return size;
    }

    /** Appends the rest of a blob. Returns false, and deletes the file, if the result has another hash. */
    private boolean complete(BlobId id, Path part) throws IOException {
        try (OutputStream out = Files.newOutputStream(part, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            fetch(id, Files.size(part), 0, out);
        } catch (RuntimeException e) {
            if (Files.size(part) == 0) {
                Files.delete(part);
            }
            throw e;
        }
        boolean intact = FileIds.of(part).equals(id);
        if (!intact) {
            Files.delete(part);
        }
        return intact;
    }

    /** What has come from the node so far. */
    public long movedBytes() {
        return moved.get();
    }

    /** @param most 0: all that follow the first byte */
    void fetch(BlobId id, long firstByte, long most, OutputStream out) {
        var request = GetBlobRequest.newBuilder()
                .setId(Ids.bytes(id.hash()))
                .setFirstByte(firstByte)
                .setMaxBytes(most)
                .build();
        var leg = new Leg(firstByte, 0);
        await(
                Folded.of(session.gateway().getBlob(request), out, (into, next) -> {
                    if (next.getSize() > 0) {
                        leg.end = firstByte + next.getSize();
                    }
                    try {
                        next.getChunk().writeTo(into);
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                    leg.moved.addAndGet(next.getChunk().size());
                    moved.addAndGet(next.getChunk().size());
                    return into;
                }),
                leg);
    }

    /** Reads ranges of a blob. No hash covers a range, so a client that verifies cuts them from a checked copy of the whole. */
    private final class Ranges implements Closeable {
        private final BlobId id;
        private final @Nullable Path whole;

        Ranges(BlobId id, Path beside) throws IOException {
            this.id = id;
            this.whole = session.client().verifies() ? beside.resolveSibling(beside.getFileName() + ".whole") : null;
            if (whole != null) {
                output.progress("fetching the whole file to verify it; --trust-gateway fetches only the layer");
                get(id, whole);
            }
        }

        byte[] read(long firstByte, long size) throws IOException {
            var bytes = new ByteArrayOutputStream();
            copy(firstByte, size, bytes);
            return bytes.toByteArray();
        }

        /** The length is the only sign of a truncated source (CLI-08). */
        void copy(long firstByte, long size, OutputStream out) throws IOException {
            if ((size > 0 ? copyUpTo(firstByte, size, out) : 0) != size) {
                throw CliException.users(
                        "BLOB_TOO_SHORT",
                        "blob " + id + " ends before byte " + Long.toUnsignedString(firstByte + size),
                        "check the id, and whether the file was complete when it was stored");
            }
        }

        private long copyUpTo(long firstByte, long size, OutputStream out) throws IOException {
            if (whole == null) {
                long before = moved.get();
                fetch(id, firstByte, size, out);
                return moved.get() - before;
            }
            try (FileChannel source = FileChannel.open(whole)) {
                long done = 0;
                while (done < size && firstByte >= 0 && firstByte + done < source.size()) {
                    done += source.transferTo(firstByte + done, size - done, Channels.newChannel(out));
                }
                return done;
            }
        }

        @Override
        public void close() throws IOException {
            if (whole != null) {
                Files.deleteIfExists(whole);
            }
        }
    }

    /**
     * Writes a file with some tensors of a model.
     *
     * @return how many there are
     */
    int layer(BlobId id, String name, Path file) throws IOException {
        try (var ranges = new Ranges(id, file)) {
            byte[] header = ranges.read(
                    TensorFile.LENGTH_BYTES, TensorFile.headerSize(ranges.read(0, TensorFile.LENGTH_BYTES)));
            return writeLayer(ranges, TensorFile.read(header), name, file);
        }
    }

    /** Fetches only the tensors of one layer of a published model, and returns the size of their safetensors file. */
    public long tensors(BlobId id, List<TrainableModel.TensorShape> layout, String name, Path file) throws IOException {
        try (var ranges = new Ranges(id, file)) {
            writeLayer(ranges, TensorFile.ofParameters(layout), name, file);
        }
        return Files.size(file);
    }

    private static int writeLayer(Ranges ranges, TensorFile model, String name, Path file) throws IOException {
        List<TensorFile.Tensor> tensors = model.layer(name);
        try (OutputStream out = Files.newOutputStream(file)) {
            out.write(model.head(tensors));
            for (TensorFile.Tensor tensor : tensors) {
                ranges.copy(tensor.from(), tensor.size(), out);
            }
        }
        return tensors.size();
    }

    /**
     * Writes a layer of a published model, in the form of a model: its parameters follow one another (TRAIN-01).
     *
     * @return its bytes
     */
    public long layer(Model model, String name, Path file) throws IOException {
        Recipe recipe = model.getRecipe();
        var shape = new ModelSpec(
                ModelSpec.Architecture.ofLabel(recipe.getModel()),
                recipe.getRows(),
                recipe.getCols(),
                recipe.getClasses());
        int before = 0;
        for (ModelSpec.Layer layer : shape.layers()) {
            if (layer.name().equals(name)) {
                long first = Parameters.size(before);
                try (var ranges = new Ranges(new BlobId(Ids.hash(model.getId())), file)) {
                    byte[] content = Parameters.ofValues(
                                    ranges.read(first, Parameters.size(before + layer.parameters()) - first))
                            .encode();
                    Files.write(file, content);
                    return content.length;
                }
            }
            before += layer.parameters();
        }
        throw TensorFile.unknown(
                name, shape.layers().stream().map(ModelSpec.Layer::name).toList());
    }

    /**
     * STOR-15: takes the parts that are the same from a similar file, and fetches only the others.
     *
     * @param base without one all is fetched
     */
    public long get(BlobId id, Path file, @Nullable Path base) throws IOException {
        if (base == null) {
            return get(id, file);
        }
        OutlineBlobResponse outline;
        try {
            outline = session.await(session.gateway()
                    .outlineBlob(OutlineBlobRequest.newBuilder()
                            .setId(Ids.bytes(id.hash()))
                            .build()));
        } catch (RefusedException e) {
            output.progress("the node cannot say where the blob differs (" + e.code() + "); fetching all of it");
            return get(id, file);
        }
        Path part = OutputFile.resumable(file);
        try (InputStream own = new BufferedInputStream(Files.newInputStream(base));
                OutputStream out = Files.newOutputStream(part, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            // What an earlier attempt has left is the beginning.
            long written = Files.size(part);
            for (int i = 0; i < outline.getPartsCount(); i++) {
                byte[] same = own.readNBytes(Layout.SEGMENT);
                long at = (long) i * Layout.SEGMENT;
                if (at >= written
                        && same.length == Layout.SEGMENT
                        && ShardTree.segment(same).equals(Ids.hash(outline.getParts(i)))) {
                    if (written < at) {
                        fetch(id, written, at - written, out);
                    }
                    out.write(same);
                    written = at + Layout.SEGMENT;
                }
            }
            if (written < outline.getSize()) {
                fetch(id, written, 0, out);
            }
        }
        if (!FileIds.of(part).equals(id)) {
            output.progress("the assembled parts do not match the blob; fetching all of it");
            Files.delete(part);
            return get(id, file);
        }
        Renames.move(part, file, StandardCopyOption.REPLACE_EXISTING);
        return outline.getSize();
    }

    /** The bytes of a blob that one call moves. */
    private static final class Leg {
        private final long firstByte;
        private final AtomicLong moved = new AtomicLong();

        /** 0: nobody has said it yet. */
        private volatile long end;

        Leg(long firstByte, long end) {
            this.firstByte = firstByte;
            this.end = end;
        }

        /** Where it is, how fast, and for how long still. */
        String progress(double seconds) {
            double rate = moved.get() / seconds;
            long there = firstByte + moved.get();
            String line = mebi(there) + (end == 0 ? "" : " of " + mebi(end)) + " MiB, " + mebi((long) rate) + " MiB/s";
            return end <= there ? line : line + ", " + Math.round((end - there) / rate) + " s left";
        }
    }

    private <T> T await(CompletionStage<T> answer, Leg leg) {
        long began = System.nanoTime();
        long last = 0;
        long lastMoved = began;
        while (true) {
            try {
                return answer.toCompletableFuture().get(TOLD_EVERY_MILLIS, TimeUnit.MILLISECONDS);
            } catch (TimeoutException e) {
                long now = System.nanoTime();
                long done = leg.moved.get();
                if (done != last) {
                    last = done;
                    lastMoved = now;
                    output.progress(leg.progress((now - began) / 1e9));
                } else if (now - lastMoved > patience.toNanos()) {
                    throw CliException.unanswered(
                            "TIMED_OUT",
                            "the transfer has stalled for " + patience.toSeconds() + " s",
                            "repeat the command, or wait longer with --timeout");
                }
            } catch (ExecutionException e) {
                return session.await(answer);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw CliException.ours("INTERRUPTED", "the command was interrupted", "run it again");
            }
        }
    }

    private static String mebi(long bytes) {
        return String.format(Locale.ROOT, "%.1f", bytes / MEBI);
    }
}
