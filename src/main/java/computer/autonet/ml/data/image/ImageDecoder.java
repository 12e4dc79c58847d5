package computer.autonet.ml.data.image;

import java.awt.image.BufferedImage;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;

/** Decodes an image, recognized by its content, to a model's input (DATA-09). */
public final class ImageDecoder {
    private static final double NOTABLE_CLIPPING = 0.02;

    private ImageDecoder() {}

    /** The longer side in pixels, without decoding the image. */
    public static int longerSide(Path file) {
        return ImageFile.read(
                file,
                image -> Math.max(image.reader().getWidth(0), image.reader().getHeight(0)));
    }

    /** The upright image, scaled to {@code grid}. Any information lost on the way, other than size, goes to {@code losses}. */
    public static byte[] decode(Path file, PixelGrid grid, Optional<SampleRange> range, Consumer<String> losses) {
        return decode(file, grid, range, Optional.empty(), losses);
    }

    /** The same with a pretrained model's {@code resampling}, if there is one. */
    public static byte[] decode(
            Path file,
            PixelGrid grid,
            Optional<SampleRange> range,
            Optional<Resampling> resampling,
            Consumer<String> losses) {
        return ImageFile.read(file, source -> {
            BufferedImage image = source.decode();
            PixelGrid stored = source.orientation() > 4
                    ? new PixelGrid(grid.channels(), /* height= */ grid.width(), /* width= */ grid.height())
                    : grid;
            var rows = new PixelRows(source, image, range);
            int orientation = source.orientation();
            byte[] pixels = resampling.isPresent()
                    ? resampling
                            .get()
                            .resize(
                                    stored,
                                    new Resampling.Axis(
                                            image.getHeight(),
                                            orientation > 4 ? mirrorsX(orientation) : mirrorsY(orientation)),
                                    new Resampling.Axis(
                                            image.getWidth(),
                                            orientation > 4 ? mirrorsY(orientation) : mirrorsX(orientation)),
                                    rows::row)
                    : stored.resize(image.getHeight(), image.getWidth(), rows::row);
            if (PixelRows.isDeep(image.getColorModel()) != range.isPresent()) {
                losses.accept(
                        range.isEmpty()
                                ? "images of a greater bit depth are reduced to 8 bits over their full scale"
                                : "8-bit images are read as they are, although the model expects a greater bit depth");
            }
            if (rows.clippedShare() > NOTABLE_CLIPPING) {
                losses.accept("pixel values outside the model's range are clipped");
            }
            if (source.hasExtraChannels(image.getColorModel())) {
                losses.accept("extra channels are left out");
            }
            if (source.hasMoreFrames()) {
                losses.accept("only the first page or frame is read");
            }
            return upright(pixels, grid, orientation);
        });
    }

    static boolean mirrorsX(int orientation) {
        return orientation == 2 || orientation == 3 || orientation == 6 || orientation == 7;
    }

    static boolean mirrorsY(int orientation) {
        return orientation == 3 || orientation == 4 || orientation == 7 || orientation == 8;
    }

    private static byte[] upright(byte[] stored, PixelGrid grid, int orientation) {
        boolean mirrorX = mirrorsX(orientation);
        boolean mirrorY = mirrorsY(orientation);
        int plane = grid.height() * grid.width();
        byte[] pixels = new byte[stored.length];
        for (int i = 0; i < pixels.length; i++) {
            int column = i % grid.width();
            int row = i % plane / grid.width();
            int x = mirrorX ? grid.width() - 1 - column : column;
            int y = mirrorY ? grid.height() - 1 - row : row;
            pixels[i] = stored[i - i % plane + (orientation > 4 ? x * grid.height() + y : y * grid.width() + x)];
        }
        return pixels;
    }
}
