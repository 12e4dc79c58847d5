package computer.autonet.ml.folder;

import computer.autonet.base.Hash;
import computer.autonet.ml.data.DataDigest;
import computer.autonet.ml.data.DataException;
import computer.autonet.ml.hub.ModelHub;
import computer.autonet.ml.model.llama.grpo.GrpoFamily;
import computer.autonet.ml.weights.Safetensors;
import computer.autonet.port.file.FileFormat;
import computer.autonet.port.file.FileTooLargeException;
import computer.autonet.port.training.SavedModel;
import computer.autonet.support.ProgressMeter;
import computer.autonet.support.UserError;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * An untrusted model folder or zip archive whose files have the digests in its record (PROV-02).
 *
 * @param otherFiles entries that are no part of a model, and that nothing checks
 */
public record RecordedFolder(Path path, ModelStatement statement, SavedModel model, List<String> otherFiles) {
    private static final int MAX_TEXT_BYTES = 64 << 20;
    private static final int MAX_QUOTED_CHARS = 160;
    private static final String DIFFERS = " differs from the file that the training gives";

    /** Release 0.5 ended this advice at the flag, which is all that its wording differs in from release 0.6. */
    private static final Pattern THRESHOLD_ADVICE =
            Pattern.compile("(choose your own threshold with predict --threshold) [^\n<]*+");

    /** Whether a path looks like a saved model, even a damaged one. */
    public static boolean isModel(Path path) {
        return FileFormat.of(path).equals(Optional.of(FileFormat.ZIP))
                || Stream.of(ModelStatement.FILE, ModelHub.WEIGHTS, ModelFolder.ONNX)
                        .map(path::resolve)
                        .anyMatch(Files::exists);
    }

    /** Throws {@link ModelMismatch} at the first file that differs from the record. */
    public static RecordedFolder open(Path path) {
        return ModelSource.with(path, files -> {
            try {
                return open(path, files);
            } catch (IOException e) {
                throw DataException.unreadable(path.toString(), e);
            }
        });
    }

    private static RecordedFolder open(Path path, ModelSource files) throws IOException {
        ModelStatement statement = statement(path, files);
        List<String> names = files.names();
        if (names.stream().anyMatch(name -> name.startsWith(FolderUpdate.PENDING)) || files.isAmbiguous()) {
            throw new ModelMismatch("it has two versions of some files, in " + FolderUpdate.PENDING
                    + " or as repeated zip entries, so other programs may read another model");
        }
        try (var meter = ProgressMeter.start("checking", statement.subjects().size(), "files")) {
            for (var subject : statement.subjects().entrySet()) {
                requireDigest(files, subject.getKey(), subject.getValue(), statement);
                meter.advance(1);
            }
        }
        SavedModel model = read(path);
        model.manifest().frozen().forEach((name, blob) -> {
            if (!statement.lists(ModelFolder.BASE + "/" + name, blob.id().hash())) {
                throw new ModelMismatch(
                        ModelFolder.BASE + "/" + name + " is not the file that " + ModelHub.CONFIG + " names");
            }
        });
        List<String> others = names.stream()
                .filter(name -> !name.equals(ModelStatement.FILE)
                        && !statement.subjects().containsKey(name))
                .toList();
        others.stream()
                .filter(name -> ModelFolder.ENTRIES.stream().anyMatch(name::equalsIgnoreCase)
                        || (name.equals(ModelFolder.REPORT)
                                && files.has(name)
                                && text(files, name).startsWith(ModelFolder.REPORT_MARK)))
                .findFirst()
                .ifPresent(name -> {
                    throw new ModelMismatch(name + " is not in the record"
                            + (ModelFolder.LATER_FILES.contains(name)
                                    ? "; delete it if another model left it there"
                                    : ""));
                });
        return new RecordedFolder(path, statement, model, others);
    }

    private static ModelStatement statement(Path path, ModelSource files) throws IOException {
        if (!files.has(ModelStatement.FILE)) {
            var unused = ModelFolder.read(path);
            throw new UserError(
                    "RECORD_MISSING",
                    path + " has no " + ModelStatement.FILE
                            + ", so nothing says how it was trained: an earlier release saved it, or the file was removed",
                    "its owner can repeat the train command with this release, which writes the record");
        }
        try {
            return ModelStatement.parse(files.read(ModelStatement.FILE, ModelStatement.MAX_BYTES));
        } catch (FileTooLargeException e) {
            throw ModelStatement.malformed("is larger than " + (ModelStatement.MAX_BYTES >> 20) + " MiB");
        }
    }

    private static SavedModel read(Path path) {
        try {
            return ModelFolder.read(path);
        } catch (DataException e) {
            throw new ModelMismatch(e.problem());
        }
    }

    /** PROV-05: only the names of a model's own files are opened. */
    private static void requireDigest(ModelSource files, String name, Hash recorded, ModelStatement statement)
            throws IOException {
        if (!ModelFolder.ENTRIES.contains(name)
                && !name.equals(ModelFolder.REPORT)
                && !name.matches(ModelFolder.BASE + "/\\w[\\w.-]{0,63}")) {
            throw new ModelMismatch("the record names " + Safetensors.quote(name) + ", which is not a file of a model");
        }
        if (!files.has(name)) {
            throw new ModelMismatch(name + " is missing");
        }
        try (InputStream in = files.open(name)) {
            if (!DataDigest.of(in).equals(recorded) && !isEquivalent(files, name, recorded, statement)) {
                throw new ModelMismatch(name + " differs from its digest in the record"
                        + AccidentalChange.explain(head(files, name), recorded)
                                .map(cause -> ": " + cause)
                                .orElse(""));
            }
        }
    }

    /** Whether only line ends, or the card's metadata, were changed. */
    private static boolean isEquivalent(ModelSource files, String name, Hash recorded, ModelStatement statement) {
        if (!LineEnds.isText(name)) {
            return false;
        }
        byte[] content = head(files, name);
        return content.length < MAX_TEXT_BYTES
                && (Hash.digest(LineEnds.restore(content)).equals(recorded)
                        || (name.equals(ModelFolder.CARD)
                                && Hash.digest(CardMetadata.body(text(files, name)))
                                        .equals(statement.cardBody().orElse(recorded))));
    }

    /** Whether the card's metadata was changed after the record was written. */
    public boolean hasEditedMetadata() {
        return statement.subjects().containsKey(ModelFolder.CARD)
                && !statement.lists(ModelFolder.CARD, Hash.digest(text(ModelFolder.CARD)));
    }

    /** The files that were copied from a base model: its weights and its tokenizer. */
    public List<String> baseFiles() {
        return statement.subjects().keySet().stream()
                .filter(name -> name.startsWith(ModelFolder.BASE + "/")
                        || model.preprocessing().containsKey(name))
                .toList();
    }

    private static String text(ModelSource files, String name) {
        return new String(LineEnds.restore(head(files, name)), StandardCharsets.UTF_8);
    }

    private static byte[] head(ModelSource files, String name) {
        try (InputStream in = files.open(name)) {
            return in.readNBytes(MAX_TEXT_BYTES);
        } catch (IOException e) {
            throw DataException.unreadable(files.describe(name), e);
        }
    }

    private String text(String name) {
        return statement.subjects().containsKey(name) ? ModelSource.with(path, files -> text(files, name)) : "";
    }

    /** The base model's commit that the adapter names, unless this machine has the same weights from that commit. */
    public Optional<String> unconfirmedRevision() {
        return revision()
                .filter(named -> !PeftAdapter.baseRevision(model, new ModelHub(System.getenv(), note -> {}))
                        .equals(Optional.of(named)));
    }

    private Optional<String> revision() {
        return PeftAdapter.revisionIn(text(PeftAdapter.CONFIG));
    }

    /** The card's lines about the data, up to the one about the split. */
    public List<String> describedData() {
        return ModelCard.dataLines(CardMetadata.body(text(ModelFolder.CARD)));
    }

    /** PROV-04: throws {@link ModelMismatch} unless saving this model and card gives these files. */
    public void requireFilesOf(SavedModel trained, ModelCard card) {
        SavedModel saved = GrpoFamily.withoutEnvironment(trained);
        ModelMismatch.requireEqual(
                saved.id(), model.id(), ModelHub.WEIGHTS + " has other weights than the training gives");
        Map<String, byte[]> files =
                ModelFolder.contents(trained, card, statement.provenance().origin(), statement.version(), revision());
        // Saving leaves a user's own report.html in place, and the record then has none.
        if (statement.subjects().containsKey(ModelFolder.REPORT)) {
            files.put(ModelFolder.REPORT, ModelFolder.marked(card.html().orElseThrow()));
        }
        files.forEach((name, content) -> {
            if (isProse(name)) {
                requireWording(name, new String(content, StandardCharsets.UTF_8));
            } else if (!statement.lists(name, Hash.digest(content))) {
                throw new ModelMismatch(name + difference(name, content));
            }
        });
        Set<String> written = ModelFolder.digests(saved, files).keySet();
        for (String name : statement.subjects().keySet()) {
            if (!written.contains(name)) {
                throw new ModelMismatch(name + " is not a file that the training gives");
            }
        }
    }

    private boolean isProse(String name) {
        return statement.version() != RecordVersion.V1
                && statement.subjects().containsKey(name)
                && (name.equals(ModelFolder.CARD) || name.equals(ModelFolder.REPORT));
    }

    /** Throws {@link ModelMismatch} unless the card or report is the expected one, apart from metadata that its owner edited. */
    private void requireWording(String name, String expected) {
        UnaryOperator<String> bound =
                name.equals(ModelFolder.CARD) && hasEditedMetadata() ? CardMetadata::body : UnaryOperator.identity();
        String found = bound.apply(text(name));
        String right = bound.apply(expected);
        if (!found.equals(right)
                && !(statement.version() == RecordVersion.V2
                        && found.equals(THRESHOLD_ADVICE.matcher(right).replaceAll("$1")))) {
            throw new ModelMismatch(name + DIFFERS + firstDifference(right, found));
        }
    }

    /** Quotes only the recomputed text: a stranger's file may be a link to a private one. */
    private String difference(String name, byte[] content) {
        if (!statement.subjects().containsKey(name)) {
            return " is missing";
        }
        return name.matches(".*[.](md|json|html)")
                ? DIFFERS + firstDifference(new String(content, StandardCharsets.UTF_8), text(name))
                : DIFFERS;
    }

    private static String firstDifference(String right, String found) {
        String[] expected = right.split("\n", -1);
        int index = Arrays.mismatch(expected, found.split("\n", expected.length));
        if (index < 0 || index >= expected.length - 1) {
            return ", at its end";
        }
        return ", whose line " + (index + 1) + " is " + quoted(expected[index].strip());
    }

    private static String quoted(String line) {
        return "'" + (line.length() > MAX_QUOTED_CHARS ? line.substring(0, MAX_QUOTED_CHARS) + "..." : line) + "'";
    }
}
