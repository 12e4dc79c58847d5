package computer.autonet.service.batch;

import computer.autonet.engine.batch.AnswerFolder;
import computer.autonet.port.file.UserCache;
import computer.autonet.support.UserError;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * Where a job keeps and finds answers (BATCH-13). Bought and computed answers have a folder and a limit each, so local work never
 * displaces what was paid for, and {@code predict} stays an independent check of a purchase.
 *
 * @param folder if empty, in the folder of the journals if one is chosen, and otherwise in the user's cache
 * @param gibibytes 0 for no cache; if empty, that of the environment
 */
public record CacheSettings(Optional<Path> folder, OptionalInt gibibytes) {
    public static final CacheSettings DEFAULTS = new CacheSettings(Optional.empty(), OptionalInt.empty());

    private static final String VARIABLE = "AUTONET_ANSWER_CACHE_GIB";
    private static final String BOUGHT = "bought";
    private static final String COMPUTED = "computed";
    private static final int DEFAULT_GIBIBYTES = 2;

    public CacheSettings {
        if (gibibytes.orElse(0) < 0) {
            throw new UserError("OPTIONS_INVALID", "the size of the cache is negative", "give 0 or more GiB");
        }
    }

    public CacheSettings in(Path chosen) {
        return new CacheSettings(Optional.of(chosen), gibibytes);
    }

    public CacheSettings limitedTo(int size) {
        return new CacheSettings(folder, OptionalInt.of(size));
    }

    public boolean isEnabled() {
        return maxBytes() > 0;
    }

    private long maxBytes() {
        return (long) gibibytes.orElseGet(() -> parse(System.getenv(VARIABLE))) << 30;
    }

    AnswerFolder bought(Optional<Path> journals) {
        return open(journals, BOUGHT, COMPUTED);
    }

    AnswerFolder computed() {
        return open(Optional.empty(), COMPUTED, BOUGHT);
    }

    /** Old answers of the other kind expire too, so that they do not wait for a job of their own kind. */
    private AnswerFolder open(Optional<Path> journals, String name, String other) {
        Path root = folder.orElseGet(() -> journals.orElseGet(UserCache::folder).resolve("answers"));
        new AnswerFolder(root.resolve(other), 0).expire();
        return new AnswerFolder(root.resolve(name), maxBytes());
    }

    static int parse(@Nullable String text) {
        if (text == null || text.isBlank()) {
            return DEFAULT_GIBIBYTES;
        }
        if (!text.strip().matches("[0-9]{1,6}")) {
            throw new UserError(
                    "SIZE_INVALID", VARIABLE + " is '" + text + "'", "write a whole number of GiB, or 0 for no cache");
        }
        return Integer.parseInt(text.strip());
    }
}
