package computer.autonet.ml.data.image;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.DataException.Reason;
import computer.autonet.ml.data.DataLimits;
import computer.autonet.ml.data.table.Cells;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The images below a folder, in the order of their paths. The first level of subfolders names the classes.
 *
 * @param skipped the number of files that are not images, not counting hidden and system files
 */
public record ImageFolder(Path root, List<Path> images, int skipped) {
    private static final Set<String> SYSTEM_FILES =
            Set.of("thumbs.db", "ehthumbs.db", "desktop.ini", "__macosx", "@eadir");

    /** Includes formats that cannot be decoded, so that they are refused rather than silently left out. */
    private static final Pattern IMAGE_NAME =
            Pattern.compile("(?is).*\\.(png|jpe?g|jfif|gif|bmp|tiff?|webp|hei[cf]|avif|jxl)");

    /** Lists a folder, or takes a single image. */
    public static ImageFolder list(Path root) {
        if (ModuleLayer.boot().findModule("java.desktop").isEmpty()) {
            throw DataException.malformed(
                    root + " cannot be read, because this Java runtime has no image decoders (module java.desktop)",
                    "run the command with a full JDK");
        }
        if (!Files.isDirectory(root)) {
            return new ImageFolder(root, List.of(root), 0);
        }
        List<Path> files = visibleFiles(root);
        List<Path> images = files.stream().filter(ImageFolder::isImage).sorted().toList();
        if (images.isEmpty()) {
            throw new DataException(
                    Reason.DATASET_NOT_FOUND,
                    root + " has no PNG, JPEG or IDX files",
                    "give a table file, or a folder with one subfolder of images per class");
        }
        return new ImageFolder(root, images, files.size() - images.size());
    }

    private static List<Path> visibleFiles(Path root) {
        try (Stream<Path> walk = Files.walk(root, FileVisitOption.FOLLOW_LINKS)) {
            List<Path> entries = walk.limit(DataLimits.MAX_FILES + 1L).toList();
            if (entries.size() > DataLimits.MAX_FILES) {
                throw DataLimits.exceeded(root, DataLimits.MAX_FILES, "files", "use a sample of them");
            }
            return entries.stream()
                    .filter(entry -> !isHidden(root.relativize(entry)))
                    .filter(entry -> Files.isRegularFile(entry) || !Files.exists(entry))
                    .toList();
        } catch (IOException e) {
            throw DataException.unreadable(root.toString(), e);
        } catch (UncheckedIOException e) {
            throw DataException.unreadable(root.toString(), Objects.requireNonNull(e.getCause()));
        }
    }

    static boolean isHidden(Path relative) {
        return IntStream.range(0, relative.getNameCount())
                .mapToObj(i -> relative.getName(i).toString().toLowerCase(Locale.ROOT))
                .anyMatch(name -> name.startsWith(".") || SYSTEM_FILES.contains(name));
    }

    /** Whether a file has the name or the content of an image. */
    public static boolean isImage(Path file) {
        if (IMAGE_NAME.matcher(file.toString()).matches()) {
            return true;
        }
        try (InputStream in = Files.newInputStream(file)) {
            return ImageMetadata.format(in.readNBytes(4)).isPresent();
        } catch (IOException e) {
            throw DataException.unreadable(file.toString(), e);
        }
    }

    /** The name of the subfolder that holds an image; empty for an image directly in the root. */
    public String classOf(Path image) {
        Path relative = root.relativize(image);
        return relative.getNameCount() > 1 ? Cells.clean(relative.getName(0).toString()) : "";
    }
}
