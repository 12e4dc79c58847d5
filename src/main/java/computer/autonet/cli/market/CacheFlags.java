package computer.autonet.cli.market;

import computer.autonet.service.batch.CacheSettings;
import computer.autonet.terminal.Topic;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags for the answers that a batch job keeps for later ones. */
@Topic("Kept answers")
public final class CacheFlags {
    public static final List<String> NAMES = List.of("--no-cache", "--cache-dir", "--cache-gib");

    @Option(
            names = "--no-cache",
            description =
                    "Neither reuse earlier answers nor keep these. Otherwise they stay, encrypted, for 30 days after their last use.")
    boolean disabled;

    @Option(
            names = "--cache-dir",
            paramLabel = "FOLDER",
            description = "Where to keep answers. Default: autonet/answers in your cache folder.")
    @Nullable
    Path folder;

    @Option(
            names = "--cache-gib",
            paramLabel = "N",
            description = "Delete the least recently used answers beyond this size. Default: 2.")
    @Nullable
    Integer gibibytes;

    public CacheSettings settings() {
        var settings = new CacheSettings(
                Optional.ofNullable(folder), gibibytes == null ? OptionalInt.empty() : OptionalInt.of(gibibytes));
        return disabled ? settings.limitedTo(0) : settings;
    }
}
