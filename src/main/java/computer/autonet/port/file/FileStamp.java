package computer.autonet.port.file;

import computer.autonet.base.Hash;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.concurrent.TimeUnit;

/** Recognizes an unchanged file without reading all of it: by its path, size, times and samples of its content (LLAMA-11). */
public final class FileStamp {
    private static final int SAMPLES = 64;
    private static final int SAMPLE_BYTES = 512;

    /** The longest ticks of file times: without fractions of a second, as on FAT, and with them. */
    private static final long COARSE_TICK_MILLIS = 2_000;

    private static final long FINE_TICK_MILLIS = 20;

    private FileStamp() {}

    /** Take it before reading the file. */
    public static Hash of(Path file) throws IOException {
        Path real = file.toRealPath();
        var attributes = Files.readAttributes(real, BasicFileAttributes.class);
        // Unlike the modification time, no program can set this one back.
        FileTime changed = real.getFileSystem().supportedFileAttributeViews().contains("unix")
                ? (FileTime) Files.getAttribute(real, "unix:ctime")
                : attributes.lastModifiedTime();
        awaitNextTick(changed);
        ByteBuffer samples = ByteBuffer.allocate(SAMPLES * SAMPLE_BYTES);
        try (FileChannel channel = FileChannel.open(real)) {
            for (int i = 0; i < SAMPLES; i++) {
                channel.read(samples.slice(i * SAMPLE_BYTES, SAMPLE_BYTES), attributes.size() * i / SAMPLES);
            }
        }
        String metadata = real + " " + attributes.size() + " " + attributes.lastModifiedTime() + " " + changed;
        return Hash.digest(samples.array(), metadata.getBytes(StandardCharsets.UTF_8));
    }

    /** A second change within one tick would leave the times as they are. */
    private static void awaitNextTick(FileTime changed) {
        long tick = changed.to(TimeUnit.MICROSECONDS) % 1_000_000 == 0 ? COARSE_TICK_MILLIS : FINE_TICK_MILLIS;
        long age = System.currentTimeMillis() - changed.toMillis();
        try {
            if (Math.abs(age) < tick) {
                Thread.sleep(tick - age);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
