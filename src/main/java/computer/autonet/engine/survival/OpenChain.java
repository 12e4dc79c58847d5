package computer.autonet.engine.survival;

import computer.autonet.audit.BackupIndex;
import computer.autonet.audit.ExportException;
import computer.autonet.audit.Spore;
import computer.autonet.audit.SporeArchive;
import computer.autonet.audit.SporeChain;
import computer.autonet.base.Hash;
import computer.autonet.port.file.Folders;
import computer.autonet.port.file.IoFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The newest whole spore of a node with its increments, to which the next increment is added (AUDIT-22). */
final class OpenChain {
    /** Bounds the files of an idle network, whose increments never add up to a whole spore. */
    private static final int USUAL_PARTS = 1_000;

    private final List<Path> files = new ArrayList<>();
    private long wholeBytes;
    private long bytes;
    private long manifestBytes;

    /** The number of parts before which no whole spore is tried again. */
    private int postponedUntil;

    /** Takes a good whole spore first, and then each increment. */
    void add(Path file) throws IOException {
        try (var archive = new SporeArchive(file)) {
            manifestBytes += archive.manifestBytes();
        }
        bytes += Files.size(file);
        if (files.isEmpty()) {
            wholeBytes = bytes;
        }
        files.add(file);
    }

    Path next() {
        return SporeChain.part(files.get(0), files.size() + 1);
    }

    /** Whether the network is too large for a whole spore each time. */
    boolean isLarge(long fromBytes) {
        return !files.isEmpty() && (wholeBytes >= fromBytes || !Spore.fitsInHeap(manifestBytes));
    }

    /** A whole spore is due when the increments are as large as the last one, so that each byte is rewritten twice on average at most. */
    boolean wantsIncrement(long fromBytes) {
        boolean due = bytes >= 2 * wholeBytes || files.size() >= USUAL_PARTS;
        return isLarge(fromBytes)
                && (!due || files.size() < postponedUntil || !Spore.fitsInHeap(manifestBytes))
                && files.stream().allMatch(Files::exists)
                && Files.notExists(next());
    }

    /** Called before a whole spore is tried: if that fails, increments go on. */
    void postponeWhole() {
        postponedUntil = files.size() + 1 + files.size() / 4;
    }

    /** Adds the parts that the index lacks, after a kill or if it was lost. */
    void catchUp(BackupIndex index, Path scratch, DiskReserve disk) throws IOException {
        index.resetUnlessOf(files.size(), number -> id(files.get(number - 1)));
        for (Path file : files.subList(index.parts(), files.size())) {
            try (var archive = new SporeArchive(file)) {
                disk.take(archive.unpackedBytes());
            }
            var unused = Spore.open(file, scratch);
            index.add(scratch, index.cursor(), disk::take);
            Folders.delete(scratch);
        }
    }

    private static Hash id(Path file) {
        try (var archive = new SporeArchive(file)) {
            return archive.id();
        } catch (IOException e) {
            throw new ExportException(IoFailure.of(e, file).toString(), e);
        }
    }
}
