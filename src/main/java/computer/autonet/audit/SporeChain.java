package computer.autonet.audit;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A whole spore {@code NAME} and its increments {@code NAME.000002}, {@code NAME.000003} and so on (AUDIT-22). */
public final class SporeChain {
    private static final Pattern INCREMENT = Pattern.compile("(.+\\.spore)\\.[0-9]{6}");

    private SporeChain() {}

    /** The file of a part; the whole spore is part 1. */
    public static Path part(Path whole, int number) {
        return number == 1 ? whole : whole.resolveSibling(whole.getFileName() + "." + ExportParts.name(number));
    }

    /** The whole spore and the increments that exist, in order. There may be gaps. */
    public static List<Path> existing(Path whole) {
        Stream<Path> increments = ExportFolder.list(whole.toAbsolutePath().resolveSibling("")).stream()
                .map(whole::resolveSibling)
                .filter(file -> wholeOf(file).equals(Optional.of(whole)));
        return Stream.concat(Stream.of(whole), increments).toList();
    }

    private static Optional<Path> wholeOf(Path increment) {
        Matcher name = INCREMENT.matcher(String.valueOf(increment.getFileName()));
        return name.matches() ? Optional.of(increment.resolveSibling(name.group(1))) : Optional.empty();
    }

    /**
     * The files to restore: a whole spore with all its increments, or all parts up to an increment.
     *
     * @throws ExportException if one of them is missing
     */
    public static List<Path> of(Path file) {
        if (!Files.isRegularFile(file)) {
            return List.of(file);
        }
        Path whole = wholeOf(file).orElse(file);
        List<Path> all = existing(whole);
        List<Path> files = file.equals(whole) ? all : all.subList(0, all.indexOf(file) + 1);
        for (int number = 1; number <= files.size(); number++) {
            if (!Files.exists(part(whole, number))) {
                throw new ExportException(part(whole, number)
                        + " is missing, and later increments need it; put it back, or move the later ones away");
            }
        }
        return files;
    }

    /**
     * Unpacks the files of {@link #of}. Several become the parts of an incremental backup.
     *
     * @throws ExportException as {@link Spore#open} does
     */
    public static Spore open(List<Path> files, Path root) {
        if (files.size() == 1) {
            return Spore.open(files.get(0), root);
        }
        int present = ExportParts.count(root);
        if (present > files.size() || (present == 0 && !ExportFolder.list(root).isEmpty())) {
            throw new ExportException(root + " is not empty; name a new folder");
        }
        for (int number = 1; number <= files.size(); number++) {
            var unused = Spore.open(files.get(number - 1), ExportParts.part(root, number));
        }
        SporeArchive.Description last = SporeArchive.describe(files.get(files.size() - 1));
        var folder = new ExportFolder(root);
        folder.writeGenesis(last.genesisJson());
        return new Spore(folder, last.note());
    }
}
