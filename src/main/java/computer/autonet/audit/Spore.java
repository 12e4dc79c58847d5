package computer.autonet.audit;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.util.JsonFormat;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.HostPort;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.CodecException;
import computer.autonet.codec.CorruptEntryException;
import computer.autonet.codec.EntryCodec;
import computer.autonet.codec.SealedEntry;
import computer.autonet.port.file.IoFailure;
import computer.autonet.port.file.PathNames;
import computer.autonet.port.file.Renames;
import computer.autonet.port.file.WholeFile;
import computer.autonet.support.ProgressMeter;
import computer.autonet.v1.ExportManifest;
import computer.autonet.v1.SporeNote;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/**
 * One file from which an empty machine grows a network (AUDIT-13): a zip of an export's folder with {@code spore.json} beside it. Its logs and
 * blobs may be left out. Then the manifest says what they are, and gateways have them.
 */
public final class Spore {
    private static final int FORMAT = 1;
    static final String NOTE = "spore.json";
    static final long MOST_NOTE = 1 << 20;
    static final int BUFFER = 1 << 16;

    /** The files that an export can have. */
    private static final Pattern FILE = Pattern.compile(
            "(genesis|manifest)\\.json|log/[a-z]+(-[a-z]+)*-[0-9a-f]{64}|(blobs|stored|claims)/[0-9a-f]{64}");

    private final ExportFolder folder;
    private final ExportManifest manifest;
    private final SporeNote note;

    Spore(ExportFolder folder, SporeNote note) {
        this.folder = folder;
        this.manifest = folder.manifest();
        this.note = note;
    }

    /**
     * Writes the file; it has its name when it is whole.
     *
     * @param export a folder with an export
     * @param program the hash of the one that runs; empty if nobody knows it
     * @param whole with all logs and blobs
     */
    public static void write(Path export, Path file, List<HostPort> seeds, String program, boolean whole) {
        var note = SporeNote.newBuilder().setProgram(program);
        seeds.forEach(seed -> note.addSeeds(seed.toString()));
        write(export, file, note.build(), whole, bytes -> {});
    }

    /**
     * Writes the file with this note, readable only by its owner, and syncs it. A failure leaves nothing behind.
     *
     * @param beforeWrite is told the size of each write, and throws to prevent it
     */
    public static void write(Path export, Path file, SporeNote note, boolean whole, LongConsumer beforeWrite) {
        Path part = file.resolveSibling(file.getFileName() + ".part");
        try {
            Files.deleteIfExists(part);
            try (FileChannel out = FileChannel.open(
                    part, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE), WholeFile.ownerOnly(part))) {
                pack(export, note.toBuilder().setFormat(FORMAT).build(), whole, new SyncedOutput(out, beforeWrite));
                Renames.move(part, file, StandardCopyOption.REPLACE_EXISTING);
            } finally {
                Files.deleteIfExists(part);
            }
        } catch (IOException e) {
            throw ExportException.unwritable(file, e);
        }
    }

    private static void pack(Path export, SporeNote note, boolean whole, OutputStream out) throws IOException {
        try (Stream<Path> files = Files.walk(export);
                var zip = new ZipOutputStream(new BufferedOutputStream(out, BUFFER))) {
            zip.putNextEntry(new ZipEntry(NOTE));
            zip.write(JsonFormat.printer().print(note).getBytes(StandardCharsets.UTF_8));
            List<String> names = files.filter(Files::isRegularFile)
                    .sorted(PathNames::compare)
                    .map(each -> PathNames.portable(export.relativize(each)))
                    .filter(name -> FILE.matcher(name).matches() && (whole || !name.contains("/")))
                    .toList();
            addFiles(export, names, zip);
        }
    }

    private static void addFiles(Path export, List<String> names, ZipOutputStream zip) throws IOException {
        long size = 0;
        for (String name : names) {
            size += Files.size(export.resolve(name));
        }
        var buffer = new byte[BUFFER];
        try (var meter = ProgressMeter.start("packing the spore", size, ProgressMeter.BYTES)) {
            for (String name : names) {
                zip.putNextEntry(new ZipEntry(name));
                try (InputStream in = Files.newInputStream(export.resolve(name))) {
                    for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
                        zip.write(buffer, 0, read);
                        meter.advance(read);
                    }
                }
            }
        }
    }

    /** Announces each write to a file, and syncs the file when it is closed. */
    private static final class SyncedOutput extends OutputStream {
        private final FileChannel file;
        private final LongConsumer beforeWrite;

        SyncedOutput(FileChannel file, LongConsumer beforeWrite) {
            this.file = file;
            this.beforeWrite = beforeWrite;
        }

        @Override
        public void write(int one) throws IOException {
            write(new byte[] {(byte) one}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int from, int length) throws IOException {
            beforeWrite.accept(length);
            ByteBuffer left = ByteBuffer.wrap(bytes, from, length);
            while (left.hasRemaining()) {
                file.write(left);
            }
        }

        @Override
        public void close() throws IOException {
            file.force(true);
        }
    }

    /**
     * Unpacks the file into a folder. What an earlier attempt with the same file has fetched there stays.
     *
     * @throws ExportException if it is no spore, has no room there, or the folder has something else
     */
    public static Spore open(Path file, Path root) {
        try (var zip = new ZipFile(file.toFile())) {
            SporeNote note = note(file, zip);
            List<? extends ZipEntry> entries = Collections.list(zip.entries()).stream()
                    .filter(entry -> !entry.getName().equals(NOTE))
                    .toList();
            if (entries.stream()
                    .anyMatch(entry -> !FILE.matcher(entry.getName()).matches())) {
                throw notOne(file, "it has other files than an export");
            }
            var folder = new ExportFolder(root);
            if (!isOf(zip, root)) {
                folder.create();
            }
            long size = entries.stream()
                    .mapToLong(entry -> Math.max(0, entry.getSize()))
                    .reduce(0, Spore::sum);
            long room = Files.getFileStore(root).getUsableSpace();
            if (size > room) {
                throw new ExportException(
                        file + " has " + size + " bytes, and the disk of " + root + " has room for " + room);
            }
            try (var meter = ProgressMeter.start("unpacking the spore", size, ProgressMeter.BYTES)) {
                for (ZipEntry entry : entries) {
                    unpack(file, zip, entry, root.resolve(entry.getName()), meter);
                }
            }
            return read(file, folder, note);
        } catch (IOException e) {
            throw unreadable(file, e);
        }
    }

    static ExportException unreadable(Path file, IOException cause) {
        return new ExportException(
                file + " cannot be read: " + IoFailure.reason(cause) + "; name a spore's file", cause);
    }

    /** Whoever made it may have written anything. */
    private static Spore read(Path file, ExportFolder folder, SporeNote note) {
        try {
            var spore = new Spore(folder, note);
            spore.manifest.getProcessesList().forEach(log -> ProcessId.parse(log.getProcess()));
            spore.manifest.getBlobsList().forEach(BlobId::ofHex);
            return spore;
        } catch (IllegalArgumentException | CodecException e) {
            throw notOne(file, String.valueOf(e.getMessage()));
        }
    }

    private static long sum(long one, long other) {
        return one > Long.MAX_VALUE - other ? Long.MAX_VALUE : one + other;
    }

    static ExportException notOne(Path file, String why) {
        return new ExportException(file + " is not a spore: " + why + "; name a file written by autonet spore make");
    }

    static SporeNote note(Path file, ZipFile zip) throws IOException {
        ZipEntry entry = zip.getEntry(NOTE);
        if (entry == null || entry.getSize() > MOST_NOTE || zip.getEntry("manifest.json") == null) {
            throw notOne(file, "it has no " + NOTE + " or no manifest");
        }
        var note = SporeNote.newBuilder();
        try (InputStream in = zip.getInputStream(entry)) {
            JsonFormat.parser().merge(new String(in.readNBytes((int) MOST_NOTE), StandardCharsets.UTF_8), note);
        } catch (InvalidProtocolBufferException e) {
            throw notOne(file, String.valueOf(e.getMessage()));
        }
        if (note.getFormat() != FORMAT) {
            throw notOne(file, "its format is " + note.getFormat() + ", and this program reads " + FORMAT);
        }
        try {
            note.getSeedsList().forEach(HostPort::parse);
            note.getCluster().getMembersList().forEach(HostPort::parse);
        } catch (IllegalArgumentException e) {
            throw notOne(file, "it names an invalid gateway or node: " + e.getMessage());
        }
        return note.build();
    }

    /** Whether the folder is one into which this file was unpacked before. */
    private static boolean isOf(ZipFile zip, Path root) throws IOException {
        Path there = root.resolve("manifest.json");
        if (!Files.exists(there)) {
            return false;
        }
        byte[] known = Files.readAllBytes(there);
        try (InputStream in = zip.getInputStream(zip.getEntry("manifest.json"))) {
            return Arrays.equals(known, in.readNBytes(known.length + 1));
        }
    }

    /** No file becomes larger than the zip says, for which there is room. */
    private static void unpack(Path file, ZipFile zip, ZipEntry entry, Path to, ProgressMeter meter)
            throws IOException {
        Files.createDirectories(to.resolveSibling(""));
        var buffer = new byte[BUFFER];
        long left = entry.getSize();
        try (InputStream in = zip.getInputStream(entry);
                OutputStream out = Files.newOutputStream(to)) {
            for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
                left -= read;
                if (left < 0) {
                    throw notOne(file, entry.getName() + " is larger than its declared size");
                }
                out.write(buffer, 0, read);
                meter.advance(read);
            }
        }
    }

    /** Gateways that may have what is not in the file. */
    public List<HostPort> seeds() {
        return note.getSeedsList().stream().map(HostPort::parse).toList();
    }

    /** Whether a whole spore with a manifest of this size can be written and verified in a running node's heap. */
    public static boolean fitsInHeap(long manifestBytes) {
        return manifestBytes <= ExportFolder.MAX_TEXT / 4;
    }

    /** The SHA-256 of the program that made it, in hex. */
    public Optional<String> program() {
        return Optional.of(note.getProgram()).filter(hash -> !hash.isEmpty());
    }

    /** Whether nothing has to be fetched. */
    public boolean isWhole() {
        if (folder.parts().isPresent() || !manifest.getPrevious().isEmpty()) {
            return true;
        }
        return manifest.getProcessesList().stream()
                        .allMatch(log -> folder.entries(ProcessId.parse(log.getProcess())) >= log.getEntries())
                && manifest.getBlobsList().stream().allMatch(id -> folder.hasBlob(BlobId.ofHex(id)));
    }

    /**
     * Fetches what is missing, and no more than the manifest has. What has come stays if this fails.
     *
     * @throws ExportException if the source lacks some of it, or has another history
     */
    public void fetch(LogSource source) {
        long entries = manifest.getProcessesList().stream()
                .mapToLong(ExportManifest.ExportedProcess::getEntries)
                .sum();
        try (var meter = ProgressMeter.start("fetching the logs", entries, "entries")) {
            for (ExportManifest.ExportedProcess log : manifest.getProcessesList()) {
                fetch(source, ProcessId.parse(log.getProcess()), log, meter);
            }
        }
        ProgressMeter.forEach("fetching", manifest.getBlobsList(), "blobs", name -> {
            BlobId id = BlobId.ofHex(name);
            if (!folder.hasBlob(id)) {
                folder.writeBlob(
                        id,
                        source.blob(id)
                                .filter(content -> BlobId.of(content).equals(id))
                                .orElseThrow(() -> new ExportException("it does not have blob " + id)));
            }
        });
    }

    private void fetch(LogSource source, ProcessId process, ExportManifest.ExportedProcess log, ProgressMeter meter) {
        long have = folder.entries(process);
        meter.skip(have);
        while (have < log.getEntries()) {
            List<Bytes> some = source.entries(process, have);
            if (some.isEmpty()) {
                throw new ExportException("it has " + have + " of the " + log.getEntries() + " entries of " + process);
            }
            List<Bytes> part = some.subList(0, (int) Math.min(some.size(), log.getEntries() - have));
            folder.append(process, part);
            have += part.size();
            meter.advance(part.size());
            if (have == log.getEntries() && !isWhatWasNamed(process, log.getHead())) {
                folder.forget(process);
                throw new ExportException("it has another history of " + process);
            }
        }
    }

    /** Whether each entry follows from the one before, up to that head. If not, what is there would be in the way of other sources. */
    private boolean isWhatWasNamed(ProcessId process, String head) {
        Optional<Hash> last = Optional.empty();
        try (ExportFolder.LogReader reader = folder.read(process)) {
            for (List<Bytes> part = reader.next(); !part.isEmpty(); part = reader.next()) {
                for (Bytes stored : part) {
                    SealedEntry entry = EntryCodec.read(process, stored);
                    if (last.isPresent() && !last.get().equals(entry.previous())) {
                        return false;
                    }
                    last = Optional.of(entry.hash());
                }
            }
        } catch (CorruptEntryException e) {
            return false;
        }
        return last.map(Hash::toHex).equals(Optional.of(head));
    }

    /**
     * What a journal is restored from.
     *
     * @throws ExportException if it does not hold, bit by bit
     */
    public Backup backup() {
        return manifest.getComplete() ? Backup.open(folder.root()) : Backup.openPart(folder.root());
    }
}
