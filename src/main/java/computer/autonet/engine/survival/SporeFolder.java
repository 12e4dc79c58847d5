package computer.autonet.engine.survival;

import computer.autonet.audit.ExportException;
import computer.autonet.audit.Spore;
import computer.autonet.audit.SporeArchive;
import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.engine.survival.SporeRetention.Condition;
import computer.autonet.port.file.Folders;
import computer.autonet.port.file.IoFailure;
import computer.autonet.port.file.WholeFile;
import computer.autonet.v1.SporeNote;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.ZipException;

/** One node's spores in a folder that other nodes and people may share. It touches only its own files (AUDIT-16). */
public final class SporeFolder {
    private static final int DIGITS = 12;

    private final Path folder;
    private final SporeName.Series series;
    private final int keep;
    private final long reserve;

    /**
     * @param keep how many good spores stay, at least 1
     * @param reserve bytes of the disk that are never used
     */
    public SporeFolder(Path folder, Hash network, Identity node, int keep, long reserve) {
        if (keep < 1) {
            throw new IllegalArgumentException("at least one spore must be kept");
        }
        this.folder = folder.toAbsolutePath();
        this.series = new SporeName.Series(
                network.toHex().substring(0, DIGITS), node.address().toHex().substring(0, DIGITS));
        this.keep = keep;
        this.reserve = reserve;
    }

    /**
     * A spore in the folder.
     *
     * @param warnings about the older ones, from the time it was written
     */
    record Kept(Path file, Instant taken, SporeNote note, List<String> warnings) {}

    /** The newest spore that is not damaged. */
    Optional<Kept> newest() throws IOException {
        for (SporeName name : own()) {
            try (var archive = new SporeArchive(path(name))) {
                archive.checkAll();
                return Optional.of(new Kept(path(name), name.taken(), archive.note(), List.of()));
            } catch (IOException | ExportException unusable) {
                // An older one may be good.
            }
        }
        return Optional.empty();
    }

    /** Removes what a killed node left behind. */
    void removeUnfinished() throws IOException {
        for (String name : names()) {
            if (name.startsWith(unfinished())) {
                Folders.delete(folder.resolve(name));
            }
        }
    }

    /** Writes a spore, syncs it, verifies it as {@code spore grow} would, names it, and only then deletes older ones. */
    Kept write(SporeSource source, Instant taken) throws IOException {
        create();
        removeUnfinished();
        Path work = Files.createTempDirectory(folder, unfinished());
        try {
            var disk = new DiskReserve(folder, reserve);
            Path export = work.resolve("export");
            SporeExport.LeftOut leftOut = new SporeExport(source, export, disk).write();
            long exportBytes = disk.taken();
            SporeNote note = source.note().toBuilder()
                    .setConfinedFiles(leftOut.confined())
                    .setAbsentFiles(leftOut.absent().size())
                    .build();
            Path draft = work.resolve("draft");
            Spore.write(export, draft, note, true, disk::take);
            Folders.delete(export);
            disk.take(exportBytes);
            var unused = Spore.open(draft, export).backup();

            List<SporeName> older = own();
            var name = new SporeName(
                    series, taken, older.isEmpty() ? 1 : older.get(0).number() + 1);
            Files.move(draft, path(name));
            WholeFile.sync(folder);
            return new Kept(path(name), taken, note, prune(name, older, export, leftOut.absent()));
        } finally {
            Folders.delete(work);
        }
    }

    private void create() throws IOException {
        if (Files.isDirectory(folder)) {
            return;
        }
        Files.createDirectories(folder);
        if (folder.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx------"));
        }
    }

    /** Returns warnings: the new spore counts even if old ones cannot be deleted. */
    private List<String> prune(SporeName written, List<SporeName> older, Path export, Set<BlobId> absent) {
        List<String> warnings = new ArrayList<>();
        Map<SporeName, Condition> conditions = new HashMap<>(Map.of(written, Condition.GOOD));
        older.forEach(name -> conditions.put(name, condition(path(name), export, absent, warnings)));
        if (Thread.currentThread().isInterrupted()) {
            // An interrupted comparison looks like damage.
            return List.of();
        }
        for (SporeName name : SporeRetention.expendable(conditions, keep)) {
            try {
                Files.deleteIfExists(path(name));
            } catch (IOException e) {
                warnings.add("an old spore cannot be deleted: " + IoFailure.of(e, path(name)));
            }
        }
        return warnings;
    }

    private static Condition condition(Path file, Path export, Set<BlobId> absent, List<String> warnings) {
        try (var archive = new SporeArchive(file)) {
            if (!archive.isContinuedBy(export)) {
                warnings.add(file + " is kept, because it has history that this network lacks; restore it if data was"
                        + " lost, or else delete it");
                return Condition.IRREPLACEABLE;
            }
            if (absent.stream().anyMatch(archive::has)) {
                warnings.add(file + " is kept, because it has files that the network cannot deliver now");
                return Condition.IRREPLACEABLE;
            }
            archive.checkAll();
            return Condition.GOOD;
        } catch (ZipException | EOFException damage) {
            warnings.add(file + " is damaged; check its disk");
            return Condition.DAMAGED;
        } catch (IOException | ExportException e) {
            warnings.add(file + " is kept, because it cannot be read: " + IoFailure.reason(e));
            return Condition.IRREPLACEABLE;
        }
    }

    private String unfinished() {
        return "." + series.network() + "-" + series.node() + ".unfinished-";
    }

    Path path() {
        return folder;
    }

    private Path path(SporeName name) {
        return folder.resolve(name.toString());
    }

    /** Newest first. */
    private List<SporeName> own() throws IOException {
        return names().stream()
                .flatMap(name -> SporeName.parse(name).stream())
                .filter(name ->
                        name.series().equals(series) && Files.isRegularFile(path(name), LinkOption.NOFOLLOW_LINKS))
                .sorted(SporeName.NEWEST_FIRST)
                .toList();
    }

    private List<String> names() throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> String.valueOf(file.getFileName())).toList();
        }
    }
}
