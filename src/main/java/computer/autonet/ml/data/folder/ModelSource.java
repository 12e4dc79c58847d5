package computer.autonet.ml.data.folder;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.DataFile;
import computer.autonet.ml.data.ZipArchive;
import computer.autonet.ml.data.hub.ModelHub;
import computer.autonet.port.file.BoundedInput;
import computer.autonet.port.file.FileFormat;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.zip.ZipEntry;

/** The files of a saved model by relative name, in a folder or in a zip archive. Nothing is unpacked to disk. */
sealed interface ModelSource {
    String CONTENT = "this part of a model";

    boolean has(String name);

    /** The file's path in messages. */
    String describe(String name);

    /** Throws {@code FileTooLargeException} if the file has more than {@code limit} bytes. */
    byte[] read(String name, long limit) throws IOException;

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
            ZipEntry entry = entries.get(root + name);
            if (entry == null) {
                throw new NoSuchFileException(describe(name));
            }
            try (InputStream in = zip.open(entry)) {
                return BoundedInput.read(in, describe(name), limit, CONTENT);
            }
        }

        @Override
        public Optional<FileFormat> format(String name) {
            return Optional.empty();
        }
    }
}
