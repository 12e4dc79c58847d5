package computer.autonet.app.bench;

import com.google.protobuf.ByteString;
import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.HostPort;
import computer.autonet.base.Tables;
import computer.autonet.client.Folded;
import computer.autonet.client.RemoteGateway;
import computer.autonet.codec.Ids;
import computer.autonet.codec.KnownVersions;
import computer.autonet.codec.StorageCodec;
import computer.autonet.codec.StorageCodec.Wish;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.storage.Policy;
import computer.autonet.service.node.Node;
import computer.autonet.service.node.NodeConfig;
import computer.autonet.v1.GetBlobRequest;
import computer.autonet.v1.PutBlobRequest;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.DigestOutputStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A large file to a node over gRPC and back, spread as two copies; beside a copy of the file with a hash and a sync. */
final class Spreading implements Benchmark {
    private static final int CHUNK = 64 * 1024;
    private static final long MEBI = 1 << 20;

    /** So much for each second of measuring, up to a gibibyte. */
    private static final long MIB_PER_SECOND = 100;

    private static final long MOST_MIB = 1_024;

    /** So many passes until all that is slow at first is compiled. */
    private static final int WARM_UP = 2;

    @Override
    public String name() {
        return "blobs";
    }

    @Override
    public SortedMap<String, Object> measure(Path scratch, int seconds) throws IOException {
        long size = Math.min(MOST_MIB, MIB_PER_SECOND * seconds) * MEBI;
        Path file = scratch.resolve("file");
        var random = new SplittableRandom(1);
        try (OutputStream out = Files.newOutputStream(file)) {
            var block = new byte[(int) MEBI];
            for (long written = 0; written < size; written += block.length) {
                random.nextBytes(block);
                out.write(block);
            }
        }
        var key = Ed25519Key.ofSeed(Hash.digest("autonet/bench/blobs").toArray());
        var genesis = new Genesis(
                "bench",
                KnownVersions.latest(),
                1,
                new TreeMap<>(Map.of(key.identity(), Amount.ofTokens(1_000))),
                Tables.empty(),
                key.identity(),
                List.of(key.identity()));
        try (Node node = Node.start(NodeConfig.embedded(scratch.resolve("node"), 0), genesis, new NoTraining());
                RemoteGateway gateway = gateway(node)) {
            for (int pass = 0; pass < WARM_UP; pass++) {
                var unused = pass(file, key, genesis.networkId(), gateway);
            }
            return pass(file, key, genesis.networkId(), gateway);
        }
    }

    /** A copy, a put and a get, of the whole file each. */
    private static SortedMap<String, Object> pass(Path file, Ed25519Key key, Hash network, RemoteGateway gateway)
            throws IOException {
        long size = Files.size(file);
        var figures = new TreeMap<String, Object>();
        figures.put("mebibytes", size / MEBI);
        long began = System.nanoTime();
        BlobId id = copy(file, file.resolveSibling("copy"));
        figures.put("copyMiBs", rate(size, began));
        long now = System.currentTimeMillis();
        var wish = Wish.spread(
                id, size, Policy.TWO_COPIES, now + Duration.ofHours(1).toMillis());
        var keep = PutBlobRequest.newBuilder()
                .setKeep(Ids.bytes(StorageCodec.sign(key, network, wish, now)))
                .build();
        began = System.nanoTime();
        try (InputStream bytes = Files.newInputStream(file)) {
            Iterable<PutBlobRequest> requests =
                    () -> Stream.concat(Stream.of(keep), chunks(bytes)).iterator();
            gateway.putBlob(requests).toCompletableFuture().join();
        }
        figures.put("putMiBs", rate(size, began));
        began = System.nanoTime();
        var request = GetBlobRequest.newBuilder().setId(Ids.bytes(id.hash())).build();
        long got = Folded.of(
                        gateway.getBlob(request),
                        0L,
                        (sum, next) -> sum + next.getChunk().size())
                .toCompletableFuture()
                .join();
        figures.put("getMiBs", rate(got, began));
        return figures;
    }

    private static RemoteGateway gateway(Node node) {
        var at = node.gateway().orElseThrow();
        return RemoteGateway.at(new HostPort(at.getHostString(), at.getPort()), Duration.ofMinutes(10));
    }

    private static Stream<PutBlobRequest> chunks(InputStream bytes) {
        return Stream.generate(() -> {
                    try {
                        return bytes.readNBytes(CHUNK);
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                })
                .takeWhile(chunk -> chunk.length > 0)
                .map(chunk -> PutBlobRequest.newBuilder()
                        .setChunk(ByteString.copyFrom(chunk))
                        .build());
    }

    /** What every store of hashed blobs has to do at least. */
    private static BlobId copy(Path from, Path to) throws IOException {
        try (var out = new DigestOutputStream(Files.newOutputStream(to), Hash.sha256())) {
            Files.copy(from, out);
            try (FileChannel written = FileChannel.open(to, StandardOpenOption.WRITE)) {
                written.force(true);
            }
            return new BlobId(Hash.of(out.getMessageDigest().digest()));
        } finally {
            Files.delete(to);
        }
    }

    private static double rate(long bytes, long sinceNanos) {
        return bytes / (double) MEBI / ((System.nanoTime() - sinceNanos) / 1e9);
    }
}
