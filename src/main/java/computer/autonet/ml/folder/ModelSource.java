package computer.autonet.ml.folder;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.DataFile;
import computer.autonet.ml.data.ZipArchive;
import computer.autonet.ml.hub.ModelHub;
import computer.autonet.port.file.BoundedInput;
import computer.autonet.port.file.FileFormat;
import computer.autonet.port.file.PathNames;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;

/** The files of a saved model by relative name, in a folder or in a zip archive. Nothing is unpacked to disk. */
sealed interface ModelSource {
    String CONTENT = "this part of a model";

    boolean has(String name);

    /** The file's path in messages. */
    String describe(String name);

    /** Throws {@code FileTooLargeException} if the file has more than {@code limit} bytes. */
    byte[] read(String name, long limit) throws IOException;

    /** Streams a file that {@link #has} has found. */
    InputStream open(String name) throws IOException;

    /** The sorted names of the entries. In a folder, only the subfolder of the frozen weights is entered. */
    List<String> names() throws IOException;

    /** Whether two entries may unpack to the same file. */
    default boolean isAmbiguous() {
        return false;
    }

    /** The format of a file, for a message about it. */
    Optional<FileFormat> format(String name);

    /** Keeps an archive open while {@code reader} runs. */
    static <T> T with(Path source, Function<ModelSource, T> reader) {
        if (!FileFormat.of(source).equals(Optional.of(FileFormat.ZIP))) {
            return reader.apply(new Folder(new FolderUpdate(source)));
        }
        try (var zip = new ZipArchive(DataFile.of(source))) {
            return reader.apply(Zip.of(source, zip));
        } catch (IOException e) {
            throw DataException.unreadable(source.toString(), e);
        }
    }

    /** A folder, which may be in the middle of an update. */
    record Folder(FolderUpdate folder) implements ModelSource {
        @Override
        public boolean has(String name) {
            return Files.isRegularFile(folder.locate(name));
        }

        @Override
        public String describe(String name) {
            return folder.locate(name).toString();
        }

        @Override
        public byte[] read(String name, long limit) throws IOException {
            return BoundedInput.read(folder.locate(name), limit, CONTENT);
        }

        @Override
        public Optional<FileFormat> format(String name) {
            return FileFormat.of(folder.locate(name));
        }

        @Override
        public InputStream open(String name) throws IOException {
            return Files.newInputStream(folder.locate(name));
        }

        @Override
        public List<String> names() throws IOException {
            Path root = folder.folder();
            Path base = root.resolve(ModelFolder.BASE);
            try (Stream<Path> top = Files.list(root);
                    Stream<Path> frozen = Files.isDirectory(base) ? Files.list(base) : Stream.empty()) {
                return Stream.concat(top.filter(entry -> !entry.equals(base)), frozen)
                        .sorted(PathNames::compare)
                        .map(entry -> PathNames.portable(root.relativize(entry)))
                        .toList();
            }
        }
    }

    /** @param root the prefix of the model's entries: file managers zip a folder together with its name */
    record Zip(Path source, ZipArchive zip, Map<String, ZipEntry> entries, String root) implements ModelSource {
        static Zip of(Path source, ZipArchive zip) {
            Map<String, ZipEntry> entries = new HashMap<>();
            zip.entries().forEachRemaining(entry -> entries.put(entry.getName().replace('\\', '/'), entry));
            List<String> roots = entries.keySet().stream()
                    .filter(name -> ("/" + name).endsWith("/" + ModelHub.CONFIG))
                    .map(name -> name.substring(0, name.length() - ModelHub.CONFIG.length()))
                    .sorted(Comparator.comparingInt(String::length))
                    .toList();
            String root = roots.isEmpty() ? "" : roots.get(0);
            if (!roots.stream().allMatch(other -> other.startsWith(root))) {
                throw DataException.malformed(source + " holds several models", "unpack it, and give one folder");
            }
            return new Zip(source, zip, entries, root);
        }

        @Override
        public boolean has(String name) {
            return entries.containsKey(root + name);
        }

        @Override
        public String describe(String name) {
            return name + " in " + source;
        }

        @Override
        public byte[] read(String name, long limit) throws IOException {
            try (InputStream in = open(name)) {
                return BoundedInput.read(in, describe(name), limit, CONTENT);
            }
        }

        @Override
        public InputStream open(String name) throws IOException {
            ZipEntry entry = entries.get(root + name);
            if (entry == null) {
                throw new NoSuchFileException(describe(name));
            }
            return zip.open(entry);
        }

        @Override
        public List<String> names() {
            return entries.keySet().stream()
                    .filter(name -> !name.endsWith("/"))
                    .map(name -> name.startsWith(root) ? name.substring(root.length()) : "../" + name)
                    .sorted()
                    .toList();
        }

        @Override
        public boolean isAmbiguous() {
            List<String> names = new ArrayList<>();
            zip.entries()
                    .forEachRemaining(
                            entry -> names.add(Stream.of(entry.getName().split("[/\\\\]", -1))
                                    .filter(part -> !part.matches("[.]*"))
                                    .collect(Collectors.joining("/"))));
            return Set.copyOf(names).size() < names.size();
        }

        @Override
        public Optional<FileFormat> format(String name) {
            return Optional.empty();
        }
    }
}
