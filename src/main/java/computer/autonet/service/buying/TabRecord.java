package computer.autonet.service.buying;

import computer.autonet.port.file.Folders;
import computer.autonet.port.file.OwnedFile;
import computer.autonet.service.batch.BuyerTabs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * BUY-07: an empty file whose name is the purpose of a server's locks. The server owns it while it runs, so a file without an owner
 * shows that its tabs were left behind.
 */
record TabRecord(Path folder, String purpose, OwnedFile owned) {
    private static final Pattern PURPOSE = Pattern.compile("tab-[0-9a-f]{1,16}");

    static TabRecord create(Path folder) throws IOException {
        Folders.createPrivate(folder);
        String purpose = BuyerTabs.newPurpose();
        return new TabRecord(folder, purpose, OwnedFile.take(folder, purpose).orElseThrow());
    }

    /** Takes over the record of a lock's purpose, if it is that of a server that has ended. */
    static Optional<TabRecord> abandoned(Path folder, String purpose) throws IOException {
        return PURPOSE.matcher(purpose).matches() && Files.exists(folder.resolve(purpose))
                ? OwnedFile.take(folder, purpose).map(owned -> new TabRecord(folder, purpose, owned))
                : Optional.empty();
    }

    /** The file stays unless all its tabs are closed. */
    void release(boolean tabsClosed) throws IOException {
        owned.close();
        if (tabsClosed) {
            Files.deleteIfExists(folder.resolve(purpose));
        }
    }
}
