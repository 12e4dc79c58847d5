package computer.autonet.ml.data;

import computer.autonet.ml.data.table.Cells;
import computer.autonet.port.file.FileFormat;
import computer.autonet.port.file.PathNames;
import computer.autonet.support.OperatingSystem;
import computer.autonet.support.ProgressMeter;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.zip.ZipEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.io.IOUtils;
import org.apache.commons.io.input.ProxyInputStream;
import org.jspecify.annotations.Nullable;

/** Unpacks zip and tar archives into a scratch folder. It creates no links, and refuses names that leave the folder. */
public final class ArchiveExtractor {
    private static final int MAX_TAR_HEADER_BYTES = 1 << 16;
    private static final int MAX_NAME_BYTES = 255;

    /** What a file or folder costs even if it is empty. */
    private static final int ENTRY_BYTES = 512;

    private final ScratchFolder scratch;
    private final SizeBudget bytes;
    private final SizeBudget files;
    private final SizeBudget archives;
    private final byte[] buffer = new byte[1 << 14];

    /** The limits apply to {@code outermost} together with all archives inside it. */
    public ArchiveExtractor(DataFile outermost, ScratchFolder scratch) throws IOException {
        this.scratch = scratch;
        bytes = outermost.budget();
        files = SizeBudget.of(outermost.name(), DataLimits.MAX_FILES, "files", "use a sample of them");
        archives =
                SizeBudget.of(outermost.name(), DataLimits.MAX_LAYERS, "levels of nested archives", "unpack it first");
    }

    /** A folder for an archive; a decompressed copy for a format that needs random access; otherwise the file itself. */
    public DataFile extract(DataFile file) throws IOException {
        if (file.is(FileFormat.TAR)) {
            return file.unpacked(extractTar(file));
        }
        if (!file.isText() && !FileFormat.of(file.path()).equals(file.format())) {
            Path plain = scratch.newPathFor(file.name());
            try (var meter = file.meter();
                    InputStream in = file.open(meter::advance)) {
                write(in, plain);
            }
            return extract(file.unpacked(plain));
        }
        if (!file.is(FileFormat.ZIP)) {
            return file;
        }
        try (var zip = new ZipArchive(file)) {
            return zip.isDocument() ? file : file.unpacked(extractZip(file, zip));
        }
    }

    private Path newFolder(DataFile archive) throws IOException {
        archives.spend(1);
        return Files.createDirectory(scratch.newPathFor(archive.name()));
    }

    private Path extractZip(DataFile file, ZipArchive zip) throws IOException {
        Path root = newFolder(file);
        try (var meter = ProgressMeter.start("unpacking " + file.name(), zip.unpackedBytes(), ProgressMeter.BYTES)) {
            for (var entries = zip.entries(); entries.hasNext(); ) {
                ZipEntry entry = entries.next();
                if (!entry.isDirectory() && !entry.getName().endsWith("\\")) {
                    try (InputStream in = zip.open(entry, meter::advance)) {
                        write(in, target(file, root, entry.getName()));
                    }
                }
            }
        }
        return root;
    }

    private Path extractTar(DataFile file) throws IOException {
        Path root = newFolder(file);
        var header = SizeBudget.of(file.name(), MAX_TAR_HEADER_BYTES, "bytes in one header", "unpack it first");
        SizeBudget declared = file.budget();
        var special = new NoteTally();
        try (var meter = file.meter();
                InputStream in = file.open(meter::advance);
                var tar = new CompleteTar(header.meter(in))) {
            InputStream content = new ProxyInputStream(tar) {
                @Override
                protected void afterRead(int count) {
                    header.reset();
                }

                @Override
                protected void handleIOException(IOException e) {
                    throw DataException.damaged(file.name(), FileFormat.TAR, e);
                }
            };
            for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
                header.reset();
                declared.spend(entry.getRealSize());
                if (entry.isLink()
                        || entry.isSymbolicLink()
                        || entry.isFIFO()
                        || entry.isCharacterDevice()
                        || entry.isBlockDevice()) {
                    special.add("links and special files are left out", Cells.quote(entry.getName()));
                } else if (!entry.isDirectory()) {
                    write(content, target(file, root, entry.getName()));
                }
            }
            // The checksum of the compression follows the last entry.
            in.transferTo(OutputStream.nullOutputStream());
        } catch (IOException | IllegalArgumentException e) {
            throw DataException.damaged(file.name(), FileFormat.TAR, e);
        }
        special.forEach(note -> file.note(file.name() + ": " + note));
        return root;
    }

    private Path target(DataFile archive, Path root, String name) {
        if (OperatingSystem.isWindows() && !PathNames.isValidOnWindows(name.replace('\\', '/'))) {
            throw DataException.malformed(
                    archive.name() + ": Windows does not allow the name of the entry " + Cells.quote(name),
                    "rename it, and pack the files again");
        }
        Path relative;
        try {
            relative = Path.of(name.replace('\\', '/')).normalize();
        } catch (InvalidPathException e) {
            throw badEntry(archive, name, "has an invalid name");
        }
        if (relative.getRoot() != null || relative.startsWith("..")) {
            throw badEntry(archive, name, "leads outside the archive's folder");
        }
        if (relative.getNameCount() > DataLimits.MAX_NESTING) {
            throw DataLimits.exceeded(archive.name(), DataLimits.MAX_NESTING, "levels of folders", "unpack it first");
        }
        Path target = root;
        for (Path part : relative) {
            if (part.toString().getBytes(StandardCharsets.UTF_8).length > MAX_NAME_BYTES
                    || Files.isRegularFile(target)) {
                throw badEntry(archive, name, "has an invalid name");
            }
            target = target.resolve(part);
            if (!Files.exists(target)) {
                files.spend(1);
                bytes.spend(ENTRY_BYTES);
            }
        }
        if (Files.exists(target)) {
            throw badEntry(
                    archive,
                    name,
                    "occurs twice" + (OperatingSystem.CURRENT == OperatingSystem.LINUX ? "" : " if case is ignored"));
        }
        return target;
    }

    private static DataException badEntry(DataFile archive, String name, String problem) {
        return DataException.malformed(
                archive.name() + ": the entry " + Cells.quote(name) + " " + problem,
                "pack the files again with distinct, relative names");
    }

    private void write(InputStream in, Path target) {
        try {
            Files.createDirectories(target.getParent());
            try (OutputStream out = Files.newOutputStream(target, StandardOpenOption.CREATE_NEW)) {
                IOUtils.copyLarge(bytes.meter(in), out, buffer);
            }
        } catch (IOException e) {
            throw DataException.scratchFailed(e);
        }
    }

    /** Requires the end marker. The library takes a file that is cut between entries, or inside a header, for complete. */
    private static final class CompleteTar extends TarArchiveInputStream {
        CompleteTar(InputStream in) {
            super(in, "UTF-8");
        }

        @Override
        protected byte @Nullable [] readRecord() throws IOException {
            byte[] record = super.readRecord();
            if (record == null && !isAtEOF()) {
                throw new EOFException();
            }
            return record;
        }
    }
}
