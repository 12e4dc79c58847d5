package computer.autonet.app.bench;

import computer.autonet.support.UserError;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;

/** One thing that can be measured. */
interface Benchmark {
    /** As users name it on the command line. */
    String name();

    /**
     * Measures, after a warm-up.
     *
     * @param scratch an empty folder of its own
     * @param seconds how long to measure; the warm-up comes on top
     * @return figures by name, the unit last in the name
     */
    SortedMap<String, Object> measure(Path scratch, int seconds) throws IOException, InterruptedException;

    /** Keeps the named parts, or all if none is named. */
    static void retainParts(String benchmark, Set<String> parts, List<String> names) {
        for (String name : names) {
            if (!parts.contains(name)) {
                throw new UserError(
                        "FLAG_INVALID",
                        benchmark + " has no part '" + name + "'",
                        "choose from " + String.join(", ", parts));
            }
        }
        parts.removeIf(name -> !names.isEmpty() && !names.contains(name));
    }
}
