package computer.autonet.port.workload;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Runs a command without a network, and with only the system's programs and the given folders, all read-only (CLOUD-10). */
public interface Sandbox {
    /** The working directory inside the sandbox. */
    String APP = "/app";

    /**
     * What to run.
     *
     * @param mounts host folders by their path in the sandbox; one must be {@link #APP}
     * @param processes the limit on processes and threads
     */
    record Launch(List<String> command, Map<String, Path> mounts, long memoryBytes, int processes, int cpus) {}

    /** Totals over a sandbox's live processes. */
    record Consumption(long cpuMillis, long memoryBytes, long threads) {}

    /** Whether cgroups enforce the limits. Otherwise they hold per process, and the caller must poll {@link #measure}. */
    boolean hasCgroups();

    /** Starts a sandbox, with stderr merged into stdout. It dies with the calling thread. */
    Process start(Launch launch) throws IOException;

    Consumption measure(Process sandbox);
}
