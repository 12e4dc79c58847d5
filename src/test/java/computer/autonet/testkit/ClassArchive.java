package computer.autonet.testkit;

import computer.autonet.app.Main;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The program's classes as a JVM has them in memory once a node runs (CDS). Nodes that tests start take a third less of the
 * processor with them. One is made for each build and each Java, where {@code -Dautonet.class-archive=true} asks for it: that
 * takes half a minute, so it pays where many nodes start.
 */
final class ClassArchive {
    private static final Path ALL = Path.of("target", "class-archive");
    private static final Path CLASSES = Path.of("target", "classes");
    /** Of what a node loads of Java and of libraries while it works; deploy/image/list-classes writes it. */
    private static final Path LIST = Path.of("deploy", "image", "classes.txt");

    private static final long SECONDS = 120;

    private static @Nullable List<String> known;

    private ClassArchive() {}

    /** The arguments of a JVM that runs the program by it, class path included; none where no archive is asked for. */
    static synchronized List<String> arguments() throws IOException {
        List<String> found = known;
        if (found == null) {
            found = Boolean.getBoolean("autonet.class-archive") ? made() : List.of();
            known = found;
        }
        return found;
    }

    /** The same for any main class. The tests' classes follow the archived ones, as CDS requires. */
    static List<String> arguments(Class<?> main) throws IOException {
        List<String> all = new ArrayList<>(arguments());
        if (!all.isEmpty() && !main.equals(Main.class)) {
            int last = all.size() - 1;
            all.set(
                    last,
                    all.get(last)
                            + File.pathSeparator
                            + CLASSES.resolveSibling("test-classes").toAbsolutePath());
        }
        return all;
    }

    private static List<String> made() throws IOException {
        Path folder = Files.createDirectories(ALL.resolve(Runtime.version() + "-" + newest().toMillis()))
                .toAbsolutePath();
        Path jar = folder.resolve("autonet.jar");
        Path archive = folder.resolve("autonet.jsa");
        // Only jars can be archived, in the order of the class path.
        String classes = Stream.concat(
                        Stream.of(jar.toString()),
                        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                                .filter(place -> place.endsWith(".jar")))
                .collect(Collectors.joining(File.pathSeparator));
        try (FileChannel lock =
                FileChannel.open(ALL.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            lock.lock();
            if (!Files.exists(archive)) {
                deleteOthers(folder);
                make(folder, jar, archive, classes);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
        return List.of("-XX:SharedArchiveFile=" + archive, "-Xlog:disable", "-Xlog:all=error:stderr", "-cp", classes);
    }

    private static void deleteOthers(Path folder) throws IOException {
        try (Stream<Path> builds = Files.list(ALL)) {
            for (Path build : builds.filter(Files::isDirectory).toList()) {
                if (!build.getFileName().equals(folder.getFileName())) {
                    TestCassandra.delete(build);
                }
            }
        }
    }

    /** When a class of this build was written last. */
    private static FileTime newest() throws IOException {
        try (Stream<Path> files = Files.walk(CLASSES)) {
            return files.filter(Files::isRegularFile)
                    .map(ClassArchive::written)
                    .max(Comparator.naturalOrder())
                    .orElseThrow();
        }
    }

    private static FileTime written(Path file) {
        try {
            return Files.getLastModifiedTime(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<String> own() throws IOException {
        try (Stream<Path> files = Files.walk(CLASSES)) {
            return files.map(file -> CLASSES.relativize(file).toString())
                    .filter(name -> name.endsWith(".class"))
                    .map(name -> name.substring(0, name.length() - ".class".length()))
                    .sorted()
                    .toList();
        }
    }

    private static void make(Path folder, Path jar, Path archive, String classes)
            throws IOException, InterruptedException {
        ToolProvider tool = ToolProvider.findFirst("jar").orElseThrow();
        tool.run(System.out, System.err, "--create", "--file", jar + "", "-C", CLASSES + "", ".");
        Path listed = folder.resolve("classes.txt");
        Files.write(
                listed,
                Stream.concat(own().stream(), Files.readAllLines(LIST).stream()).toList());
        Path half = folder.resolve("half.jsa");
        List<String> dump = List.of(
                "-Xshare:dump", "-XX:SharedClassListFile=" + listed, "-XX:SharedArchiveFile=" + half, "-cp", classes);
        try (Forked dumping = Forked.java(folder.resolve("dump.txt"), List.of(), dump)) {
            if (dumping.status(SECONDS) != 0) {
                throw new IOException("no archive of classes: " + dumping.text());
            }
        }
        Files.move(half, archive);
    }
}
