package computer.autonet.peer.storage;

import static computer.autonet.peer.storage.Storers.ADA;
import static computer.autonet.peer.storage.Storers.claim;
import static computer.autonet.peer.storage.Storers.content;
import static computer.autonet.peer.storage.Storers.done;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import computer.autonet.base.BlobId;
import computer.autonet.gateway.grpc.GrpcBinding;
import computer.autonet.peer.overlay.Overlay;
import computer.autonet.port.BlobException;
import computer.autonet.port.BlobException.Reason;
import computer.autonet.port.storage.StoredBlob;
import computer.autonet.protocol.overlay.Card;
import computer.autonet.protocol.overlay.KnownNodes;
import computer.autonet.protocol.overlay.OverlayId;
import computer.autonet.protocol.storage.Claim;
import computer.autonet.protocol.storage.Manifest;
import computer.autonet.testkit.Forked;
import computer.autonet.testkit.Local;
import computer.autonet.testkit.Patience;
import computer.autonet.testkit.Printed;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.SubmissionPublisher;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Fourteen storers on three hosts, of which one with four of them is lost. */
@Tag("faults")
class ThreeHostsTest {
    private static final int STORERS = 14;

    @TempDir
    Path folder;

    private static void awaitKnown(DistantStorers net, IntPredicate enough) throws InterruptedException {
        long deadline = Patience.until(60);
        while (!net.here.stream()
                .allMatch(storer ->
                        enough.test(storer.overlay().surroundings().all().size()))) {
            assertThat(System.nanoTime()).as("the storers know one another").isLessThan(deadline);
            new CountDownLatch(1).await(100, TimeUnit.MILLISECONDS);
        }
    }

    private Forked host(int number, List<Integer> own, List<Integer> all) throws IOException, InterruptedException {
        Forked host = Forked.start(
                folder.resolve("host-" + number + "-" + System.nanoTime() + ".txt"),
                DistantStorers.class,
                folder + "",
                DistantStorers.text(own),
                DistantStorers.text(all));
        host.await("storers " + own.size(), 60);
        return host;
    }

    private static StoredBlob put(DistantStorers net, Claim claim, byte[] content) throws BlobException {
        var chunks = new SubmissionPublisher<byte[]>(ForkJoinPool.commonPool(), 4);
        return done(net.here.get(0).peer().storage().put(claim, 0, reader -> {
            chunks.subscribe(reader);
            var sender = new Thread(() -> {
                for (int from = 0; from < content.length; from += 65_536) {
                    chunks.submit(Arrays.copyOfRange(content, from, Math.min(content.length, from + 65_536)));
                }
                chunks.close();
            });
            sender.setDaemon(true);
            sender.start();
        }));
    }

    private static byte[] get(DistantStorers net, BlobId id) throws IOException {
        try (InputStream stream = done(net.here.get(1).peer().storage().get(id, 0, 0)).stream()) {
            return stream.readAllBytes();
        }
    }

    /** Whether one of the storers here is to look after the blob, and not the last, which is cut off. */
    private static boolean isNearestHere(DistantStorers net, BlobId id) throws BlobException {
        Card nearest =
                done(net.here.get(0).overlay().nearest(Manifest.keyOf(id), 1)).get(0);
        return net.here.subList(0, net.here.size() - 1).stream()
                .anyMatch(storer -> storer.overlay().card().id().equals(nearest.id()));
    }

    /** What {@code autonet} says at one of the storers. */
    private static JsonNode said(GrpcBinding gateway, String... command) throws IOException {
        List<String> all = new ArrayList<>(List.of(command));
        all.addAll(List.of("--json", "--gateway=127.0.0.1:" + gateway.address().getPort()));
        return new ObjectMapper().readTree(Printed.by(all.toArray(String[]::new)));
    }

    /** Whether each storer has one shard. */
    private static boolean isEven(StoredBlob stored) {
        return stored.keepers().size() == STORERS && stored.survives() == 4;
    }

    /** Looks until a field begins so: a storer that is slow to answer counts as having nothing. */
    private static JsonNode await(Callable<JsonNode> look, String field, String beginning) throws Exception {
        long deadline = Patience.until(60);
        JsonNode seen = look.call();
        while (!seen.get(field).asText().startsWith(beginning)) {
            Patience.pauseBefore(deadline, "'" + beginning + "' in " + seen);
            seen = look.call();
        }
        return seen;
    }

    private static JsonNode stat(GrpcBinding gateway, BlobId id) throws IOException {
        return said(gateway, "blob", "stat", id.toString());
    }

    /** A message from any storer here to any key ends at the one of these that is nearest to it. */
    private static void everyLookupArrives(DistantStorers net, List<OverlayId> live) throws IOException {
        var random = new Random(live.size());
        for (int i = 0; i < 200; i++) {
            var key = new OverlayId(random.nextLong(), random.nextLong());
            Overlay from = net.here.get(i % net.here.size()).overlay();
            List<Card> way = done(from.route(key));
            assertThat(way.get(way.size() - 1).id())
                    .as("end of the way to %s, from %s", key, from.card().id())
                    .isEqualTo(KnownNodes.nearest(key, live, 1).get(0));
        }
    }

    @Test
    void over12Stor01Stor09AHostWithFourStorersIsLostAndAFifthIsOneTooMany() throws Exception {
        List<Integer> ports = new ArrayList<>();
        while (ports.size() < STORERS) {
            ports.add(Local.freePort());
        }
        List<Integer> four = ports.subList(0, 4);
        try (Forked lost = host(1, four, ports);
                Forked other = host(2, ports.subList(4, 9), ports);
                var net = new DistantStorers(folder, ports.subList(9, STORERS), ports)) {
            awaitKnown(net, known -> known == STORERS);
            GrpcBinding gateway = net.gateway(net.here.get(0));
            // On a busy machine a storer may answer too late, and another one then has a copy of its shard.
            byte[] content = content(3_000_000);
            int attempts = 0;
            for (int size = content.length + 1;
                    !isNearestHere(net, BlobId.of(content)) || !isEven(put(net, claim(ADA, content, "10+4"), content));
                    size++) {
                assertThat(attempts++).as("attempts").isLessThan(50);
                content = content(size);
            }
            byte[] stored = content;
            BlobId id = BlobId.of(stored);
            await(() -> stat(gateway, id), "shards", "14 of 14");
            JsonNode shown =
                    await(() -> said(gateway, "overlay", "show"), "health", "13 of 13 nodes answered when last asked");
            assertThat(shown.get("nodes")).hasSize(13).allSatisfy(node -> {
                assertThat(node.get("leaf").asBoolean()).isTrue();
                assertThat(node.get("micros").asLong()).isPositive();
            });
            long inTable = StreamSupport.stream(shown.get("nodes").spliterator(), false)
                    .filter(node -> node.get("inTable").asBoolean())
                    .count();
            assertThat(StreamSupport.stream(shown.get("table").spliterator(), false)
                            .mapToLong(row -> row.get("nodes").asLong())
                            .sum())
                    .isEqualTo(inTable)
                    .isPositive();
            List<OverlayId> live = net.here.get(0).overlay().surroundings().all().stream()
                    .filter(card -> !four.contains(card.address().port()))
                    .map(Card::id)
                    .toList();

            lost.kill();
            assertThat(get(net, id)).isEqualTo(stored);
            await(() -> stat(gateway, id), "shards", "10 of 14");
            awaitKnown(net, known -> known == STORERS - 4);
            everyLookupArrives(net, live);

            net.here.get(4).cut();
            assertThatThrownBy(() -> get(net, id))
                    .isInstanceOfSatisfying(
                            BlobException.class,
                            no -> assertThat(no.reason()).as(no.getMessage()).isEqualTo(Reason.TOO_FEW_SHARDS));

            try (Forked back = host(1, four, ports)) {
                awaitKnown(net, known -> known >= STORERS - 1);
                // The four are back, and the shard of the fifth is made anew.
                await(
                        () -> {
                            net.here.forEach(storer -> storer.peer()
                                    .sweepNow()
                                    .toCompletableFuture()
                                    .join());
                            return stat(gateway, id);
                        },
                        "shards",
                        "14 of 14");
                assertThat(get(net, id)).isEqualTo(stored);
                assertThat(back.isAlive() && other.isAlive()).isTrue();
            }
        }
    }
}
