package computer.autonet.peer.storage;

import computer.autonet.adapter.blob.RecordFolder;
import computer.autonet.adapter.blob.ShardFolder;
import computer.autonet.adapter.blob.Zstandard;
import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.HostPort;
import computer.autonet.base.Identity;
import computer.autonet.codec.StorageCodec;
import computer.autonet.codec.StorageCodec.Read;
import computer.autonet.peer.overlay.MemoryWire;
import computer.autonet.peer.overlay.Overlay;
import computer.autonet.peer.overlay.PeerAdmission;
import computer.autonet.peer.overlay.Self;
import computer.autonet.port.BlobException;
import computer.autonet.port.storage.Compression;
import computer.autonet.port.storage.Quotas;
import computer.autonet.port.storage.StoredBlob;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.storage.Claim;
import computer.autonet.protocol.storage.Policy;
import computer.autonet.testkit.TestSystems;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.SubmissionPublisher;
import java.util.stream.Stream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;

/** Nodes of one JVM that keep shards for one another, each on a disk of its own. */
final class Storers implements AutoCloseable {
    static final Hash NETWORK = Hash.digest("storage test");
    static final Ed25519Key ADA = Ed25519Key.ofSeed(Hash.digest("ada").toArray());
    static final Ed25519Key BOB = Ed25519Key.ofSeed(Hash.digest("bob").toArray());

    /** One of them. */
    record Storer(int number, Path folder, Overlay overlay, PeerStorage peer) {
        /** The files of its shards. */
        List<Path> shards() {
            try (Stream<Path> files = Files.walk(folder.resolve("shards"))) {
                return files.filter(file -> Files.isRegularFile(file)
                                && file.getFileName().toString().length() == 64)
                        .toList();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    final ActorTestKit kit;
    final MemoryWire wire = new MemoryWire(ForkJoinPool.commonPool());
    final List<Storer> all = new ArrayList<>();
    private final Path folder;
    private final Quotas quotas;
    private final long capacity;
    private int started;

    /** Of the nodes that start from now on. */
    private Compression compression = new Zstandard();

    /** Of the nodes that start from now on, for a GiB and a day. */
    Amount price = Amount.ofTokens(1);

    Storers(Path folder, int count) throws IOException {
        this(folder, count, 1L << 30, (claim, bytes) -> CompletableFuture.completedFuture(null));
    }

    Storers(Path folder, int count, long capacity, Quotas quotas) throws IOException {
        this.folder = folder;
        this.capacity = capacity;
        this.quotas = quotas;
        this.kit = TestSystems.kit("storers");
        for (int i = 0; i < count; i++) {
            start(i);
        }
        awaitAllKnown();
    }

    /** Starts a node anew, on the disk that it had. */
    Storer start(int number) throws IOException {
        return start(number, "");
    }

    Storer start(int number, String zone) throws IOException {
        Path own = folder.resolve("node-" + number);
        var address = new HostPort("127.0.0.1", 10_000 + number);
        var self = new Self(
                Ed25519Key.ofSeed(Hash.digest("storer " + number).toArray()), NETWORK, address, zone, Optional.empty());
        Overlay overlay = Overlay.start(
                kit.system(),
                "node-" + number + "-" + started++,
                self,
                wire,
                PeerAdmission.open(),
                InstantSource.system(),
                Duration.ofMillis(200));
        var disk = new ShardFolder(own.resolve("shards"));
        var peer = PeerStorage.start(
                kit.system(),
                overlay,
                NETWORK,
                new PeerStorage.Offer(
                        disk,
                        new RecordFolder(own.resolve("records")),
                        quotas,
                        capacity,
                        price,
                        Long.MAX_VALUE,
                        Duration.ofHours(1)),
                compression,
                InstantSource.system());
        wire.connect(overlay);
        Set<HostPort> others = new HashSet<>();
        all.forEach(other -> others.add(other.overlay().card().address()));
        overlay.contacts(others);
        var storer = new Storer(number, own, overlay, peer);
        all.add(storer);
        return storer;
    }

    /** A node that packs as it likes. */
    Storer start(int number, Compression own) throws IOException {
        compression = own;
        Storer started = start(number);
        compression = new Zstandard();
        awaitAllKnown();
        return started;
    }

    Storer at(HostPort address) {
        return all.stream()
                .filter(storer -> storer.overlay().card().address().equals(address))
                .findFirst()
                .orElseThrow();
    }

    /** Ends a node as a cut cable does. */
    void kill(Storer storer) {
        wire.cut(storer.overlay().card().address());
        all.remove(storer);
    }

    void awaitAllKnown() {
        kit.createTestProbe().awaitAssert(Duration.ofSeconds(30), () -> {
            for (Storer storer : all) {
                int known = storer.overlay().surroundings().all().size();
                if (known != all.size()) {
                    throw new AssertionError(storer.overlay().card().address() + " knows " + known + " nodes");
                }
            }
            return null;
        });
    }

    static byte[] content(int size) {
        var content = new byte[size];
        new Random(size).nextBytes(content);
        return content;
    }

    static Claim claim(Ed25519Key owner, byte[] content, String policy) {
        return claim(owner, content, policy, System.currentTimeMillis() + 3_600_000);
    }

    static Claim claim(Ed25519Key owner, byte[] content, String policy, long until) {
        return claim(owner, content, policy, until, List.of());
    }

    static Claim claim(Ed25519Key owner, byte[] content, String policy, long until, List<Long> cuts) {
        var signed = StorageCodec.sign(
                owner,
                NETWORK,
                StorageCodec.Wish.spread(
                                BlobId.of(content),
                                content.length,
                                Policy.parse(policy).orElseThrow(),
                                until)
                        .cutAt(cuts),
                System.currentTimeMillis());
        return ((Read.Valid<Claim>) StorageCodec.claim(signed, NETWORK)).value();
    }

    StoredBlob put(int node, Claim claim, byte[] content) throws BlobException {
        return done(sending(node, claim, content, () -> {}));
    }

    /** @param halfway runs when half of it was sent */
    CompletionStage<StoredBlob> sending(int node, Claim claim, byte[] content, Runnable halfway) {
        var chunks = new SubmissionPublisher<byte[]>(ForkJoinPool.commonPool(), 4);
        var sender = new Thread(() -> {
            for (int from = 0; from < content.length; from += 65_536) {
                if (from <= content.length / 2 && from + 65_536 > content.length / 2) {
                    halfway.run();
                }
                chunks.submit(Arrays.copyOfRange(content, from, Math.min(content.length, from + 65_536)));
            }
            chunks.close();
        });
        sender.setDaemon(true);
        return all.get(node).peer().storage().put(claim, 0, reader -> {
            chunks.subscribe(reader);
            sender.start();
        });
    }

    /** Sends the bytes from one place to another. If these are not the last, the sender then says nothing until the chunks are closed. */
    CompletionStage<StoredBlob> sending(
            int node, Claim claim, byte[] content, int from, int to, SubmissionPublisher<byte[]> chunks) {
        var sender = new Thread(() -> {
            for (int at = from; at < to; at += 65_536) {
                chunks.submit(Arrays.copyOfRange(content, at, Math.min(to, at + 65_536)));
            }
            if (to == content.length) {
                chunks.close();
            }
        });
        sender.setDaemon(true);
        return all.get(node).peer().storage().put(claim, from, reader -> {
            chunks.subscribe(reader);
            sender.start();
        });
    }

    byte[] get(int node, BlobId id) throws IOException {
        return get(node, id, 0);
    }

    byte[] get(int node, BlobId id, long from) throws IOException {
        try (InputStream stream = done(all.get(node).peer().storage().get(id, from, 0)).stream()) {
            return stream.readAllBytes();
        }
    }

    List<StoredBlob> stat(int node, BlobId id) throws BlobException {
        return done(all.get(node).peer().storage().stat(id));
    }

    void sweep() {
        for (Storer storer : List.copyOf(all)) {
            storer.peer().sweepNow().toCompletableFuture().join();
        }
    }

    static <T> T done(CompletionStage<T> stage) throws BlobException {
        try {
            return stage.toCompletableFuture().join();
        } catch (CompletionException e) {
            Throwable cause = e;
            while (cause.getCause() != null && !(cause instanceof BlobException)) {
                cause = cause.getCause();
            }
            if (cause instanceof BlobException blob) {
                throw blob;
            }
            throw e;
        }
    }

    static Identity identity(Ed25519Key key) {
        return key.identity();
    }

    @Override
    public void close() {
        kit.shutdownTestKit();
    }
}
