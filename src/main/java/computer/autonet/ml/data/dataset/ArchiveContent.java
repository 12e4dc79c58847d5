package computer.autonet.ml.data.dataset;

import computer.autonet.ml.data.ArchiveExtractor;
import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.DataException.Reason;
import computer.autonet.ml.data.DataFile;
import computer.autonet.ml.data.DataSets;
import computer.autonet.ml.data.NoteTally;
import computer.autonet.ml.data.ScratchFolder;
import computer.autonet.ml.data.image.ImageFolder;
import computer.autonet.ml.data.table.Cells;
import computer.autonet.ml.data.table.PartFiles;
import computer.autonet.port.file.PathNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the data in an archive: its folder of images or IDX files, or its one table. */
final class ArchiveContent {
    private static final Pattern DOCUMENTATION = Pattern.compile(
            "(?is)(read_?me|licen[cs]e|copying|notice|citation|changelog|notes|index)(\\.txt)?|.*\\.(md|rst|pdf|html?|docx?|names)");

    private ArchiveContent() {}

    /** The data in {@code file}, which is the file itself unless it is an archive. */
    static DataFile of(DataFile file, ScratchFolder scratch) throws IOException {
        var extractor = new ArchiveExtractor(file, scratch);
        DataFile content = extractor.extract(file);
        while (Files.isDirectory(content.path())) {
            Path chosen = choose(content);
            if (Files.isDirectory(chosen)) {
                return file.unpacked(chosen);
            }
            content = extractor.extract(file.unpacked(chosen));
        }
        return content;
    }

    private static Path choose(DataFile archive) throws IOException {
        Path root = archive.path();
        List<Path> files = ImageFolder.visibleFiles(root);
        if (hasParts(root, files)) {
            return tableFolder(root);
        }
        List<Path> others =
                files.stream().filter(file -> !ImageFolder.isImage(file)).toList();
        List<Path> tables = others.stream()
                .filter(file -> files.size() == 1
                        || !DOCUMENTATION.matcher(file.getFileName().toString()).matches())
                .sorted(PathNames::compare)
                .toList();
        // One picture beside a table illustrates it.
        boolean images = files.size() - others.size() > Math.min(1, tables.size());
        Path folder = unwrap(root);
        Path chosen = images || DataSets.isIdx(folder) ? folder : onlyTable(archive, tables);
        var unread = new NoteTally();
        files.stream()
                .filter(file -> !file.startsWith(chosen))
                .sorted(PathNames::compare)
                .forEach(file -> unread.add(
                        "other files in " + archive.name() + " are left out",
                        Cells.quote(PathNames.portable(root.relativize(file)))));
        unread.forEach(archive::note);
        return chosen;
    }

    /** A single table beside documentation is read as a file. */
    private static boolean hasParts(Path root, List<Path> files) {
        return files.stream()
                                .filter(file -> !DOCUMENTATION
                                        .matcher(file.getFileName().toString())
                                        .matches())
                                .count()
                        > 1
                && PartFiles.holdsTables(root)
                && PartFiles.areOneTable(root);
    }

    /** Enters folders that only wrap the parts, and are no partitions. */
    private static Path tableFolder(Path folder) throws IOException {
        List<Path> inner = foldersAndImages(folder);
        return inner.size() == 1
                        && !inner.get(0).getFileName().toString().matches("_.*|.*=.*")
                        && PartFiles.holdsTables(inner.get(0))
                ? tableFolder(inner.get(0))
                : folder;
    }

    private static Path onlyTable(DataFile archive, List<Path> tables) {
        if (tables.isEmpty()) {
            throw new DataException(
                    Reason.DATASET_NOT_FOUND,
                    archive.name() + " holds no table and no images",
                    "pack one table, or one folder of images per class");
        }
        if (tables.size() > 1) {
            throw DataException.malformed(
                    archive.name() + " holds several data files: "
                            + Cells.list(tables.stream()
                                    .map(file ->
                                            PathNames.portable(archive.path().relativize(file)))
                                    .toList()),
                    "unpack it and name one of them");
        }
        return tables.get(0);
    }

    /** Enters folders that only wrap the data. A single folder of images is a class, unless the archive is named after it. */
    private static Path unwrap(Path folder) throws IOException {
        List<Path> entries = foldersAndImages(folder);
        if (entries.size() != 1 || !Files.isDirectory(entries.get(0))) {
            return folder;
        }
        Path only = entries.get(0);
        boolean wraps = DataSets.isIdx(only)
                || folder.getFileName().toString().startsWith(only.getFileName() + ".")
                || foldersAndImages(only).stream().anyMatch(Files::isDirectory);
        return wraps ? unwrap(only) : folder;
    }

    private static List<Path> foldersAndImages(Path folder) throws IOException {
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.filter(entry -> !ImageFolder.isHidden(entry.getFileName()))
                    .filter(entry -> Files.isDirectory(entry) || ImageFolder.isImage(entry))
                    .toList();
        }
    }
}
