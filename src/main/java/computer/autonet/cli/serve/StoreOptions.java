package computer.autonet.cli.serve;

import computer.autonet.service.stored.StoreSettings;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags for the files and batches of {@code serve}. */
final class StoreOptions {
    @Option(
            names = "--store",
            paramLabel = "FOLDER",
            description =
                    "Where to keep files and batches. Default: in your cache folder, for these models and this API key.")
    @Nullable
    Path folder;

    @Option(
            names = "--store-size",
            paramLabel = "GIB",
            description = "The most that files and batches may take (default: ${DEFAULT-VALUE}).")
    int gibibytes = 10;

    /** @param identity what tells this server from the user's others */
    StoreSettings settings(List<String> identity) {
        ListenOptions.requireRange("--store-size", gibibytes, 1, 1 << 16);
        long bytes = (long) gibibytes << 30;
        return folder == null ? StoreSettings.of(identity, bytes) : StoreSettings.in(folder, bytes);
    }
}
