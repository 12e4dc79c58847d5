package computer.autonet.app;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads the lowest limits of this process's control groups and their parents, of version 2 or 1. Outside Linux there are none.
 *
 * @param root the folder that holds proc and sys
 */
record ControlGroups(Path root) {
    /** Version 1 writes "no limit" with 19 digits. */
    private static final Pattern BYTES = Pattern.compile("\\d{1,18}");

    private static final Pattern QUOTA = Pattern.compile("(\\d{1,18}) ([1-9]\\d{0,17})");

    OptionalLong memoryBytes() {
        return folders("memory").stream()
                .flatMap(group -> Stream.of(group.resolve("memory.max"), group.resolve("memory.limit_in_bytes")))
                .map(ControlGroups::read)
                .filter(BYTES.asMatchPredicate())
                .mapToLong(Long::parseLong)
                .min();
    }

    /** Rounded up. */
    OptionalLong cores() {
        return folders("cpu").stream()
                .flatMap(group -> Stream.of(
                        read(group.resolve("cpu.max")),
                        read(group.resolve("cpu.cfs_quota_us")) + " " + read(group.resolve("cpu.cfs_period_us"))))
                .map(QUOTA::matcher)
                .filter(Matcher::matches)
                .mapToLong(
                        quota -> (long) Math.ceil(Double.parseDouble(quota.group(1)) / Long.parseLong(quota.group(2))))
                .min();
    }

    private List<Path> folders(String controller) {
        List<Path> folders = new ArrayList<>();
        for (String line : read(root.resolve("proc/self/cgroup")).lines().toList()) {
            String[] fields = line.split(":", 3);
            if (fields.length == 3
                    && (fields[1].isEmpty() || List.of(fields[1].split(",", -1)).contains(controller))) {
                // A container may see its own group as the root, under any name.
                Path folder = root.resolve("sys/fs/cgroup").resolve(fields[1].isEmpty() ? "" : controller);
                for (String name : fields[2].split("/", -1)) {
                    folder = folder.resolve(name);
                    folders.add(folder);
                }
            }
        }
        return folders;
    }

    private static String read(Path file) {
        try {
            return Files.readString(file).strip();
        } catch (IOException absent) {
            return "";
        }
    }
}
