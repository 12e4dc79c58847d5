package computer.autonet.testkit;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/** A user's own data set: a folder with four IDX files. */
public final class IdxFiles {
    private static final int SIDE = 8;

    private IdxFiles() {}

    /** Writes one part, {@code train} or {@code t10k}: nearly even grey images of 8x8 pixels, image i with the label i mod 10. */
    public static void write(Path folder, String part, int count, int grey) throws IOException {
        byte[] pixels = new byte[count * SIDE * SIDE];
        Arrays.fill(pixels, (byte) grey);
        for (int i = 0; i < count; i++) {
            // Large sets need distinct images, or all solvers would hold the same data.
            pixels[i * SIDE * SIDE] = (byte) (grey + i / 30);
        }
        ByteBuffer images = ByteBuffer.allocate(16 + pixels.length)
                .putInt(0x803)
                .putInt(count)
                .putInt(SIDE)
                .putInt(SIDE)
                .put(pixels);
        ByteBuffer labels = ByteBuffer.allocate(8 + count).putInt(0x801).putInt(count);
        for (int i = 0; i < count; i++) {
            labels.put((byte) (i % 10));
        }
        Files.createDirectories(folder);
        Files.write(folder.resolve(part + "-images-idx3-ubyte"), images.array());
        Files.write(folder.resolve(part + "-labels-idx1-ubyte"), labels.array());
    }
}
