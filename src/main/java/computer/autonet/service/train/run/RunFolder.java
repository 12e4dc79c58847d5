package computer.autonet.service.train.run;

import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.ml.data.ReaderRevision;
import computer.autonet.port.file.Folders;
import computer.autonet.port.file.IoFailure;
import computer.autonet.port.file.PathNames;
import computer.autonet.port.training.SavedModel;
import computer.autonet.protocol.process.RulesFeature;
import computer.autonet.service.train.TrainingListener;
import computer.autonet.service.train.plan.TrainingOrder;
import computer.autonet.service.train.record.ModelDelivery;
import computer.autonet.support.UserError;
import computer.autonet.terminal.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The folder of a local training's journal. Its marker is an empty file, so a kill cannot leave it half written.
 *
 * @param job the brief {@link TrainingOrder#fingerprint}
 * @param rulesVersion of its network, which a resumed run keeps
 * @param command the brief fingerprint of the command that began it; empty if that stored none
 */
record RunFolder(Path path, String job, int rulesVersion, Optional<String> command) {
    private static final Pattern MARKER =
            Pattern.compile("job-(?<job>\\p{XDigit}+)(-rules-(?<rules>\\d{1,4}))?(-command-(?<command>\\p{XDigit}+))?");

    /** The rules version of a run whose marker names none. */
    private static final int FIRST_RULES_VERSION = 2;

    /** An empty file beside the marker. */
    private static final String BOUGHT_FEATURES = "bought-features";

    /** Empty unless the folder holds a run that this release can continue. */
    static Optional<RunFolder> find(Path path) {
        return entries(path).stream()
                .filter(Files::isRegularFile)
                .map(file -> MARKER.matcher(String.valueOf(file.getFileName())))
                .filter(Matcher::matches)
                .map(marker -> new RunFolder(
                        path,
                        marker.group("job"),
                        Optional.ofNullable(marker.group("rules"))
                                .map(Integer::parseInt)
                                .orElse(FIRST_RULES_VERSION),
                        Optional.ofNullable(marker.group("command"))))
                .filter(run -> run.rulesVersion <= RulesFeature.LATEST_VERSION)
                .findFirst();
    }

    /** The job's run in this folder. It reserves an empty folder for a new one. */
    static RunFolder claim(Path path, Hash job, Optional<Hash> command) {
        Optional<RunFolder> started = find(path).filter(run -> run.holds(job));
        if (started.isPresent()) {
            return started.get();
        }
        try (Stream<Path> files = Files.list(Files.createDirectories(path))) {
            if (files.findAny().isPresent()) {
                throw new UserError(
                        "DATA_DIR_IN_USE",
                        path + " holds another training run or other files",
                        "use the same data and options, or another --data-dir");
            }
            var run = new RunFolder(path, job.brief(), RulesFeature.LATEST_VERSION, command.map(Hash::brief));
            Files.createFile(path.resolve("job-" + run.job + "-rules-" + run.rulesVersion
                    + run.command.map(brief -> "-command-" + brief).orElse("")));
            return run;
        } catch (IOException e) {
            throw new UserError("DATA_DIR_UNUSABLE", path + " cannot be written", "name another --data-dir", e);
        }
    }

    /** LEARN-18: refuses to begin a job while one of these folders has an unfinished run that may be the same command's. */
    static void requireNoneUnfinished(List<Path> folders, Hash job, Hash command) {
        requireNoneUnfinished(
                folders,
                job,
                command,
                path -> "continue it with train --resume " + Program.word(path.toString())
                        + ", or add that flag to its command");
    }

    /** @param remedy how to continue the run in a folder */
    static void requireNoneUnfinished(List<Path> folders, Hash job, Hash command, Function<Path, String> remedy) {
        List<RunFolder> runs =
                folders.stream().flatMap(folder -> find(folder).stream()).toList();
        if (runs.stream().anyMatch(run -> run.holds(job))) {
            return;
        }
        for (RunFolder run : runs) {
            if (run.command.map(command.brief()::equals).orElse(true) && !run.isFinished()) {
                throw new UserError(
                        "RUN_UNFINISHED",
                        "the training in " + run.path
                                + " is unfinished, and an earlier release may have begun it for this command",
                        remedy.apply(run.path) + "; or delete its folder");
            }
        }
    }

    boolean holds(Hash fingerprint) {
        return job.equals(fingerprint.brief());
    }

    /** Called before the first round that uses bought features. */
    void markBoughtFeatures() throws IOException {
        Files.write(path.resolve(BOUGHT_FEATURES), new byte[0]);
    }

    boolean hasBoughtFeatures() {
        return Files.exists(path.resolve(BOUGHT_FEATURES));
    }

    /** A run that stored no command has no such mark either. Only the saved features beside it tell of a purchase. */
    boolean mayHaveBoughtFeatures() {
        return command.isEmpty()
                && entries(path.toAbsolutePath().resolveSibling("")).stream()
                        .anyMatch(file -> String.valueOf(file.getFileName()).startsWith(FeatureFile.PREFIX));
    }

    /** Whether it has delivered its model. */
    boolean isFinished() {
        return entries(path).stream()
                .anyMatch(file -> String.valueOf(file.getFileName()).startsWith("export-"));
    }

    /** Whether a project's model was delivered from this folder, or from a run's folder in it. */
    static boolean hasExport(Path folder, ProcessId project) {
        return Stream.concat(Stream.of(folder), entries(folder).stream())
                .anyMatch(run ->
                        Files.exists(run.resolve("export-" + project.hash().brief())));
    }

    /** Each release began its local runs with the next rules version. */
    ReaderRevision reader() {
        return switch (rulesVersion) {
            case 2 -> ReaderRevision.FIRST;
            case 3 -> ReaderRevision.SECOND;
            case 4 -> ReaderRevision.THIRD;
            case 5 -> ReaderRevision.FOURTH;
            case 6 -> ReaderRevision.FIFTH;
            default -> ReaderRevision.SIXTH;
        };
    }

    /**
     * Deletes what a finished run no longer needs: the participants' working files, and its copy of these models' frozen weights. With
     * the rest, the same command delivers the model again.
     */
    void trim(List<SavedModel> models, TrainingListener listener) {
        Set<String> frozen =
                ModelDelivery.frozenBlobs(models).stream().map(BlobId::toString).collect(Collectors.toSet());
        try {
            for (Path blob : blobs().filter(file -> frozen.contains(String.valueOf(file.getFileName())))
                    .toList()) {
                Files.deleteIfExists(blob);
            }
            if (Files.exists(work())) {
                Folders.delete(work());
            }
        } catch (IOException e) {
            listener.note("%s could not be cleaned up (%s); you may delete it", path, IoFailure.reason(e));
        }
    }

    /** The participants' working folder. */
    Path work() {
        return path.resolve("work");
    }

    /** The files of its network's blobs, each named by its id. */
    Stream<Path> blobs() {
        return entries(path.resolve("blobs")).stream().flatMap(folder -> entries(folder).stream());
    }

    /** Empty unless {@code folder} is a readable folder. */
    static List<Path> entries(Path folder) {
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.sorted(PathNames::compare).toList();
        } catch (IOException unreadable) {
            return List.of();
        }
    }
}
