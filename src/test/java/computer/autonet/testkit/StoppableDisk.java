package computer.autonet.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** A file system of a test's own that can take nothing for a while, as one in the network does. */
public record StoppableDisk(Path folder) implements AutoCloseable {
    private static final long BYTES = 512L << 20;

    /** Mounts it below this folder; where only root may do so, the test is left out. */
    public static StoppableDisk in(Path parent) throws IOException, InterruptedException {
        Path folder = Files.createDirectory(parent.resolve("disk"));
        Path image = parent.resolve("image");
        try (var file = new RandomAccessFile(image.toFile(), "rw")) {
            file.setLength(BYTES);
        }
        boolean mounted = "root".equals(System.getProperty("user.name"))
                && run("mkfs.ext4", "-q", image.toString())
                && run("mount", "-o", "loop", image.toString(), folder.toString());
        assumeTrue(mounted, "only root may mount a disk that can be stopped");
        return new StoppableDisk(folder);
    }

    /** Whoever writes to it waits for so long. */
    public void stop(long seconds) throws IOException, InterruptedException {
        assertThat(run("fsfreeze", "-f", folder.toString())).isTrue();
        try {
            new CountDownLatch(1).await(seconds, TimeUnit.SECONDS);
        } finally {
            // Whoever waits for this disk cannot even be killed.
            assertThat(run("fsfreeze", "-u", folder.toString())).isTrue();
        }
    }

    private static boolean run(String... command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        return process.waitFor() == 0;
    }

    @Override
    public void close() throws IOException, InterruptedException {
        run("umount", folder.toString());
    }
}
