package computer.autonet.adapter.blob;

import computer.autonet.port.file.WholeFile;
import computer.autonet.port.storage.Records;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A folder with a file for each record. */
public final class RecordFolder implements Records {
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9-]{1,200}");

    private final Path folder;

    /** Makes the folder if it is not there. */
    public RecordFolder(Path folder) throws IOException {
        this.folder = Files.createDirectories(folder);
    }

    private Path file(String name) {
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException(
                    "a record's name has up to 200 letters, digits and dashes, not '" + name + "'");
        }
        return folder.resolve(name);
    }

    /** What a crash left of a file that was being written has a name that is no record's. */
    @Override
    public Map<String, byte[]> all() throws IOException {
        var all = new TreeMap<String, byte[]>();
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.toList()) {
                String name = file.getFileName().toString();
                if (NAME.matcher(name).matches()) {
                    all.put(name, Files.readAllBytes(file));
                }
            }
        }
        return all;
    }

    @Override
    public void put(String name, byte[] content) throws IOException {
        WholeFile.replace(file(name), ByteBuffer.wrap(content));
    }

    @Override
    public void remove(String name) throws IOException {
        if (Files.deleteIfExists(file(name))) {
            WholeFile.sync(folder);
        }
    }
}
