package computer.autonet.app;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.testkit.Forked;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The limits are files in a folder, so the JVM misses them as it misses those of a newer kernel. */
class ImageMainTest {
    @TempDir
    private Path root;

    /** The image's entry, with the folder of its limits as the first argument. */
    static final class Entry {
        private Entry() {}

        public static void main(String[] arguments) throws Exception {
            ImageMain.run(
                    new ControlGroups(Path.of(arguments[0])),
                    List.of(arguments).subList(1, arguments.length).toArray(String[]::new));
        }
    }

    private ControlGroups limit(String groups, Map<String, String> files) throws IOException {
        Files.writeString(Files.createDirectories(root.resolve("proc/self")).resolve("cgroup"), groups + "\n");
        for (var limit : files.entrySet()) {
            Path file = root.resolve("sys/fs/cgroup").resolve(limit.getKey());
            Files.createDirectories(file.getParent());
            Files.writeString(file, limit.getValue() + "\n");
        }
        return new ControlGroups(root);
    }

    /** On a host of 64 GiB. Each JVM prints its flags. */
    private Forked start(String flag, String... words) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:+PrintCommandLineFlags",
                "-XX:MaxRAM=64g",
                "-XX:MaxRAMPercentage=65",
                flag,
                "-cp",
                System.getProperty("java.class.path"),
                Entry.class.getName(),
                root.toString()));
        command.addAll(List.of(words));
        return Forked.of(new ProcessBuilder(command), root.resolve("output"));
    }

    @Test
    void theLowestLimitsOfAGroupAndItsParentsCount() throws IOException {
        assertThat(new ControlGroups(root).memoryBytes()).isEmpty();

        ControlGroups second = limit(
                "0::/a/b",
                Map.of(
                        "a/b/memory.max", "max",
                        "a/memory.max", "1000",
                        "a/b/cpu.max", "150000 100000",
                        "a/cpu.max", "max 100000"));
        assertThat(second.memoryBytes()).hasValue(1000);
        assertThat(second.cores()).hasValue(2);

        ControlGroups first = limit(
                "4:memory:/docker/x\n3:cpu,cpuacct:/docker/x",
                Map.of(
                        "memory/memory.limit_in_bytes", "9223372036854771712",
                        "cpu/cpu.cfs_quota_us", "300000",
                        "cpu/cpu.cfs_period_us", "100000"));
        assertThat(first.memoryBytes()).isEmpty();
        assertThat(first.cores()).hasValue(3);
    }

    @Test
    void aJvmThatMissedItsLimitsHandsOverToOneWithTheRightSizesAndReturnsItsStatus() throws Exception {
        limit("0::/", Map.of("memory.max", Long.toString(2000L << 20), "cpu.max", "100000 100000"));
        try (Forked image = start("-Xshare:auto", "no such command")) {
            assertThat(image.status(60)).isEqualTo(2);
            assertThat(image.text()).contains("-XX:MaxHeapSize=" + (1300L << 20), "no such command");
            assertThat(image.text().contains("-XX:ActiveProcessorCount=1"))
                    .isEqualTo(Runtime.getRuntime().availableProcessors() > 1);
        }
    }

    /** The limits of the chart's operator, gateways and nodes. */
    @ParameterizedTest
    @CsvSource({"384, 1", "1024, 1", "2048, 0"})
    void inASmallContainerTheSecondJvmDoesNotCopyTheClassArchive(long mebibytes, int unmoved) throws Exception {
        limit("0::/", Map.of("memory.max", Long.toString(mebibytes << 20)));
        try (Forked image = start("-Xshare:auto", "--version")) {
            assertThat(image.status(60)).isZero();
            assertThat(image.said("-XX:MaxHeapSize=")).isEqualTo(2);
            assertThat(image.said("-XX:ArchiveRelocationMode=0")).isEqualTo(unmoved);
        }
    }

    @Test
    void sigtermEndsBothJvms() throws Exception {
        limit("0::/", Map.of("memory.max", Long.toString(2000L << 20)));
        try (Forked image = start("-Xshare:auto", "mcp", "--root", root.toString())) {
            image.awaitWords("-XX:MaxHeapSize=" + (1300L << 20), 60);
            ProcessHandle program = ProcessHandle.of(image.pid())
                    .orElseThrow()
                    .children()
                    .findFirst()
                    .orElseThrow();
            // Process.destroy would also close the program's input.
            Forked.signal(image.pid(), "TERM");

            assertThat(image.status(60)).isEqualTo(143);
            assertThat(program.isAlive()).isFalse();
        }
    }

    @Test
    void aHeapThatTheUserHasSetStays() throws Exception {
        limit("0::/", Map.of("memory.max", Long.toString(2000L << 20)));
        try (Forked image = start("-Xmx1900m", "--version")) {
            assertThat(image.status(60)).isZero();
            assertThat(image.said("-XX:MaxHeapSize=")).isOne();
        }
    }
}
