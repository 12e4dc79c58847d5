package computer.autonet.service.train.record;

import computer.autonet.ml.folder.ModelStatement;
import computer.autonet.service.train.BaseModelName;
import computer.autonet.service.train.InputRole;
import computer.autonet.service.train.OptionRules;
import computer.autonet.service.train.TrainOption;
import computer.autonet.service.train.TrainSettings;
import computer.autonet.support.UserError;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Matches the files that the user of {@code verify} has named with the inputs of a record.
 *
 * @param encoding of those files, in place of the record's
 */
record SuppliedInputs(TrainingRecord record, Map<InputRole, Path> files, Optional<String> encoding) {
    private Optional<Path> path(InputRole role) {
        return Optional.ofNullable(files.get(role == InputRole.ENVIRONMENT ? InputRole.DATA : role));
    }

    /** Whether the training read such a file, and the user has not named it. */
    boolean lacks(InputRole role) {
        return record.data().localInputs().contains(role) && path(role).isEmpty();
    }

    /** The settings with which {@code train} reads the same inputs. Without {@code --base}, the copy in {@code folder} stands in for a local base. */
    TrainSettings settings(Path folder) {
        List<InputRole> recorded = record.data().localInputs();
        for (InputRole role : InputRole.values()) {
            if (role != InputRole.DATA && files.containsKey(role) && !recorded.contains(role)) {
                throw new UserError(
                        "FLAG_INVALID", "the training did not use " + role.description(), "leave out " + role.flag());
            }
            // Otherwise a forger could hide false metrics behind a test set that does not exist.
            if (lacks(role) && role != InputRole.BASE) {
                throw new UserError(
                        "FLAG_MISSING", "the training also used " + role.description(), "name it with " + role.flag());
            }
        }
        TrainSettings settings = RecordedOptions.read(record.data().options())
                .with(TrainOption.SEED, record.recipe().seed())
                .with(TrainOption.SOLVERS, record.recipe().solvers());
        settings = encoding.isPresent() ? settings.with(TrainOption.ENCODING, encoding.get()) : settings;
        for (InputRole role : recorded) {
            settings = lacks(role) ? settings : role.addTo(settings, path(role).orElseThrow());
        }
        if (lacks(InputRole.BASE)) {
            settings = settings.without(
                            TrainOption.MODEL, TrainOption.LORA, TrainOption.LORA_TARGETS, TrainOption.TRAIN)
                    .with(TrainOption.FROM, folder);
        }
        if (!files.containsKey(InputRole.BASE) && BaseModelName.isLocal(settings)) {
            throw new UserError(
                    "MODEL_AMBIGUOUS",
                    "the record names the model " + settings.get(TrainOption.MODEL)
                            + ", which is also a path here, and a record may not choose a path",
                    "run verify in another directory");
        }
        try {
            // An estimate has the same limits, and needs no output folder.
            new OptionRules(settings.with(TrainOption.ESTIMATE, true)).check();
        } catch (UserError e) {
            throw ModelStatement.malformed("has options that train refuses: " + e.problem());
        }
        return settings;
    }
}
