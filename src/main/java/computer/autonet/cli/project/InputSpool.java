package computer.autonet.cli.project;

import computer.autonet.port.file.PrivateFolder;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.InputBatch;
import computer.autonet.support.JsonMappers;
import computer.autonet.terminal.CliException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Holds encoded inputs in temporary files. They may exceed the heap, and a pipe cannot be read twice. */
final class InputSpool implements AutoCloseable {
    record StoredBatch(String inputs, List<String> origins, List<String> truths, List<Map<String, String>> kept) {}

    private final PrivateFolder folder;
    private int batches;
    private long count;

    InputSpool() {
        try {
            folder = PrivateFolder.temporary();
        } catch (IOException e) {
            throw CliException.io("FILE_NOT_WRITTEN", Path.of(System.getProperty("java.io.tmpdir")), e);
        }
    }

    void add(InputBatch batch) {
        Path file = file(batches++);
        String inputs = Base64.getEncoder().encodeToString(batch.inputs().toBytes());
        try {
            JsonMappers.JSON.writeValue(
                    file.toFile(), new StoredBatch(inputs, batch.origins(), batch.truths(), batch.kept()));
        } catch (IOException e) {
            throw CliException.io("FILE_NOT_WRITTEN", file, e);
        }
        count += batch.inputs().count();
    }

    /** The number of inputs in all batches. */
    long count() {
        return count;
    }

    void forEach(Consumer<InputBatch> action) {
        for (int i = 0; i < batches; i++) {
            action.accept(read(file(i)));
        }
    }

    private static InputBatch read(Path file) {
        try {
            StoredBatch stored = JsonMappers.JSON.readValue(file.toFile(), StoredBatch.class);
            return new InputBatch(
                    EncodedExamples.parse(Base64.getDecoder().decode(stored.inputs())),
                    stored.origins(),
                    stored.truths(),
                    stored.kept());
        } catch (IOException e) {
            throw CliException.io("FILE_UNREADABLE", file, e);
        }
    }

    private Path file(int batch) {
        return folder.path().resolve(batch + ".json");
    }

    @Override
    public void close() {
        try {
            folder.close();
        } catch (IOException e) {
            throw CliException.io("FILE_NOT_WRITTEN", folder.path(), e);
        }
    }
}
