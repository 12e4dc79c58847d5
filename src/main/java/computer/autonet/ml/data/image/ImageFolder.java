package computer.autonet.ml.data.image;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.DataException.Reason;
import computer.autonet.ml.data.DataFile;
import computer.autonet.ml.data.DataLimits;
import computer.autonet.ml.data.ScratchFolder;
import computer.autonet.ml.data.table.Cells;
import computer.autonet.port.file.FileFormat;
import computer.autonet.port.file.PathNames;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The images below a folder, in the order of their paths. The first level of subfolders names the classes.
 *
 * @param skipped the files that are not images of a known format, without hidden and system files
 */
public record ImageFolder(Path root, List<Path> images, List<Path> skipped) {

    private static final Set<String> SYSTEM_FILES =
            Set.of("thumbs.db", "ehthumbs.db", "desktop.ini", "__macosx", "@eadir");

    static final Set<FileFormat> FORMATS =
            Set.of(FileFormat.PNG, FileFormat.JPEG, FileFormat.BMP, FileFormat.GIF, FileFormat.TIFF, FileFormat.WEBP);

    /** A file with such a name and other content is a damaged image. */
    private static final Pattern IMAGE_NAME = Pattern.compile("(?is).*\\.(png|jpe?g|jfif|gif|bmp|tiff?|webp)");

    /** Lists a folder, or takes a single image. */
    public static ImageFolder list(Path root) {
        if (ModuleLayer.boot().findModule("java.desktop").isEmpty()) {
            throw DataException.malformed(
                    root + " cannot be read, because this Java runtime has no image decoders (module java.desktop)",
                    "run the command with a full JDK");
        }
        if (!Files.isDirectory(root)) {
            return new ImageFolder(root, List.of(root), List.of());
        }
        Map<Boolean, List<Path>> files = visibleFiles(root).stream()
                .sorted(PathNames::compare)
                .collect(Collectors.partitioningBy(ImageFolder::isImage));
        List<Path> images = files.getOrDefault(true, List.of());
        if (images.isEmpty()) {
            throw new DataException(
                    Reason.DATASET_NOT_FOUND,
                    ScratchFolder.nameOf(root) + " has no PNG, JPEG, BMP, GIF, TIFF, WebP or IDX files",
                    "give a table file, or a folder with one subfolder of images per class");
        }
        return new ImageFolder(root, images, files.getOrDefault(false, List.of()));
    }

    /** The files below a folder, without hidden and system files. */
    public static List<Path> visibleFiles(Path root) {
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

    public static boolean isHidden(Path relative) {
        return IntStream.range(0, relative.getNameCount())
                .mapToObj(i -> relative.getName(i).toString().toLowerCase(Locale.ROOT))
                .anyMatch(name -> name.startsWith(".") || SYSTEM_FILES.contains(name));
    }

    /** Whether a file has the name or the content of an image. */
    public static boolean isImage(Path file) {
        return IMAGE_NAME.matcher(file.toString()).matches()
                ? !FileFormat.of(file).equals(Optional.of(FileFormat.HEIF))
                : hasImageContent(file);
    }

    /** False also for a file that cannot be decompressed. */
    public static boolean hasImageContent(Path file) {
        try {
            return DataFile.of(file).format().filter(FORMATS::contains).isPresent();
        } catch (DataException e) {
            if (e.reason() == Reason.DATASET_NOT_FOUND) {
                throw e;
            }
            return false;
        }
    }

    /** The name of the subfolder that holds an image; empty for an image directly in the root. */
    public String classOf(Path image) {
        Path relative = root.relativize(image);
        return relative.getNameCount() > 1 ? Cells.clean(relative.getName(0).toString()) : "";
    }
}
