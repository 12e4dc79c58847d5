package computer.autonet.testkit;

import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.IntBinaryOperator;
import java.util.zip.CRC32;
import javax.imageio.ImageIO;

/** Image files for tests of evidence. */
public final class Pictures {
    public static final int RED = 0xFF0000;
    public static final int BLUE = 0x0000FF;

    private Pictures() {}

    /** @param colours the RGB value of each x and y */
    public static byte[] of(String format, int width, int height, IntBinaryOperator colours) {
        var image = new BufferedImage(width, height, BufferedImage.TYPE_INT_RGB);
        for (int i = 0; i < width * height; i++) {
            image.setRGB(i % width, i / width, colours.applyAsInt(i % width, i / width));
        }
        var out = new ByteArrayOutputStream();
        try {
            ImageIO.write(image, format, out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return out.toByteArray();
    }

    public static byte[] plain(String format, int rgb) {
        return of(format, 64, 64, (x, y) -> rgb);
    }

    /** A small PNG file whose valid header declares a square with this side. */
    public static byte[] declaring(int side) {
        ByteBuffer png = ByteBuffer.wrap(plain("png", RED)).putInt(16, side).putInt(20, side);
        var checksum = new CRC32();
        checksum.update(png.array(), 12, 17);
        return png.putInt(29, (int) checksum.getValue()).array();
    }

    public static BufferedImage read(byte[] file) {
        try {
            return ImageIO.read(new ByteArrayInputStream(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The name of the nearest corner of the RGB cube. */
    public static String colour(byte[] file, int x, int y) {
        int rgb = read(file).getRGB(x, y);
        int bits = ((rgb >> 21) & 4) | ((rgb >> 14) & 2) | ((rgb >> 7) & 1);
        return List.of("black", "blue", "green", "cyan", "red", "magenta", "yellow", "white")
                .get(bits);
    }
}
