package computer.autonet.audit;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.util.JsonFormat;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.EntryCodec;
import computer.autonet.codec.ProtoParser;
import computer.autonet.protocol.program.Image;
import computer.autonet.v1.ExportManifest;
import computer.autonet.v1.ListBlobsResponse;
import computer.autonet.v1.SporeNote;
import computer.autonet.v1.SpreadBlob;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/** Reads a {@link Spore} without unpacking it. */
public final class SporeArchive implements AutoCloseable {
    private static final Pattern USER_FILE = Pattern.compile("(?:claims|stored)/([0-9a-f]{64})");

    private final Path file;
    private final ZipFile zip;

    /** @throws ZipException if the file is no zip file, or a truncated one */
    public SporeArchive(Path file) throws IOException {
        this.file = file;
        this.zip = new ZipFile(file.toFile());
    }

    /** What a spore says about its network, apart from the history. */
    public record Description(SporeNote note, String genesisJson) {}

    /** @throws ExportException if the file cannot be read, or is no spore */
    public static Description describe(Path file) {
        try (var archive = new SporeArchive(file)) {
            return new Description(archive.note(), archive.text("genesis.json"));
        } catch (IOException e) {
            throw Spore.unreadable(file, e);
        }
    }

    /** @throws ExportException if the file is no spore */
    public SporeNote note() throws IOException {
        entry(Spore.NOTE, OutputStream.nullOutputStream(), Spore.MOST_NOTE);
        return Spore.note(file, zip);
    }

    /** @throws ZipException or {@link EOFException} if a part of the file does not match its checksum */
    public void checkAll() throws IOException {
        for (ZipEntry entry : Collections.list(zip.entries())) {
            entry(entry.getName(), OutputStream.nullOutputStream(), Long.MAX_VALUE);
        }
    }

    /** As {@link Baseline#id}. */
    public Hash id() throws IOException {
        return Hash.digest(text("manifest.json"));
    }

    public long unpackedBytes() {
        return zip.stream().mapToLong(ZipEntry::getSize).sum();
    }

    public long manifestBytes() {
        ZipEntry manifest = zip.getEntry("manifest.json");
        return manifest == null ? 0 : manifest.getSize();
    }

    /** The blobs that the logs of an export name and that it lacks. */
    public static Set<String> absentFrom(Path export) {
        return new HashSet<>(new ExportFolder(export).manifest().getAbsentBlobsList());
    }

    /** Its users' files that this export lacks. They may have been deleted, or lost. */
    public Set<BlobId> filesMissingFrom(Path export) {
        var later = new StoredBlobs(export);
        return zip.stream()
                .map(entry -> USER_FILE.matcher(entry.getName()))
                .filter(Matcher::matches)
                .map(name -> BlobId.ofHex(name.group(1)))
                .filter(id -> !later.has(id))
                .collect(Collectors.toSet());
    }

    /** The saved forms of a user's file; none if it is released, or was saved without claims. */
    public List<SpreadBlob> claims(BlobId id) throws IOException {
        if (zip.getEntry("claims/" + id) == null) {
            return List.of();
        }
        var bytes = new ByteArrayOutputStream();
        entry("claims/" + id, bytes, ExportFolder.MAX_TEXT);
        return bytes.toString(StandardCharsets.ISO_8859_1).equals(StoredBlobs.RELEASED)
                ? List.of()
                : ProtoParser.parse(ListBlobsResponse.parser(), bytes.toByteArray())
                        .getBlobsList();
    }

    /**
     * Its other blobs, such as models, that are {@link #absentFrom} a later export. Snapshots of programs do not count,
     * because nodes delete them (PROG-18).
     */
    public Set<BlobId> wholeBlobsAmong(Predicate<String> absent) throws IOException {
        Set<BlobId> missing = new HashSet<>();
        for (ZipEntry entry : Collections.list(zip.entries())) {
            String id = entry.getName().replace("blobs/", "");
            if (absent.test(id) && zip.getEntry("claims/" + id) == null && !isSnapshot(entry)) {
                missing.add(BlobId.ofHex(id));
            }
        }
        return missing;
    }

    private boolean isSnapshot(ZipEntry blob) throws IOException {
        try (InputStream in = zip.getInputStream(blob)) {
            return Image.Head.read(in.readNBytes(Image.Head.size())).isPresent();
        }
    }

    /**
     * Whether each of its logs is the beginning of a log of this verified export.
     *
     * @param compared the logs that later increments have shown to be continued; it adds its own
     */
    public boolean isContinuedBy(Path export, Set<String> compared) throws IOException {
        var manifest = ExportManifest.newBuilder();
        try {
            JsonFormat.parser().merge(text("manifest.json"), manifest);
        } catch (InvalidProtocolBufferException e) {
            throw Spore.notOne(file, String.valueOf(e.getMessage()));
        }
        var later = new ExportFolder(export);
        return manifest.getProcessesList().stream()
                .allMatch(log -> !compared.add(log.getProcess()) || hasHead(later, log));
    }

    private static boolean hasHead(ExportFolder export, ExportManifest.ExportedProcess log) {
        ProcessId process = ProcessId.parse(log.getProcess());
        if (!Files.exists(export.log(process))) {
            return false;
        }
        long slot = log.getEntries() - 1;
        try (ExportFolder.LogReader reader = export.read(process)) {
            for (List<Bytes> part = reader.next(); !part.isEmpty(); part = reader.next()) {
                if (slot < part.size()) {
                    return EntryCodec.read(process, part.get((int) slot))
                            .hash()
                            .toHex()
                            .equals(log.getHead());
                }
                slot -= part.size();
            }
        }
        return false;
    }

    private String text(String name) throws IOException {
        var bytes = new ByteArrayOutputStream();
        entry(name, bytes, ExportFolder.MAX_TEXT);
        return bytes.toString(StandardCharsets.UTF_8);
    }

    /** {@link ZipFile} does not check an entry's CRC itself. */
    private void entry(String name, OutputStream out, long most) throws IOException {
        ZipEntry entry = zip.getEntry(name);
        if (entry == null) {
            throw Spore.notOne(file, "it has no " + name);
        }
        var checksum = new CRC32();
        var buffer = new byte[Spore.BUFFER];
        long size = 0;
        try (InputStream in = new CheckedInputStream(zip.getInputStream(entry), checksum)) {
            for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
                size += read;
                if (size > most) {
                    throw new IOException("its " + name + " has more than " + most + " bytes");
                }
                out.write(buffer, 0, read);
            }
        }
        if (checksum.getValue() != entry.getCrc()) {
            throw new ZipException("its " + name + " is damaged");
        }
    }

    @Override
    public void close() throws IOException {
        zip.close();
    }
}
