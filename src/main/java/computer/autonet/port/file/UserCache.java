package computer.autonet.port.file;

import computer.autonet.support.OperatingSystem;
import java.nio.file.Path;
import java.util.Optional;

/** The folder of files that can be fetched or computed again. */
public final class UserCache {
    private UserCache() {}

    public static Path folder() {
        return variable("XDG_CACHE_HOME")
                .or(() -> variable(OperatingSystem.isWindows() ? "USERPROFILE" : "HOME")
                        .map(home -> home.resolve(".cache")))
                .map(root -> root.resolve("autonet"))
                .orElse(Path.of(".autonet"));
    }

    private static Optional<Path> variable(String name) {
        return Optional.ofNullable(System.getenv(name))
                .filter(value -> !value.isEmpty())
                .map(Path::of);
    }
}
