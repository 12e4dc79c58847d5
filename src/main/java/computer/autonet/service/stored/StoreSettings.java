package computer.autonet.service.stored;

import computer.autonet.base.Hash;
import computer.autonet.port.file.UserCache;
import java.nio.file.Path;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Where a server keeps its files and batches (FILES-01).
 *
 * @param chosen whether the user has named the folder. Otherwise its siblings are the stores of other servers
 * @param clock gives milliseconds since 1970
 */
public record StoreSettings(Path folder, boolean chosen, long maxBytes, LongSupplier clock) {
    /** A folder of its own inside the user's, whose other files and permissions stay as they are. */
    public static StoreSettings in(Path parent, long maxBytes) {
        return new StoreSettings(parent.resolve("autonet-store"), true, maxBytes, System::currentTimeMillis);
    }

    /** The folder that every server with this {@code identity} finds again. */
    public static StoreSettings of(List<String> identity, long maxBytes) {
        String name = Hash.digest(String.join("\n", identity)).toHex().substring(0, 32);
        return new StoreSettings(
                UserCache.folder().resolve("stores").resolve(name), false, maxBytes, System::currentTimeMillis);
    }
}
