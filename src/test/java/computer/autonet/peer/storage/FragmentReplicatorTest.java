package computer.autonet.peer.storage;

import static computer.autonet.peer.storage.Storers.ADA;
import static computer.autonet.peer.storage.Storers.claim;
import static computer.autonet.peer.storage.Storers.content;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.base.BlobId;
import computer.autonet.peer.storage.Storers.Storer;
import computer.autonet.port.BlobException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Erasure-coded blobs while nodes are replaced by empty ones. */
class FragmentReplicatorTest {
    @TempDir
    Path folder;

    /** Runs a pass on every node, and returns the sum of the blobs at risk. */
    private static long replicate(Storers net) throws InterruptedException {
        long atRisk = 0;
        for (Storer storer : net.all) {
            atRisk += storer.peer().replicate(List.copyOf(net.all));
        }
        return atRisk;
    }

    private static void replaceOldest(Storers net, int number) throws IOException {
        net.kill(net.all.get(0));
        net.start(number);
        net.awaitAllKnown();
    }

    @Test
    void stor20FilesAndModelsSurviveTheReplacementOfEveryNode() throws Exception {
        try (var net = new Storers(folder, 3)) {
            byte[] file = content(600_000);
            byte[] small = content(1_000);
            byte[] model = content(1_200_000);
            net.put(0, claim(ADA, file, "2+1"), file);
            net.put(0, claim(ADA, small, "1+1"), small);
            net.put(0, claim(ADA, model, "2+1", System.currentTimeMillis() + 3_600_000, List.of(200_000L)), model);
            for (int number = 3; number < 6; number++) {
                replaceOldest(net, number);
                assertThat(replicate(net)).isZero();
            }
            for (byte[] content : List.of(file, small, model)) {
                assertThat(net.get(0, BlobId.of(content))).isEqualTo(content);
            }
        }
    }

    @Test
    void stor20AllOwnersOfAFileSurviveTheReplacementOfEveryNode() throws Exception {
        try (var net = new Storers(folder, 3)) {
            byte[] file = content(600_000);
            net.put(0, claim(ADA, file, "2+1"), file);
            net.put(0, claim(Storers.BOB, file, "2+1"), file);
            for (int number = 3; number < 6; number++) {
                replaceOldest(net, number);
                assertThat(replicate(net)).isZero();
            }
            var stored = net.all.get(0).peer().storage().stat(BlobId.of(file));
            assertThat(stored.toCompletableFuture().get().get(0).claims()).hasSize(2);
        }
    }

    @Test
    void stor20WithoutAPassTheSecondReplacementLosesAFile() throws Exception {
        try (var net = new Storers(folder, 3)) {
            byte[] file = content(600_000);
            net.put(0, claim(ADA, file, "2+1"), file);
            replaceOldest(net, 3);
            replaceOldest(net, 4);
            assertThatThrownBy(() -> net.get(0, BlobId.of(file))).isInstanceOf(BlobException.class);
            assertThat(replicate(net)).as("the last keeper reports it").isEqualTo(1);
        }
    }

    /** No fragment is missing here, so a repair finds nothing to do. */
    @Test
    void stor20ANodeThatTookOverFragmentsSharesThemWithTheNewNode() throws Exception {
        try (var net = new Storers(folder, 3)) {
            byte[] file = content(600_000);
            net.put(0, claim(ADA, file, "2+1"), file);
            assertThat(net.all.get(0).peer().handOver(Duration.ofSeconds(20))).isZero();
            replaceOldest(net, 3);
            Storer loaded = net.all.stream()
                    .filter(storer -> storer.shards().size() == 2)
                    .findFirst()
                    .orElseThrow();
            assertThat(replicate(net)).isZero();
            assertThat(net.all.get(2).shards()).hasSize(1);

            net.kill(loaded);
            assertThat(net.get(0, BlobId.of(file))).isEqualTo(file);
        }
    }

    @Test
    void stor20AFileThatNoOtherNodeAcceptsStaysAtRisk() throws Exception {
        try (var net = new Storers(folder, 1, 1_000_000, (claim, bytes) -> CompletableFuture.completedFuture(null))) {
            byte[] file = content(600_000);
            net.put(0, claim(ADA, file, "2+1"), file);
            assertThat(replicate(net)).as("alone").isEqualTo(1);

            net.start(1);
            net.awaitAllKnown();
            byte[] filler = content(900_000);
            net.put(1, claim(ADA, filler, "1+1"), filler);
            assertThat(net.all.get(0).peer().replicate("two nodes"))
                    .as("no room")
                    .isEqualTo(1);

            net.start(2);
            net.awaitAllKnown();
            assertThat(net.all.get(0).peer().replicate("three nodes")).isZero();
            net.kill(net.all.get(0));
            assertThat(net.get(0, BlobId.of(file))).isEqualTo(file);
        }
    }
}
