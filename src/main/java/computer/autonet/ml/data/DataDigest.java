package computer.autonet.ml.data;

import computer.autonet.base.Hash;
import computer.autonet.port.file.PathNames;
import computer.autonet.support.ProgressMeter;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** Digests of files and folders, in the form of in-toto's digest sets (PROV-01). */
public final class DataDigest {
    private DataDigest() {}

    /** The {@code sha256} of a file or a built-in set, or the {@code dirHash} of a folder without its hidden and unreadable files. */
    public static Map<String, String> of(Path path) {
        try {
            if (Files.isDirectory(path)) {
                return ofFiles(walk(path));
            }
            return sha256(
                    !Files.exists(path) && DataSets.isIdx(path)
                            ? DataSets.at(path).examples().id().hash()
                            : ofFile(path));
        } catch (IOException e) {
            throw DataException.unreadable(path.toString(), e);
        }
    }

    public static Map<String, String> sha256(Hash digest) {
        return Map.of("sha256", digest.toHex());
    }

    /** The {@code dirHash} of files by their relative names: the SHA-256 of their sorted {@code sha256sum} lines. */
    public static Map<String, String> ofFiles(Map<String, Hash> files) {
        MessageDigest lines = Hash.sha256();
        files.entrySet().stream()
                .sorted(Comparator.comparing(
                        file -> file.getKey().getBytes(StandardCharsets.UTF_8), Arrays::compareUnsigned))
                .forEachOrdered(file ->
                        lines.update((file.getValue() + "  " + file.getKey() + "\n").getBytes(StandardCharsets.UTF_8)));
        return Map.of("dirHash", Hash.of(lines.digest()).toHex());
    }

    /** The SHA-256 of the rest of a stream, which stays open. */
    public static Hash of(InputStream in) throws IOException {
        MessageDigest digest = Hash.sha256();
        new DigestInputStream(Cancellation.checking(in), digest).transferTo(OutputStream.nullOutputStream());
        return Hash.of(digest.digest());
    }

    private static Hash ofFile(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return of(in);
        }
    }

    private static Map<String, Hash> walk(Path root) throws IOException {
        Map<String, Hash> files = new HashMap<>();
        Predicate<Path> hidden =
                path -> !path.equals(root) && String.valueOf(path.getFileName()).startsWith(".");
        try (var meter = ProgressMeter.start("hashing", ProgressMeter.UNKNOWN, "files")) {
            Files.walkFileTree(
                    root, Set.of(FileVisitOption.FOLLOW_LINKS), Integer.MAX_VALUE, new SimpleFileVisitor<>() {
                        @Override
                        public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
                            return hidden.test(folder) ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
                        }

                        @Override
                        public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                            if (attributes.isRegularFile() && !hidden.test(file) && Files.isReadable(file)) {
                                files.put(PathNames.portable(root.relativize(file)), ofFile(file));
                                meter.advance(1);
                            }
                            return FileVisitResult.CONTINUE;
                        }

                        /** The readers have already reported any such file that training needs. */
                        @Override
                        public FileVisitResult visitFileFailed(Path file, IOException failure) {
                            return FileVisitResult.CONTINUE;
                        }
                    });
        }
        return files;
    }
}
