package computer.autonet.audit;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.util.JsonFormat;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.CodecException;
import computer.autonet.codec.EarlierReleaseException;
import computer.autonet.codec.EntryCodec;
import computer.autonet.codec.GenesisCodec;
import computer.autonet.codec.SealedEntry;
import computer.autonet.port.file.BoundedInput;
import computer.autonet.port.file.FileFormat;
import computer.autonet.port.file.IoFailure;
import computer.autonet.v1.ExportManifest;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.DigestInputStream;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A folder that holds an export (AUDIT-01): {@code genesis.json}, {@code manifest.json}, per process a file
 * {@code log/KIND-HEX} of entries, each after its length in four big-endian bytes, and {@code blobs/HEX}.
 * The folder of an incremental backup is read as one export, too.
 */
public final class ExportFolder {
    static final int FORMAT = 1;

    /** Longer entries are no entries: a message has at most 256 KiB. */
    private static final int MAX_ENTRY = 16 * 1024 * 1024;

    /** A manifest grows with the network, and its parsed form takes several times its size. */
    static final long MAX_TEXT = Runtime.getRuntime().maxMemory() / 12;

    private final Path root;
    private final boolean hasParts;
    private @Nullable ExportParts parts;

    public ExportFolder(Path root) {
        this.root = root;
        this.hasParts = Files.isDirectory(ExportParts.part(root, 1)) && !Files.exists(root.resolve("manifest.json"));
    }

    /** Present for an incremental backup. */
    synchronized Optional<ExportParts> parts() {
        if (hasParts && parts == null) {
            parts = new ExportParts(root);
        }
        return Optional.ofNullable(parts);
    }

    /** The folders that hold the files, oldest first. */
    List<Path> folders() {
        return parts().map(ExportParts::folders).orElse(List.of(root));
    }

    /** The sorted names in a folder; none if it does not exist. */
    static List<String> list(Path folder) {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        } catch (IOException e) {
            throw new ExportException(IoFailure.of(e, folder).toString(), e);
        }
    }

    public Path root() {
        return root;
    }

    /** @throws ExportException if the folder holds something already */
    public ExportFolder create() {
        try {
            if (Files.isDirectory(root)) {
                try (Stream<Path> files = Files.list(root)) {
                    if (files.findAny().isPresent()) {
                        throw new ExportException(root + " is not empty; name a new folder");
                    }
                }
            }
            Files.createDirectories(root.resolve("log"));
            Files.createDirectories(root.resolve("blobs"));
            return this;
        } catch (IOException e) {
            throw ExportException.unwritable(root, e);
        }
    }

    void writeGenesis(String json) {
        writeText("genesis.json", json);
    }

    /** @throws EarlierReleaseException if the export has to be migrated */
    String genesis() {
        String json = readText("genesis.json");
        if (GenesisCodec.isOfEarlierRelease(json)) {
            throw new EarlierReleaseException(root.toString());
        }
        return json;
    }

    void writeManifest(ExportManifest manifest) {
        try {
            writeText("manifest.json", JsonFormat.printer().print(manifest) + "\n");
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Tells exports apart: the heads of all logs are in what is hashed. */
    Hash id() {
        return hasParts
                ? new ExportFolder(folders().get(folders().size() - 1)).id()
                : Hash.digest(readText("manifest.json"));
    }

    /** @throws CodecException if the file is damaged */
    ExportManifest manifest() {
        if (hasParts) {
            return parts().orElseThrow().manifest();
        }
        var manifest = ExportManifest.newBuilder();
        try {
            JsonFormat.parser().merge(readText("manifest.json"), manifest);
        } catch (InvalidProtocolBufferException e) {
            throw new CodecException("it cannot be read: " + e.getMessage(), e);
        }
        return manifest.build();
    }

    void append(ProcessId process, List<Bytes> entries) {
        try (var out = new DataOutputStream(new BufferedOutputStream(
                Files.newOutputStream(log(process), StandardOpenOption.CREATE, StandardOpenOption.APPEND)))) {
            for (Bytes entry : entries) {
                byte[] bytes = entry.toArray();
                out.writeInt(bytes.length);
                out.write(bytes);
            }
        } catch (IOException e) {
            throw ExportException.unwritable(log(process), e);
        }
    }

    /** A log file, read in parts of bounded size: whole entries, and what is wrong after the last of them. */
    final class LogReader implements AutoCloseable {
        private static final int MAX_PART_ENTRIES = 256;
        private static final int MAX_PART_BYTES = 1024 * 1024;

        private final ProcessId process;
        private final Iterator<Path> files;
        private InputStream in = InputStream.nullInputStream();
        private Optional<String> damage = Optional.empty();

        private LogReader(ProcessId process) {
            this.process = process;
            this.files = logFiles(process).iterator();
        }

        /** The next entry's length, from the next file if this one has ended. */
        private byte[] prefix() throws IOException {
            byte[] prefix = in.readNBytes(Integer.BYTES);
            while (prefix.length == 0 && files.hasNext()) {
                in.close();
                in = new BufferedInputStream(Files.newInputStream(files.next()));
                prefix = in.readNBytes(Integer.BYTES);
            }
            return prefix;
        }

        private ExportException unreadable(IOException e) {
            return new ExportException(IoFailure.of(e, log(process)).toString(), e);
        }

        /** The next entries; none at the end, and where the file is damaged. */
        List<Bytes> next() {
            if (Thread.currentThread().isInterrupted()) {
                throw new ExportException("reading " + log(process) + " was interrupted; start again");
            }
            List<Bytes> part = new ArrayList<>();
            int bytes = 0;
            try {
                while (damage.isEmpty() && part.size() < MAX_PART_ENTRIES && bytes < MAX_PART_BYTES) {
                    byte[] prefix = prefix();
                    if (prefix.length == 0) {
                        return part;
                    }
                    int length = prefix.length < Integer.BYTES
                            ? -1
                            : ByteBuffer.wrap(prefix).getInt();
                    if (length < 1 || length > MAX_ENTRY) {
                        damage = Optional.of("the log file has no valid entry length here");
                        return part;
                    }
                    byte[] entry = in.readNBytes(length);
                    if (entry.length < length) {
                        damage = Optional.of("the log file ends within this entry");
                        return part;
                    }
                    part.add(Bytes.of(entry));
                    bytes += length;
                }
                return part;
            } catch (IOException e) {
                throw unreadable(e);
            }
        }

        /** Known when there are no more entries. */
        Optional<String> damage() {
            return damage;
        }

        @Override
        public void close() {
            try {
                in.close();
            } catch (IOException e) {
                throw unreadable(e);
            }
        }
    }

    /** How many whole entries of a log are there. One that was being written when its writer ended is taken away with all others. */
    long entries(ProcessId process) {
        if (!Files.exists(log(process))) {
            return 0;
        }
        long entries = 0;
        boolean damaged;
        try (LogReader reader = read(process)) {
            for (List<Bytes> part = reader.next(); !part.isEmpty(); part = reader.next()) {
                entries += part.size();
            }
            damaged = reader.damage().isPresent();
        }
        if (damaged) {
            forget(process);
            return 0;
        }
        return entries;
    }

    void forget(ProcessId process) {
        try {
            Files.deleteIfExists(log(process));
        } catch (IOException e) {
            throw new ExportException(log(process) + " cannot be removed: " + e.getMessage(), e);
        }
    }

    LogReader read(ProcessId process) {
        return new LogReader(process);
    }

    void forEachEntry(ProcessId process, Consumer<SealedEntry> action) {
        try (LogReader reader = read(process)) {
            for (List<Bytes> part = reader.next(); !part.isEmpty(); part = reader.next()) {
                part.forEach(entry -> action.accept(EntryCodec.read(process, entry)));
            }
        }
    }

    /** The processes whose logs are there, in order. */
    List<ProcessId> processes() {
        if (hasParts) {
            return manifest().getProcessesList().stream()
                    .map(log -> ProcessId.parse(log.getProcess()))
                    .filter(process -> logFiles(process).stream().allMatch(Files::exists))
                    .sorted()
                    .toList();
        }
        if (Files.exists(root.resolve("genesis.json"))) {
            // The logs of the earlier release have the same names, but would be misread.
            var unused = genesis();
        }
        return names("log").stream()
                .flatMap(name -> process(name).stream())
                .sorted()
                .toList();
    }

    static Optional<ProcessId> process(String name) {
        try {
            return Optional.of(ProcessId.parse(name.replaceFirst("-", ":")))
                    .filter(process -> fileName(process).equals(name));
        } catch (IllegalArgumentException notALog) {
            return Optional.empty();
        }
    }

    /** The files among logs and blobs that are neither, such as those that a file manager leaves. */
    List<String> strays(Set<String> listedBlobs) {
        return Stream.concat(
                        list(root.resolve("log")).stream()
                                .filter(name -> process(name).isEmpty())
                                .map(name -> "log/" + name),
                        blobs().stream()
                                .filter(name -> !listedBlobs.contains(name))
                                .map(name -> "blobs/" + name))
                .toList();
    }

    static String fileName(ProcessId process) {
        return process.toString().replace(':', '-');
    }

    /** The names of the files in {@code blobs}, in order; copies of an export may lack the folder if it was empty. */
    List<String> blobs() {
        if (hasParts) {
            return manifest().getBlobsList();
        }
        return Files.isDirectory(root.resolve("blobs")) ? names("blobs") : List.of();
    }

    private List<String> names(String sub) {
        try (Stream<Path> files = Files.list(root.resolve(sub))) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        } catch (IOException e) {
            throw new ExportException(
                    root + " is not an export: " + sub
                            + " cannot be read; name a folder that autonet export or backup wrote",
                    e);
        }
    }

    void writeBlob(BlobId id, byte[] content) {
        try {
            Files.write(blobFile(id), content);
        } catch (IOException e) {
            throw ExportException.unwritable(blobFile(id), e);
        }
    }

    /** Whether the blob is there and is what its name says. */
    boolean hasBlob(BlobId id) {
        if (!Files.isRegularFile(blobFile(id))) {
            return false;
        }
        try (var in = new DigestInputStream(Files.newInputStream(blobFile(id)), Hash.sha256())) {
            in.transferTo(OutputStream.nullOutputStream());
            return Hash.of(in.getMessageDigest().digest()).equals(id.hash());
        } catch (IOException e) {
            throw new ExportException(IoFailure.of(e, blobFile(id)).toString(), e);
        }
    }

    /** The bytes of a blob, if it is there and is what its name says. */
    Optional<Bytes> blob(BlobId id) {
        try {
            // Hashed as a stream first, so that a wrong file of any size costs no memory.
            return hasBlob(id)
                    ? Optional.of(Files.readAllBytes(blobFile(id)))
                            .filter(content -> BlobId.of(content).equals(id))
                            .map(Bytes::of)
                    : Optional.empty();
        } catch (IOException e) {
            throw new ExportException(IoFailure.of(e, blobFile(id)).toString(), e);
        }
    }

    /** The file in which the log begins. */
    Path log(ProcessId process) {
        return logFiles(process).get(0);
    }

    private List<Path> logFiles(ProcessId process) {
        return parts().map(all -> all.withLog(process)).filter(found -> !found.isEmpty()).orElse(List.of(root)).stream()
                .map(folder -> folder.resolve("log").resolve(fileName(process)))
                .toList();
    }

    Path blobFile(BlobId id) {
        return parts().flatMap(all -> all.withBlob(id))
                .orElse(root)
                .resolve("blobs")
                .resolve(id.toString());
    }

    private void writeText(String name, String text) {
        try {
            Files.writeString(root.resolve(name), text, StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw ExportException.unwritable(root.resolve(name), e);
        }
    }

    private String readText(String name) {
        try {
            BoundedInput.requireSize(root.resolve(name), MAX_TEXT, name + " with this AUTONET_HEAP");
            return Files.readString(root.resolve(name), StandardCharsets.UTF_8);
        } catch (IOException e) {
            if (Files.isRegularFile(root)) {
                String what = FileFormat.of(root).map(FileFormat::description).orElse("a file");
                throw new ExportException(
                        root + " is not an export: it is " + what
                                + "; name an unpacked folder, or give a spore to spore grow",
                        e);
            }
            if (!(e instanceof NoSuchFileException)) {
                throw new ExportException(IoFailure.of(e, root.resolve(name)).toString(), e);
            }
            throw new ExportException(
                    root + " is not an export: " + name
                            + " cannot be read; name a folder that autonet export or backup wrote",
                    e);
        }
    }
}
