package computer.autonet.testkit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the most memory that a process has had resident, with its mapped files. Linux only. */
public final class PeakMemory {
    private static final Pattern PEAK = Pattern.compile("VmHWM:\\s*(\\d+)");

    private PeakMemory() {}

    /** In bytes, or 0 once the process has ended. */
    public static long of(long pid) {
        try {
            Matcher peak = PEAK.matcher(Files.readString(Path.of("/proc", Long.toString(pid), "status")));
            return peak.find() ? 1_024 * Long.parseLong(peak.group(1)) : 0;
        } catch (IOException ended) {
            return 0;
        }
    }
}
