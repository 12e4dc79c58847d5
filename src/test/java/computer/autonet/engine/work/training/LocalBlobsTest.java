package computer.autonet.engine.work.training;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.BlobId;
import computer.autonet.engine.work.Town;
import computer.autonet.port.training.BlobRef;
import computer.autonet.port.training.BlobSource;
import org.junit.jupiter.api.Test;

class LocalBlobsTest {
    /** DURABLE-02 */
    @Test
    void aBaseIsFetchedOnceAndKeptUntilTheDiskIsLow() {
        try (var town = new Town(1, 1, 3)) {
            byte[] base = {1, 2, 3};
            BlobId id = Town.get(town.client.putBlob(Town.key(0), base));
            var folder = new Town.Folder();
            var copies = new LocalBlobs(folder);
            BlobSource source = copies.orElse(town.client, town.executor);
            assertThat(town.network.result(source.read(BlobRef.of(base)))).isEqualTo(base);

            town.network.forget(id.hash());
            copies.removeIfDiskIsLow(id);
            assertThat(town.network.result(source.read(BlobRef.of(base)))).isEqualTo(base);

            folder.freeBytes = 2L << 30;
            copies.removeIfDiskIsLow(id);
            assertThat(folder.files).isEmpty();
        }
    }
}
