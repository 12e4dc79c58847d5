package computer.autonet.service.train.run;

import computer.autonet.base.ProcessId;
import computer.autonet.port.file.BoundedInput;
import computer.autonet.port.file.IoFailure;
import computer.autonet.port.file.WholeFile;
import computer.autonet.port.file.WorkingFolder;
import computer.autonet.service.train.TrainingListener;
import computer.autonet.service.train.record.RecordJson;
import computer.autonet.service.train.record.RecordedData;
import computer.autonet.support.JsonMappers;
import computer.autonet.support.UserError;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Keeps what a project has read on the owner's machine, so that {@code train --resume} can write a complete record. A finished
 * project can be resumed at any time, so only the owner deletes the file. It does not grow; docs/models/verify.md has its size.
 */
record LaunchNote(Path file) {
    private static final int MAX_BYTES = 4 << 20;

    static LaunchNote of(TrainWorkflow.Locations locations, ProcessId project) {
        return in(locations.dataDir().orElse(TrainWorkflow.Locations.DEFAULT_FOLDER), project);
    }

    static LaunchNote in(Path folder, ProcessId project) {
        return new LaunchNote(folder.resolve("inputs-" + project.hash().toHex() + ".json"));
    }

    /** The project is already paid for, so a failure is only reported. */
    void save(RecordedData data, TrainingListener listener) {
        try {
            WorkingFolder.create(file.resolveSibling(""));
            WholeFile.replace(file, StandardCharsets.UTF_8.encode(JsonMappers.pretty(RecordJson.write(data))));
        } catch (IOException e) {
            reportUnwritten(IoFailure.reason(e), listener);
        } catch (UserError e) {
            reportUnwritten("its folder cannot be created", listener);
        }
    }

    private void reportUnwritten(String reason, TrainingListener listener) {
        listener.note(
                "%s cannot be written (%s), so a model from --resume cannot be verified against its data",
                file, reason);
    }

    Optional<RecordedData> load() {
        try {
            return Optional.of(RecordJson.read(
                    JsonMappers.JSON.readTree(BoundedInput.read(file, MAX_BYTES, "a project's inputs")),
                    RecordedData.class,
                    "data"));
        } catch (IOException | UserError absentOrDamaged) {
            return Optional.empty();
        }
    }
}
