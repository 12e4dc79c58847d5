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
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.function.Predicate;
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
            Map<BlobId, Boolean> claimed = new HashMap<>();
            leftOut.absent().forEach(id -> claimed.put(id, true));
            Predicate<BlobId> wanted = id -> claimed.computeIfAbsent(id, source::isClaimed);
            return new Kept(path(name), taken, note, prune(name, older, export, wanted));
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

    /**
     * Returns warnings: the new spore counts even if old ones cannot be deleted.
     *
     * @param wanted whether a file that the new spore lacks still has an owner
     */
    private List<String> prune(SporeName written, List<SporeName> older, Path export, Predicate<BlobId> wanted) {
        List<String> warnings = new ArrayList<>();
        Map<SporeName, Condition> conditions = new HashMap<>(Map.of(written, Condition.GOOD));
        Map<SporeName, Set<BlobId>> lost = new HashMap<>();
        for (SporeName name : older) {
            Comparison found = compare(path(name), export, wanted);
            conditions.put(name, found.condition());
            lost.put(name, found.lost());
            found.problem().ifPresent(problem -> warnings.add(path(name) + " " + problem));
        }
        if (Thread.currentThread().isInterrupted()) {
            // An interrupted comparison looks like damage.
            return List.of();
        }
        List<SporeName> expendable = SporeRetention.expendable(conditions, lost, keep);
        for (SporeName name : older) {
            Set<BlobId> blobs = lost.getOrDefault(name, Set.of());
            if (expendable.contains(name)) {
                delete(name).ifPresent(warnings::add);
            } else if (!blobs.isEmpty()) {
                warnings.add(path(name) + " has models or files that the network cannot deliver now: " + blobs.size()
                        + ", such as " + Collections.min(blobs) + "; copy it if their nodes do not return");
            }
        }
        return warnings;
    }

    /** Returns a warning if it fails. */
    private Optional<String> delete(SporeName name) {
        try {
            Files.deleteIfExists(path(name));
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of("an old spore cannot be deleted: " + IoFailure.of(e, path(name)));
        }
    }

    /** @param lost the blobs of an old spore that the new one should have too */
    private record Comparison(Condition condition, Set<BlobId> lost, Optional<String> problem) {
        static Comparison irreplaceable(String why) {
            return new Comparison(Condition.IRREPLACEABLE, Set.of(), Optional.of("is kept, because " + why));
        }
    }

    private static Comparison compare(Path file, Path export, Predicate<BlobId> wanted) {
        Set<BlobId> lost = new HashSet<>();
        try (var archive = new SporeArchive(file)) {
            if (!archive.isContinuedBy(export)) {
                return Comparison.irreplaceable(
                        "it has history that this network lacks; restore it if data was lost, or else delete it");
            }
            archive.filesMissingFrom(export).stream().filter(wanted).forEach(lost::add);
            lost.addAll(archive.wholeBlobsMissingFrom(export));
            archive.checkAll();
            return new Comparison(Condition.GOOD, lost, Optional.empty());
        } catch (ZipException | EOFException damage) {
            return new Comparison(Condition.DAMAGED, lost, Optional.of("is damaged; check its disk"));
        } catch (IOException | ExportException e) {
            return Comparison.irreplaceable("it cannot be read: " + IoFailure.reason(e));
        } catch (CompletionException e) {
            return Comparison.irreplaceable("the network did not say whether its files were deleted");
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
