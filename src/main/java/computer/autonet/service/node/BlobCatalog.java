package computer.autonet.service.node;

import com.typesafe.config.Config;
import computer.autonet.adapter.blob.RocksIndex;
import computer.autonet.client.NetworkClient;
import computer.autonet.engine.retention.BlobPruner;
import computer.autonet.peer.blob.BlobInventory;
import computer.autonet.peer.blob.UploadLedger;
import computer.autonet.port.Blobs;
import computer.autonet.port.file.Folders;
import computer.autonet.port.file.Renames;
import computer.autonet.port.file.WholeFile;
import computer.autonet.port.storage.PrunableBlobs;
import computer.autonet.port.storage.RetentionTimes;
import computer.autonet.service.settings.RetentionTime;
import computer.autonet.support.DaemonThreads;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A node's indexes of its whole blobs, in the folder {@code blob-index}. */
final class BlobCatalog implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(BlobCatalog.class);
    private static final String FOLDER = "blob-index";
    private static final String RETENTION = "retention";

    /** Marks records that were kept without a retention time, and so promise no project's deletion. */
    private static final String PAYLOADS_ONLY = "payloads-only";

    private final Duration retention;
    private final RocksIndex inventoryRows;
    private final RocksIndex retentionRows;

    /** Separate threads, because the ledger waits for the inventory. */
    private final ExecutorService inventoryThread =
            Executors.newSingleThreadExecutor(DaemonThreads.named("blob-inventory"));

    private final ExecutorService ledgerThread = Executors.newSingleThreadExecutor(DaemonThreads.named("blob-ledger"));
    private final BlobInventory inventory;
    private final UploadLedger ledger;

    BlobCatalog(Config config, Path data, Blobs disk) throws IOException {
        Path folder = data.resolve(FOLDER);
        this.retention = RetentionTime.of(config);
        Path mark = folder.resolve(RETENTION).resolve(PAYLOADS_ONLY);
        if (!retention.isZero()) {
            if (Files.deleteIfExists(mark)) {
                WholeFile.sync(folder.resolve(RETENTION));
            }
        } else if (Files.notExists(mark)) {
            discardRetention(data);
            Files.createDirectories(mark);
        }
        this.inventoryRows = new RocksIndex(folder.resolve("inventory"));
        this.retentionRows = new RocksIndex(folder.resolve(RETENTION));
        this.inventory = new BlobInventory(disk, inventoryRows, inventoryThread);
        this.ledger = new UploadLedger(retentionRows, inventory, retention, InstantSource.system(), ledgerThread);
    }

    /** RETAIN-01: for records that would miss uploads, or be ahead of a restored journal. Renaming first means that a kill leaves no partial index. */
    static void discardRetention(Path data) throws IOException {
        Path index = data.resolve(FOLDER).resolve(RETENTION);
        Path discarded = index.resolveSibling("discarded");
        if (Files.exists(discarded)) {
            Folders.delete(discarded);
        }
        if (Files.exists(index)) {
            LOG.warn(
                    "retention was turned off, or the journal or data folder restored, so this node's present blobs are kept permanently");
            Renames.move(index, discarded, StandardCopyOption.ATOMIC_MOVE);
            WholeFile.sync(index.resolveSibling(""));
            Folders.delete(discarded);
        }
    }

    BlobInventory inventory() {
        return inventory;
    }

    UploadLedger ledger() {
        return ledger;
    }

    /** For a gateway, which runs no pruner but must remember what it has promised (RETAIN-12). */
    void recordRetention(long nowMillis) {
        new RetentionTimes(retentionRows, retention).begin(nowMillis);
    }

    BlobPruner pruner(NetworkClient client, PrunableBlobs blobs) {
        return new BlobPruner(client, retentionRows, blobs, retention);
    }

    @Override
    public void close() {
        ledgerThread.shutdown();
        inventoryThread.shutdown();
        retentionRows.close();
        inventoryRows.close();
    }
}
