package computer.autonet.adapter.work;

import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.port.file.Folders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Records which project uses which key of a work folder, as empty files {@code PROJECT/KEY}. Not thread-safe. */
record ProjectKeys(Path folder) {
    void add(ProcessId project, String key) {
        Path marker = folderOf(project).resolve(key);
        if (Files.exists(marker)) {
            return;
        }
        try {
            Files.createDirectories(folderOf(project));
            Files.write(marker, new byte[0]);
        } catch (IOException e) {
            throw new UncheckedIOException("the work file " + marker + " cannot be written: is the disk full?", e);
        }
    }

    List<ProcessId> projects() {
        return names(folder)
                .filter(name -> name.matches("[0-9a-f]{64}"))
                .map(name -> new ProcessId(Kind.PROJECT, Hash.ofHex(name)))
                .toList();
    }

    /** The keys of the selected projects. */
    Set<String> keys(Predicate<ProcessId> selected) {
        return projects().stream()
                .filter(selected)
                .map(this::folderOf)
                .flatMap(ProjectKeys::names)
                .collect(Collectors.toSet());
    }

    void remove(ProcessId project) {
        try {
            if (Files.exists(folderOf(project))) {
                Folders.delete(folderOf(project));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(folderOf(project) + " cannot be removed: check its permissions", e);
        }
    }

    private Path folderOf(ProcessId project) {
        return folder.resolve(project.hash().toHex());
    }

    private static Stream<String> names(Path directory) {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> String.valueOf(file.getFileName())).toList().stream();
        } catch (NoSuchFileException absent) {
            return Stream.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(directory + " cannot be read: check its permissions", e);
        }
    }
}
