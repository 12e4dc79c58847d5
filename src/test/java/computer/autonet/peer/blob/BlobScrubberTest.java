package computer.autonet.peer.blob;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.adapter.blob.DiskBlobs;
import computer.autonet.adapter.blob.RocksIndex;
import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.engine.work.Town;
import computer.autonet.port.Blobs;
import computer.autonet.protocol.program.Image;
import computer.autonet.testkit.HeldBlobs;
import computer.autonet.testkit.MemoryIndex;
import java.io.ByteArrayInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BlobScrubberTest implements BlobScrubber.Listener {
    @TempDir
    Path folder;

    private final HeldBlobs network = new HeldBlobs();
    private final List<BlobId> repaired = new ArrayList<>();
    private final List<BlobId> lost = new ArrayList<>();
    private int reads;

    @Override
    public void read(long bytes) {
        reads++;
    }

    @Override
    public void repaired(BlobId id) {
        repaired.add(id);
    }

    @Override
    public void lost(BlobId id) {
        lost.add(id);
    }

    private static BlobId put(Blobs store, int size) {
        return Town.get(store.put(new ByteArrayInputStream(new byte[size])));
    }

    private Path file(BlobId id) {
        return folder.resolve(id.toString().substring(0, 2)).resolve(id.toString());
    }

    private int scrub(BlobInventory inventory, int limit) throws InterruptedException {
        return new BlobScrubber(inventory, network, id -> CompletableFuture.completedFuture(false), this).scrub(limit);
    }

    @Test
    void blob16MissingAndDamagedBlobsAreRepairedOrReportedButDeletedOnesAreNot() throws Exception {
        try (var disk = DiskBlobs.open(folder, 100, 1);
                var rows = new RocksIndex(folder.resolve("index"))) {
            var inventory = new BlobInventory(disk, rows, task -> new Thread(task).start());
            BlobId older = put(disk, 1);
            assertThat(scrub(inventory, 10)).isZero();
            BlobId damaged = put(inventory, 2);
            BlobId only = put(inventory, 3);
            Town.get(inventory.delete(put(inventory, 4)));
            List.of(1, 2, 4).forEach(size -> put(network, size));
            Files.delete(file(older));
            Files.delete(file(only));
            Files.writeString(file(damaged), "no");

            assertThat(List.of(scrub(inventory, 10), scrub(inventory, 10))).containsExactly(1, 1);
            assertThat(repaired).containsExactlyInAnyOrder(older, damaged);
            assertThat(lost).containsExactly(only);
            assertThat(file(damaged)).hasBinaryContent(new byte[2]);

            put(network, 3);
            assertThat(scrub(inventory, 10)).isZero();
        }
    }

    @Test
    void blob16APassContinuesAfterARestart() throws Exception {
        var disk = new HeldBlobs();
        IntStream.range(0, 5).forEach(size -> put(disk, size));
        for (int expected : List.of(2, 4, 5, 7)) {
            try (var rows = new RocksIndex(folder)) {
                scrub(new BlobInventory(disk, rows, Runnable::run), 2);
            }
            assertThat(reads).isEqualTo(expected);
        }
    }

    @Test
    void blob17TheTotalFollowsPutsAndDeletionsWithoutLookingAtOtherFiles() throws Exception {
        try (var disk = DiskBlobs.open(folder, 100, 1)) {
            BlobId first = put(disk, 1);
            assertThat(disk.usedBytes()).isEqualTo(1);
            put(disk, 10);
            put(disk, 10);
            Town.get(disk.delete(put(disk, 50)));
            Files.delete(file(first));
            assertThat(disk.usedBytes()).isEqualTo(11);
            disk.recount(first);
            assertThat(disk.usedBytes()).isEqualTo(10);
        }
    }

    @Test
    void prog18SnapshotsAreListedWithoutTheOtherBlobs() {
        var inventory = new BlobInventory(network, new MemoryIndex(), Runnable::run);
        put(inventory, 80);
        BlobId snapshot = Town.get(inventory.put(new ByteArrayInputStream(
                new Image.Head(Hash.digest("program"), 1).bytes().toArray())));
        assertThat(Town.get(inventory.snapshots(Optional.empty(), 10))).containsExactly(snapshot);
    }
}
