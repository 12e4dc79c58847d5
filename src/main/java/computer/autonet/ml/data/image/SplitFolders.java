package computer.autonet.ml.data.image;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.ScratchFolder;
import computer.autonet.port.file.PathNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The parts of an image folder that is already split, such as {@code Train/} beside {@code Test/} (DATA-09).
 *
 * @param training the whole folder if it is not split
 * @param heldOut test parts, then validation parts
 * @param others further folders beside them
 */
public record SplitFolders(Path training, List<Path> heldOut, List<Path> others) {
    private static final Pattern TRAINING = part("train(ing)?");
    private static final List<Pattern> HELD_OUT = Stream.of(
                    "test(ing|s)?", "hold[ _-]?out|eval(uation)?", "validat(ion|e)", "valid", "val|dev")
            .map(SplitFolders::part)
            .toList();
    private static final Set<String> LEGACY_NAMES = Set.of("train", "test", "validation", "valid", "val");

    /** Also matches {@code seg_train}, {@code training_set} and {@code train2017}. */
    private static Pattern part(String names) {
        return Pattern.compile("(?i)(.*[ _.-])?(" + names + ")[ _.-]?(set|data|dataset|images|imgs|split|dir|\\d+)?");
    }

    /** @param legacy whether to know only the five names that release aea9c0ea knew */
    public static SplitFolders of(Path root, boolean legacy) {
        List<Path> folders = subfolders(root);
        List<Path> training = matching(folders, TRAINING);
        List<Path> heldOut = HELD_OUT.stream()
                .flatMap(part -> matching(folders, part).stream())
                .distinct()
                .toList();
        List<Path> others = folders.stream()
                .filter(folder -> !training.contains(folder) && !heldOut.contains(folder))
                .toList();
        var whole = new SplitFolders(root, List.of(), List.of());
        if (training.size() != 1) {
            return whole;
        }
        if (legacy) {
            return folders.stream().map(SplitFolders::name).allMatch(LEGACY_NAMES::contains)
                    ? new SplitFolders(training.get(0), heldOut, others)
                    : whole;
        }
        // Among vehicles, "train" is a class.
        boolean split = others.isEmpty()
                || (!heldOut.isEmpty() && !subfolders(training.get(0)).isEmpty());
        return split
                ? new SplitFolders(
                        unwrap(training.get(0)),
                        heldOut.stream().map(SplitFolders::unwrap).toList(),
                        others)
                : whole;
    }

    /** The names of class folders that look like parts of a split: they have a part's name, and subfolders. */
    public List<String> doubtfulClasses() {
        List<Path> classes = subfolders(training);
        return Stream.concat(Stream.of(TRAINING), HELD_OUT.stream())
                .flatMap(part -> matching(classes, part).stream())
                .filter(folder -> !subfolders(folder).isEmpty())
                .map(SplitFolders::name)
                .toList();
    }

    /** The names of all folders beside the training part. */
    public List<String> untrained() {
        return Stream.concat(heldOut.stream(), others.stream())
                .map(SplitFolders::name)
                .toList();
    }

    /** Unpacking {@code train.zip} often gives {@code train/train}. */
    private static Path unwrap(Path part) {
        Path inner = part.resolve(name(part));
        return subfolders(part).equals(List.of(inner)) ? inner : part;
    }

    private static List<Path> matching(List<Path> folders, Pattern part) {
        return folders.stream()
                .filter(folder -> part.matcher(name(folder)).matches())
                .toList();
    }

    private static String name(Path folder) {
        return String.valueOf(folder.getFileName());
    }

    private static List<Path> subfolders(Path root) {
        if (!Files.isDirectory(root)) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(root)) {
            return entries.filter(Files::isDirectory)
                    .filter(entry -> !ImageFolder.isHidden(root.relativize(entry)))
                    .sorted(PathNames::compare)
                    .toList();
        } catch (IOException e) {
            throw DataException.unreadable(ScratchFolder.nameOf(root), e);
        }
    }
}
