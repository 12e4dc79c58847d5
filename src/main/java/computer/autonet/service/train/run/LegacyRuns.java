package computer.autonet.service.train.run;

import computer.autonet.base.Bytes;
import computer.autonet.base.Identity;
import computer.autonet.client.RefusedException;
import computer.autonet.ml.data.ReaderRevision;
import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.port.file.PathNames;
import computer.autonet.port.training.BlobRef;
import computer.autonet.port.training.ModelDefinition;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.ProjectName;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.task.ScalingTerms;
import computer.autonet.terminal.Session;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the preprocessing of runs that release aea9c0ea may have started, for {@link DataImporter#legacy}. */
final class LegacyRuns {
    static final String NOTE =
            "note: an earlier version started this run, so it keeps that version's reading and split of the data;"
                    + " another --seed starts a new run";

    private static final Pattern MARKER = Pattern.compile("job-\\p{XDigit}+");
    private static final byte[] PREPROCESSING_START = "{\"input\":{\"type\":".getBytes(StandardCharsets.US_ASCII);

    private LegacyRuns() {}

    /** The earlier revisions that have runs in {@code --data-dir}, or else unfinished ones in the default run folders; the latest first. */
    static List<ReaderRevision> revisions(Optional<Path> dataDir) {
        return Stream.of(ReaderRevision.FIFTH, ReaderRevision.FOURTH, ReaderRevision.THIRD, ReaderRevision.SECOND)
                .filter(revision -> hasRun(dataDir, revision))
                .toList();
    }

    /** The same for all run folders in {@code parent}. */
    static List<ReaderRevision> revisionsBelow(Path parent) {
        return entries(parent).stream()
                .flatMap(run -> revisions(Optional.of(run)).stream())
                .distinct()
                .toList();
    }

    /** Whether a run folder is from the release of a revision from the second to the fifth, whose local trainings had rules versions 3 to 6. */
    static boolean hasRun(Optional<Path> dataDir, ReaderRevision revision) {
        int rulesVersion = switch (revision) {
            case SECOND -> 3;
            case THIRD -> 4;
            case FOURTH -> 5;
            case FIFTH -> 6;
            case FIRST, SIXTH -> throw new IllegalArgumentException("no rules version marks the runs of " + revision);
        };
        Pattern marker = Pattern.compile(MARKER.pattern() + "-rules-" + rulesVersion);
        return dataDir.map(List::of).orElseGet(LegacyRuns::unfinished).stream()
                .flatMap(run -> entries(run).stream())
                .anyMatch(file ->
                        marker.matcher(String.valueOf(file.getFileName())).matches());
    }

    /** The default run folders that have delivered no model. A finished local run cost nothing, so its command trains anew. */
    private static List<Path> unfinished() {
        return entries(Path.of(".autonet")).stream()
                .filter(run -> entries(run).stream()
                        .noneMatch(file -> String.valueOf(file.getFileName()).startsWith("export-")))
                .toList();
    }

    /** Looks in {@code --data-dir}, or else in the default run folders. It reads their blobs, because a journal needs a node. */
    static List<byte[]> inFolders(Optional<Path> dataDir) {
        return dataDir.map(List::of).orElseGet(() -> entries(Path.of(".autonet"))).stream()
                .filter(run -> entries(run).stream()
                        .anyMatch(file -> MARKER.matcher(String.valueOf(file.getFileName()))
                                .matches()))
                .flatMap(run -> entries(run.resolve("blobs")).stream())
                .flatMap(folder -> entries(folder).stream())
                .flatMap(blob -> preprocessing(blob).stream())
                .distinct()
                .map(Bytes::toArray)
                .toList();
    }

    /** Looks at the projects that {@code train} has created for the owner. */
    static List<byte[]> onNetwork(Session session, Identity owner) {
        return new OwnerPayments(session, owner)
                .legacyPreprocessing().stream()
                        .flatMap(blob -> download(session, blob).stream())
                        .toList();
    }

    /** Empty unless {@code train} has made these terms. */
    static Optional<BlobRef> preprocessingOf(ProjectTerms terms) {
        return ProjectName.parse(terms.name()).key().startsWith("train ")
                        && terms.scalingOrNone().equals(ScalingTerms.NONE)
                        && ModelDefinition.of(terms.recipe()) instanceof ModelManifest manifest
                ? Optional.ofNullable(manifest.preprocessing().get(Preprocessing.FILE))
                : Optional.empty();
    }

    /** A lost blob of an old project must not block new ones. Any other failure ends the command, which could otherwise pay twice. */
    private static Optional<byte[]> download(Session session, BlobRef blob) {
        try {
            return Optional.of(session.await(session.client().getBlob(blob.id(), blob.size())));
        } catch (RefusedException e) {
            if (List.of("NO_SUCH_BLOB", "BLOB_DAMAGED").contains(e.code())) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private static Optional<Bytes> preprocessing(Path blob) {
        try (InputStream in = Files.newInputStream(blob)) {
            return Arrays.equals(in.readNBytes(PREPROCESSING_START.length), PREPROCESSING_START)
                    ? Optional.of(Bytes.of(Files.readAllBytes(blob)))
                    : Optional.empty();
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }

    /** Empty unless {@code folder} is a readable folder: no other can hold a run to resume. */
    private static List<Path> entries(Path folder) {
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.sorted(PathNames::compare).toList();
        } catch (IOException unreadable) {
            return List.of();
        }
    }
}
