package computer.autonet.adapter.work;

import computer.autonet.base.ProcessId;
import computer.autonet.port.file.Renames;
import computer.autonet.port.file.WholeFile;
import computer.autonet.port.training.WorkStore;
import computer.autonet.support.UserError;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** A folder with one file per saved piece of work (WORK-07). A file appears whole or not at all; the oldest are removed. */
public final class WorkFolder implements WorkStore {
    /** More than all participants of a node have open in a hundred projects at once; up to a few hundred megabytes. */
    private static final int MAX_FILES = 1_024;

    private static final Pattern KEY = Pattern.compile("[A-Za-z0-9-]{1,200}");
    private static final String SUFFIX = ".work";

    private static final String DRAFT_SUFFIX = ".work-draft";

    /** Participants leave 1 GiB free of copies, so a smaller limit would hold no data. */
    private static final long MIN_BYTES = 2L << 30;

    /** A project's own work of this age may belong to a running round. */
    private static final Duration RECENT = Duration.ofDays(1);

    private final Path folder;
    private final int maxFiles;
    private final long maxBytes;
    private final ProjectKeys uses;

    /** Creates the folder if it is not there. */
    public WorkFolder(Path folder) {
        this(folder, MAX_FILES);
    }

    /** A folder with a size limit (RETAIN-10). */
    public static WorkFolder bounded(Path folder, long maxBytes) {
        return new WorkFolder(folder, MAX_FILES, checkedLimit(maxBytes));
    }

    /** Returns the size limit, or refuses one that is too small. */
    public static long checkedLimit(long maxBytes) {
        if (maxBytes < MIN_BYTES) {
            throw new UserError("SIZE_INVALID", "--work-size is " + maxBytes + " bytes", "allow at least 2GiB");
        }
        return maxBytes;
    }

    WorkFolder(Path folder, int maxFiles) {
        this(folder, maxFiles, Long.MAX_VALUE);
    }

    WorkFolder(Path folder, int maxFiles, long maxBytes) {
        this.maxBytes = maxBytes;
        this.uses = new ProjectKeys(folder.resolve("projects"));
        this.folder = folder;
        this.maxFiles = maxFiles;
        try {
            Files.createDirectories(folder);
        } catch (IOException e) {
            throw new UncheckedIOException("the work folder " + folder + " cannot be made: choose another", e);
        }
    }

    private Path file(String key) {
        return folder.resolve(checked(key) + SUFFIX);
    }

    private static String checked(String key) {
        if (!KEY.matcher(key).matches()) {
            throw new IllegalArgumentException("a key has up to 200 letters, digits and dashes, not '" + key + "'");
        }
        return key;
    }

    @Override
    public synchronized Optional<byte[]> load(String key) {
        Path file = file(key);
        try {
            return Optional.of(Files.readAllBytes(file));
        } catch (NoSuchFileException absent) {
            return Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException("the work file " + file + " cannot be read: check its permissions", e);
        }
    }

    @Override
    public synchronized void save(String key, byte[] content) {
        Path file = file(key);
        if (Files.exists(file)) {
            return;
        }
        try {
            Path draft = Files.createTempFile(folder, key + ".", DRAFT_SUFFIX);
            try (FileChannel out = FileChannel.open(draft, StandardOpenOption.WRITE)) {
                ByteBuffer bytes = ByteBuffer.wrap(content);
                while (bytes.hasRemaining()) {
                    out.write(bytes);
                }
                out.force(true);
            }
            Renames.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
            // The new name must survive a crash too.
            WholeFile.sync(folder);
            evict(key);
        } catch (IOException e) {
            throw new UncheckedIOException("the work file " + file + " cannot be written: is the disk full?", e);
        }
    }

    @Override
    public synchronized void remove(String key) {
        try {
            Files.deleteIfExists(file(key));
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "the work file " + file(key) + " cannot be removed: check its permissions", e);
        }
    }

    /** Deletes the unfinished files that a kill has left. No other process may be using the folder. */
    public synchronized void removeDrafts() throws IOException {
        try (DirectoryStream<Path> drafts = Files.newDirectoryStream(folder, "*" + DRAFT_SUFFIX)) {
            for (Path draft : drafts) {
                Files.deleteIfExists(draft);
            }
        }
    }

    /** Under the size limit, only the copies and traces of unreleased projects take room: other files give way. */
    @Override
    public long freeBytes() {
        long disk = folder.toFile().getUsableSpace();
        if (maxBytes == Long.MAX_VALUE) {
            return disk;
        }
        long held = uses.keys(project -> true).stream()
                .filter(key -> key.startsWith(COPY_PREFIX) || key.startsWith(TRACE_PREFIX))
                .mapToLong(key -> file(key).toFile().length())
                .sum();
        return Math.min(disk, Math.max(0, maxBytes - held));
    }

    @Override
    public WorkStore forProject(ProcessId project) {
        return new ProjectStore(this, project);
    }

    private record ProjectStore(WorkFolder all, ProcessId project) implements WorkStore {
        @Override
        public Optional<byte[]> load(String key) {
            synchronized (all) {
                Optional<byte[]> content = all.load(key);
                content.ifPresent(found -> all.uses.add(project, key));
                return content;
            }
        }

        @Override
        public void save(String key, byte[] content) {
            synchronized (all) {
                all.uses.add(project, checked(key));
                all.save(key, content);
            }
        }

        @Override
        public void remove(String key) {
            all.remove(key);
        }

        @Override
        public long freeBytes() {
            return all.freeBytes();
        }
    }

    @Override
    public List<ProcessId> projects() {
        return uses.projects();
    }

    @Override
    public synchronized void release(ProcessId project) {
        uses.remove(project);
    }

    @Override
    public synchronized void erase(ProcessId project) {
        Set<String> own = uses.keys(project::equals);
        Set<String> shared = uses.keys(other -> !other.equals(project));
        try {
            for (WorkFile file : files()) {
                if (own.contains(file.key()) && !shared.contains(file.key())) {
                    Files.deleteIfExists(file.path());
                }
            }
            WholeFile.sync(folder);
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "the files of " + project + " in " + folder + " cannot be removed: check their permissions", e);
        }
        release(project);
    }

    private record WorkFile(Path path, String key, Instant time, long size) {}

    /** Oldest first, including drafts that a crash has left. */
    private List<WorkFile> files() throws IOException {
        List<WorkFile> files = new ArrayList<>();
        try (DirectoryStream<Path> paths =
                Files.newDirectoryStream(folder, "{*" + SUFFIX + ",*" + DRAFT_SUFFIX + "}")) {
            for (Path path : paths) {
                String name = String.valueOf(path.getFileName());
                try {
                    var attributes = Files.readAttributes(path, BasicFileAttributes.class);
                    files.add(new WorkFile(
                            path,
                            name.substring(0, name.indexOf('.')),
                            attributes.lastModifiedTime().toInstant(),
                            attributes.size()));
                } catch (NoSuchFileException removedByAnotherWorker) {
                    // It takes no room.
                }
            }
        }
        files.sort(Comparator.comparing(WorkFile::time).thenComparing(WorkFile::path));
        return files;
    }

    /** Trace points and other files are counted separately, but share the size limit. */
    private void evict(String saved) throws IOException {
        List<WorkFile> files = files();
        List<WorkFile> alike = files.stream()
                .filter(file -> file.key().startsWith(TRACE_PREFIX) == saved.startsWith(TRACE_PREFIX))
                .toList();
        for (WorkFile old : alike.subList(0, Math.max(0, alike.size() - maxFiles))) {
            Files.deleteIfExists(old.path());
            files.remove(old);
        }
        long excess = files.stream().mapToLong(WorkFile::size).sum() - maxBytes;
        if (excess <= 0) {
            return;
        }
        for (WorkFile old : dispensable(files)) {
            if (excess > 0 && !old.key().equals(saved)) {
                Files.deleteIfExists(old.path());
                excess -= old.size();
            }
        }
    }

    /** The files of no project, then older work of projects. Losing an owner's data or a running round's update could cost a stake. */
    private List<WorkFile> dispensable(List<WorkFile> files) {
        Set<String> used = uses.keys(project -> true);
        Instant recent = Instant.now().minus(RECENT);
        return files.stream()
                .filter(file -> !used.contains(file.key())
                        || (!file.key().startsWith(COPY_PREFIX) && file.time().isBefore(recent)))
                .sorted(Comparator.comparing(file -> used.contains(file.key())))
                .toList();
    }
}
