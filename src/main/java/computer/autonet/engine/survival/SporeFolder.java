package computer.autonet.engine.survival;

import computer.autonet.audit.BackupIndex;
import computer.autonet.audit.Baseline;
import computer.autonet.audit.ExportException;
import computer.autonet.audit.HistoryDiffersException;
import computer.autonet.audit.SavedClaims;
import computer.autonet.audit.Spore;
import computer.autonet.audit.SporeArchive;
import computer.autonet.audit.SporeChain;
import computer.autonet.audit.StoredBlobs;
import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.engine.survival.SporeRetention.Condition;
import computer.autonet.port.file.Folders;
import computer.autonet.port.file.IoFailure;
import computer.autonet.port.file.Renames;
import computer.autonet.port.file.WholeFile;
import computer.autonet.v1.SporeNote;
import computer.autonet.v1.SpreadBlob;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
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
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;
import java.util.zip.ZipException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One node's spores in a folder that other nodes and people may share. It touches only its own files (AUDIT-16). */
public final class SporeFolder {
    private static final Logger LOG = LoggerFactory.getLogger(SporeFolder.class);
    private static final int DIGITS = 12;

    private final Path folder;
    private final SporeName.Series series;
    private final Hash network;
    private final int keep;
    private final long reserve;
    private final long incrementsFrom;
    private final BackupIndex index;

    /** Empty if the next spore must be whole. */
    private OpenChain chain = new OpenChain();

    /** From the last comparison with older spores. */
    private List<String> lastWarnings = List.of();

    /**
     * @param keep how many good spores stay, at least 1
     * @param reserve bytes of the disk that are never used
     * @param incrementsFrom the size of a whole spore from which increments follow it
     */
    public SporeFolder(Path folder, Hash network, Identity node, int keep, long reserve, long incrementsFrom) {
        if (keep < 1) {
            throw new IllegalArgumentException("at least one spore must be kept");
        }
        this.folder = folder.toAbsolutePath();
        this.series = new SporeName.Series(
                network.toHex().substring(0, DIGITS), node.address().toHex().substring(0, DIGITS));
        this.network = network;
        this.keep = keep;
        this.reserve = reserve;
        this.incrementsFrom = incrementsFrom;
        this.index = new BackupIndex(this.folder.resolve("." + series.network() + "-" + series.node() + ".index"));
    }

    /**
     * A spore in the folder.
     *
     * @param warnings about the older ones, from the time it was written
     */
    record Kept(Path file, Instant taken, SporeNote note, List<String> warnings) {}

    /** The newest spore or increment that can be restored. */
    Optional<Kept> newest() throws IOException {
        chain = new OpenChain();
        boolean intact = true;
        for (SporeName name : own()) {
            Optional<Kept> newest = Optional.empty();
            var found = new OpenChain();
            int parts = SporeChain.existing(path(name)).size();
            try {
                for (int number = 1; number <= parts; number++) {
                    Path file = SporeChain.part(path(name), number);
                    SporeNote note = checkedNote(file);
                    found.add(file);
                    Instant taken = number == 1 ? name.taken() : Instant.ofEpochMilli(note.getTakenMillis());
                    newest = Optional.of(new Kept(file, taken, note, List.of()));
                }
            } catch (IOException | ExportException unusable) {
                // An older one may be good.
                intact = false;
            }
            if (intact) {
                chain = found;
            }
            if (newest.isPresent()) {
                return newest;
            }
        }
        return Optional.empty();
    }

    private static SporeNote checkedNote(Path file) throws IOException {
        try (var archive = new SporeArchive(file)) {
            archive.checkAll();
            return archive.note();
        }
    }

    /** Removes what a killed node left behind. */
    void removeUnfinished() throws IOException {
        for (String name : names()) {
            if (name.startsWith(unfinished())) {
                Folders.delete(folder.resolve(name));
            }
        }
    }

    /** Writes a spore or an increment, syncs it, unpacks and verifies it, names it, and only then deletes older ones. */
    Kept write(SporeSource source, Instant taken) throws IOException {
        Folders.createPrivate(folder);
        removeUnfinished();
        Path work = Files.createTempDirectory(folder, unfinished());
        try {
            if (chain.wantsIncrement(incrementsFrom)) {
                try {
                    return writeIncrement(source, taken, work.resolve("increment"));
                } catch (HistoryDiffersException e) {
                    // The comparison after the whole spore keeps the old one, and warns.
                    chain = new OpenChain();
                }
            }
            chain.postponeWhole();
            return writeWhole(source, taken, work.resolve("export"));
        } finally {
            Folders.delete(work);
        }
    }

    /** A verified file without its final name. */
    private record Packed(Path file, SporeNote note, SporeExport.LeftOut leftOut) {}

    /** Leaves the unpacked file in {@code export}. */
    private Packed pack(SporeSource source, Baseline baseline, long takenMillis, Path export) throws IOException {
        var disk = new DiskReserve(folder, reserve);
        SporeExport.LeftOut leftOut = new SporeExport(source, export, disk, baseline).write(takenMillis);
        long exportBytes = disk.taken();
        SporeNote note = source.note().toBuilder()
                .setConfinedFiles(leftOut.confined())
                .setAbsentFiles(leftOut.absent().size())
                .setTakenMillis(baseline.id().isPresent() ? takenMillis : 0)
                .build();
        Path draft = export.resolveSibling("draft");
        Spore.write(export, draft, note, true, disk::take);
        Folders.delete(export);
        disk.take(exportBytes);
        var unused = Spore.open(draft, export);
        baseline.verifyNext(export).forEach(gap -> LOG.warn("not verified in the new spore: {}", gap));
        return new Packed(draft, note, leftOut);
    }

    private Kept writeIncrement(SporeSource source, Instant taken, Path export) throws IOException {
        try {
            chain.catchUp(index, export, new DiskReserve(folder, reserve));
        } catch (ExportException e) {
            // If a part is damaged, the next attempt writes a whole spore.
            var unused = newest();
            throw e;
        }
        Packed packed = pack(source, index, taken.toEpochMilli(), export);
        Path file = chain.next();
        publish(packed, file);
        addToIndex(packed, export);
        return new Kept(file, taken, packed.note(), lastWarnings);
    }

    private Kept writeWhole(SporeSource source, Instant taken, Path export) throws IOException {
        Packed packed = pack(source, Baseline.NONE, taken.toEpochMilli(), export);
        List<SporeName> older = own();
        var name =
                new SporeName(series, taken, older.isEmpty() ? 1 : older.get(0).number() + 1);
        chain = new OpenChain();
        publish(packed, path(name));
        Map<BlobId, Boolean> claimed = new HashMap<>();
        packed.leftOut().absent().forEach(id -> claimed.put(id, true));
        Set<String> absent = SporeArchive.absentFrom(export);
        var saved = new SavedClaims(network, taken.toEpochMilli(), source::releases);
        lastWarnings = prune(
                name,
                older,
                export,
                id -> absent.contains(id) && !source.isPruned(BlobId.ofHex(id)),
                (id, forms) -> claimed.computeIfAbsent(id, source::isClaimed)
                        || !saved.unlisted(StoredBlobs.allowedIn(source.zone(), forms), List.of())
                                .isEmpty());
        index.delete();
        if (chain.isLarge(incrementsFrom)) {
            addToIndex(packed, export);
        }
        return new Kept(path(name), taken, packed.note(), lastWarnings);
    }

    private void publish(Packed packed, Path file) throws IOException {
        Renames.move(packed.file(), file);
        WholeFile.sync(folder);
        chain.add(file);
    }

    /** The spore counts even if this fails. */
    private void addToIndex(Packed packed, Path export) {
        try {
            index.add(export, packed.leftOut().cursor(), new DiskReserve(folder, reserve)::take);
        } catch (IOException | ExportException e) {
            LOG.warn("the new spore is indexed before the next one: {}", IoFailure.reason(e));
        }
    }

    /**
     * Returns warnings: the new spore counts even if old ones cannot be deleted.
     *
     * @param absent whether the new spore lacks a whole blob that retention has not deleted
     * @param wanted whether a file that the new spore lacks still has an owner, given its saved forms
     */
    private List<String> prune(
            SporeName written,
            List<SporeName> older,
            Path export,
            Predicate<String> absent,
            BiPredicate<BlobId, List<SpreadBlob>> wanted) {
        List<String> warnings = new ArrayList<>();
        Map<SporeName, Condition> conditions = new HashMap<>(Map.of(written, Condition.GOOD));
        Map<SporeName, Set<BlobId>> lost = new HashMap<>();
        for (SporeName name : older) {
            Comparison found = compare(path(name), export, absent, wanted);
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
            for (Path file : newestFirst(path(name))) {
                Files.deleteIfExists(file);
            }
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

    private static List<Path> newestFirst(Path whole) {
        List<Path> files = new ArrayList<>(SporeChain.existing(whole));
        Collections.reverse(files);
        return files;
    }

    /** A spore with its increments has the worst condition of any of them. */
    private static Comparison compare(
            Path whole, Path export, Predicate<String> absent, BiPredicate<BlobId, List<SpreadBlob>> wanted) {
        Set<BlobId> lost = new HashSet<>();
        Set<String> compared = new HashSet<>();
        Set<BlobId> seen = new HashSet<>();
        // The newest part that names a file has its latest claims.
        BiPredicate<BlobId, List<SpreadBlob>> wantedLast = (id, forms) -> seen.add(id) && wanted.test(id, forms);
        var worst = new Comparison(Condition.GOOD, lost, Optional.empty());
        for (Path file : newestFirst(whole)) {
            Comparison found = comparePart(file, export, absent, wantedLast, compared);
            if (found.condition() == Condition.IRREPLACEABLE) {
                return found;
            }
            lost.addAll(found.lost());
            worst = found.condition() == Condition.DAMAGED ? found : worst;
        }
        return new Comparison(worst.condition(), lost, worst.problem());
    }

    private static Comparison comparePart(
            Path file,
            Path export,
            Predicate<String> absent,
            BiPredicate<BlobId, List<SpreadBlob>> wanted,
            Set<String> compared) {
        Set<BlobId> lost = new HashSet<>();
        try (var archive = new SporeArchive(file)) {
            if (!archive.isContinuedBy(export, compared)) {
                return Comparison.irreplaceable(
                        "it has history that this network lacks; restore it if data was lost, or else delete it");
            }
            for (BlobId id : archive.filesMissingFrom(export)) {
                if (wanted.test(id, archive.claims(id))) {
                    lost.add(id);
                }
            }
            lost.addAll(archive.wholeBlobsAmong(absent));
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
