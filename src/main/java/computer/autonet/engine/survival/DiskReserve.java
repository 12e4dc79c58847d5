package computer.autonet.engine.survival;

import computer.autonet.audit.ExportException;
import computer.autonet.port.file.IoFailure;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;

/** Stops a writer before it takes the last free space of a disk, which the journal may share (AUDIT-16). */
final class DiskReserve {
    /** What even a small file occupies. */
    static final int BLOCK = 4_096;

    /** Bytes between two checks of the free space, which other programs also use. */
    private static final long MIB = 1 << 20;

    private final Path folder;
    private final FileStore disk;
    private final long reserve;
    private long allowance;
    private long taken;

    DiskReserve(Path folder, long reserve) throws IOException {
        this.folder = folder;
        this.disk = Files.getFileStore(folder);
        this.reserve = reserve;
    }

    /**
     * Announces a write.
     *
     * @throws ExportException if it would reach into the reserve, or the thread is interrupted
     */
    void take(long bytes) {
        if (Thread.currentThread().isInterrupted()) {
            throw new ExportException("writing to " + folder + " was interrupted");
        }
        taken += bytes;
        allowance -= bytes;
        if (allowance >= 0) {
            return;
        }
        long free = free();
        if (free - bytes < reserve) {
            throw new ExportException("the disk of " + folder + " is too full: the spore would leave less than "
                    + reserve / MIB + " MiB free; free some space, or lower autonet.spores.reserve");
        }
        allowance = Math.min(MIB, free - bytes - reserve);
    }

    /** All bytes announced so far. */
    long taken() {
        return taken;
    }

    private long free() {
        try {
            return disk.getUsableSpace();
        } catch (IOException e) {
            throw new ExportException(IoFailure.of(e, folder).toString(), e);
        }
    }
}
