package computer.autonet.ml.folder;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.base.Hash;
import computer.autonet.ml.data.DataDigest;
import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.ScratchFolder;
import computer.autonet.port.file.FileAccess;
import computer.autonet.port.file.Folders;
import computer.autonet.support.UserError;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The model in a folder that is about to get a new one. It is kept unless the new one repeats its training (DATA-12). */
record EarlierModel(Path folder, ModelConfig config) {
    /** The inputs of a record that a model learns from. */
    private static final Set<String> SOURCES = Set.of("data", "environment", "from");

    /** Whether its files are unedited, and the new model is the same or has the same data and label. */
    boolean isSupersededBy(ModelConfig next, Provenance provenance) throws IOException {
        Optional<ModelStatement> record = statement();
        if (record.isEmpty()) {
            return false;
        }
        for (String name : files()) {
            if (!name.equals(ModelStatement.FILE) && !isAsRecorded(name, record.get())) {
                return false;
            }
        }
        List<JsonNode> sources = sources(record.get().provenance());
        return sources.isEmpty()
                ? config.toJson().equals(next.toJson())
                : sources.equals(sources(provenance)) && label(config).equals(label(next));
    }

    private static String label(ModelConfig model) {
        return model.preprocessing().target().column();
    }

    private static List<JsonNode> sources(Provenance provenance) {
        return provenance.training().stream()
                .flatMap(training -> training.at("/data/inputs").valueStream())
                .filter(input -> SOURCES.contains(input.path("name").asText()))
                .toList();
    }

    private Optional<ModelStatement> statement() {
        try {
            return ModelFolder.extra(folder, ModelStatement.FILE).map(ModelStatement::parse);
        } catch (UserError edited) {
            return Optional.empty();
        }
    }

    private boolean isAsRecorded(String name, ModelStatement record) throws IOException {
        try (InputStream in = Files.newInputStream(locate(name))) {
            if (record.lists(name, DataDigest.of(in))) {
                return true;
            }
        }
        return LineEnds.isText(name)
                && ModelFolder.extra(folder, name)
                        .filter(text -> record.lists(name, Hash.digest(LineEnds.restore(text))))
                        .isPresent();
    }

    /** The files that a new model would replace or delete. */
    private List<String> files() {
        return Stream.of(
                        ModelFolder.ENTRIES.stream(),
                        ModelFolder.report(folder).map(file -> ModelFolder.REPORT).stream(),
                        config.manifest().frozen().keySet().stream().map(name -> ModelFolder.BASE + "/" + name))
                .flatMap(names -> names)
                .filter(name -> Files.isRegularFile(locate(name)))
                .toList();
    }

    private Path locate(String name) {
        return new FolderUpdate(folder).locate(name);
    }

    /** In a container, only a mounted folder itself outlives the command. */
    boolean canBeKept() throws IOException {
        Path real = folder.toRealPath();
        Path parent = real.resolveSibling("");
        return Files.isWritable(parent) && Files.getFileStore(parent).equals(Files.getFileStore(real));
    }

    DataException refusal() {
        return ModelFolder.notWritten(folder + " holds another or an edited model, which cannot be kept beside it");
    }

    /** Copies it to a new folder beside its own, and returns that. Inside, it would be shared with the new model. */
    Path keep() throws IOException {
        if (!canBeKept()) {
            throw refusal();
        }
        Path real = folder.toRealPath();
        Path kept = IntStream.iterate(1, number -> number + 1)
                .mapToObj(number -> real.resolveSibling(real.getFileName() + "-replaced-" + number))
                .filter(name -> Files.notExists(name, LinkOption.NOFOLLOW_LINKS))
                .findFirst()
                .orElseThrow();
        try (var scratch = ScratchFolder.in(real.resolveSibling(""))) {
            Path draft = scratch.newPath();
            for (String name : files()) {
                Path copy = draft.resolve(name);
                Files.createDirectories(copy.resolveSibling(""));
                Files.copy(locate(name), copy, StandardCopyOption.COPY_ATTRIBUTES);
            }
            FileAccess.copy(real, draft);
            Folders.publish(draft, kept);
        }
        return kept;
    }
}
