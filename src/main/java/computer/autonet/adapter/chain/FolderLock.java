package computer.autonet.adapter.chain;

import computer.autonet.port.ChainException;
import computer.autonet.port.ChainException.Reason;
import computer.autonet.port.file.OwnedFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** An exclusive lock on a folder, which the system releases however the program ends. */
final class FolderLock implements AutoCloseable {
    private final OwnedFile file;

    private FolderLock(OwnedFile file) {
        this.file = file;
    }

    /** Takes it, and makes the folder where there is none; empty when another has it. */
    static Optional<FolderLock> take(Path folder) {
        try {
            return OwnedFile.take(folder, "lock").map(FolderLock::new);
        } catch (IOException e) {
            throw new ChainException(
                    Reason.FOLDER_UNUSABLE, folder + " cannot be written", "choose a folder that you can write to", e);
        }
    }

    /** Gives it back. */
    @Override
    public void close() {
        try {
            file.close();
        } catch (IOException e) {
            throw new ChainException(Reason.FOLDER_UNUSABLE, "a lock cannot be released", "check the disk", e);
        }
    }
}
