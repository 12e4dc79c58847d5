package computer.autonet.cli.train;

import static computer.autonet.support.JsonMappers.JSON;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import computer.autonet.api.Autonet;
import computer.autonet.api.VerifyOptions;
import computer.autonet.api.VerifyResult;
import computer.autonet.base.Hash;
import computer.autonet.ml.folder.ModelFolder;
import computer.autonet.ml.folder.ModelStatement;
import computer.autonet.port.training.SavedModel;
import computer.autonet.testkit.LocalModels;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A copy of a model folder, in which a forger changes files together with their digests. */
record ForgedFolder(Path path) {
    static ForgedFolder copy(Path model, Path target) throws IOException {
        try (Stream<Path> files = Files.walk(model)) {
            for (Path file : files.toList()) {
                Files.copy(file, target.resolve(model.relativize(file)));
            }
        }
        return new ForgedFolder(target);
    }

    JsonNode statement() throws IOException {
        return JSON.readTree(path.resolve(ModelStatement.FILE).toFile());
    }

    void edit(Consumer<JsonNode> change) throws IOException {
        JsonNode statement = statement();
        change.accept(statement);
        JSON.writeValue(path.resolve(ModelStatement.FILE).toFile(), statement);
    }

    /** A part of the recorded training, by its JSON pointer. */
    JsonNode get(String pointer) throws IOException {
        return statement().at("/predicate/training" + pointer);
    }

    void set(String pointer, @Nullable Object value) throws IOException {
        var field = JsonPointer.compile("/predicate/training" + pointer);
        JsonNode json = JSON.valueToTree(value);
        edit(statement -> {
            if (statement.at(field.head()) instanceof ArrayNode array) {
                array.set(field.last().getMatchingIndex(), json);
            } else {
                statement.withObject(field.head()).set(field.last().getMatchingProperty(), json);
            }
        });
    }

    void unlist(String name) throws IOException {
        edit(statement -> statement
                .withArrayProperty("subject")
                .removeIf(file -> file.get("name").asText().equals(name)));
    }

    void write(String name, byte[] content) throws IOException {
        Files.write(path.resolve(name), content);
        unlist(name);
        edit(statement -> statement
                .withArrayProperty("subject")
                .addObject()
                .put("name", name)
                .putObject("digest")
                .put("sha256", Hash.digest(content).toHex()));
    }

    void replace(String name, String pattern, String replacement) throws IOException {
        String text = Files.readString(path.resolve(name));
        assertThat(text).containsPattern(pattern);
        write(name, text.replaceFirst(pattern, replacement).getBytes(StandardCharsets.UTF_8));
    }

    /** Replaces the config, the weights and the graph, so that all their inner hashes fit. */
    void save(SavedModel model) throws IOException {
        Path draft = path.resolveSibling("draft");
        ModelFolder.write(draft, model, LocalModels.CARD);
        for (String name : List.of("config.json", "model.safetensors", "model.onnx")) {
            write(name, Files.readAllBytes(draft.resolve(name)));
        }
    }

    VerifyResult checkFiles() {
        return Autonet.verify(path, VerifyOptions.defaults(), event -> {});
    }

    /** The difference that only training on {@code data} finds. */
    String exposedBy(Path data) {
        assertThat(checkFiles().problem()).isEmpty();
        return Autonet.verify(path, data).problem().orElse("nothing differs");
    }
}
