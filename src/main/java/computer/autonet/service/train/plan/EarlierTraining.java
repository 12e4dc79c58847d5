package computer.autonet.service.train.plan;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.ml.data.ReaderFeature;
import computer.autonet.ml.data.dataset.DataImporter;
import computer.autonet.ml.data.dataset.ImportedData;
import computer.autonet.ml.data.dataset.advice.ScoreCaveat;
import computer.autonet.ml.data.dataset.split.SplitChoice;
import computer.autonet.ml.folder.ModelStatement;
import computer.autonet.port.file.BoundedInput;
import computer.autonet.service.train.InputRole;
import computer.autonet.service.train.TrainOption;
import computer.autonet.service.train.TrainSettings;
import computer.autonet.service.train.record.RecordedOptions;
import computer.autonet.support.JsonMappers;
import computer.autonet.support.UserError;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Tells from the record of a {@code --from} model whether it has learned the new validation examples (DATA-35).
 *
 * @param training that part of the record; missing if it is unreadable. It is untrusted, and at worst chooses the split
 */
public record EarlierTraining(JsonNode training) {
    private static final int MAX_BYTES = 2 << 20;

    public static EarlierTraining of(Path folder) {
        try {
            byte[] record = BoundedInput.read(folder.resolve(ModelStatement.FILE), MAX_BYTES, "a training record");
            return new EarlierTraining(JsonMappers.JSON.readTree(record).at("/predicate/training"));
        } catch (IOException | UserError unreadable) {
            return new EarlierTraining(JsonMappers.JSON.missingNode());
        }
    }

    /** If the model has learned this file, the settings with its split and seed wherever they name no other. */
    TrainSettings keepSplit(TrainSettings given, DataImporter importer, Path path) {
        if (given.has(TrainOption.VALIDATION) || !hasRead(InputRole.DATA, importer.digest(path))) {
            return given;
        }
        TrainSettings kept = given;
        if (!given.has(TrainOption.SEED) && training.has("recipe")) {
            kept = kept.with(TrainOption.SEED, seed());
        }
        if (Stream.of(TrainOption.SPLIT, TrainOption.SPLIT_BY, TrainOption.SPLIT_TIME)
                .anyMatch(given::has)) {
            return kept;
        }
        for (TrainOption<String> column : List.of(TrainOption.SPLIT_BY, TrainOption.SPLIT_TIME)) {
            kept = option(column).isPresent() ? kept.with(column, option(column).get()) : kept;
        }
        return option(TrainOption.SPLIT)
                        .filter(SplitChoice.RANDOM.name()::equalsIgnoreCase)
                        .isPresent()
                ? kept.with(TrainOption.SPLIT, SplitChoice.RANDOM)
                : kept;
    }

    /** Refuses test data that the model has learned. */
    void requireUnseenTest(DataImporter importer, Path test) {
        if (hasLearned(importer.digest(test))) {
            throw new UserError(
                    "FLAG_INVALID",
                    "the earlier model was trained on the test data, so its score would be too good",
                    "give new examples with --test, or leave it out");
        }
    }

    /** Refuses validation examples that the model has learned. */
    void requireUnseen(DataImporter importer, Path path, ImportedData data, JobPlanner planner) {
        if (check(importer, path, data, planner, line -> {}).isEmpty()) {
            return;
        }
        boolean seedDecides = planner.seed() != seed() && hasSplitOf(planner);
        throw new UserError(
                "VALIDATION_SEEN",
                "the earlier model was trained on these validation examples, so their score would be too good",
                seedDecides
                        ? "leave out --seed, which keeps that model's split"
                        : "give new examples with --validation");
    }

    /** Warns of an overlap that the record shows, and notes one that it cannot rule out. */
    Optional<ScoreCaveat> check(DataImporter importer, Path path, ImportedData data, JobPlanner planner) {
        return check(importer, path, data, planner, importer::note);
    }

    private Optional<ScoreCaveat> check(
            DataImporter importer, Path path, ImportedData data, JobPlanner planner, Consumer<String> warnings) {
        boolean refitted = isRefitted();
        if (!refitted
                && training.at("/data/validation")
                        .asText()
                        .equals(data.validation().id().toString())) {
            return Optional.empty();
        }
        Optional<Path> separate = importer.splitting().validation();
        Map<String, String> digest = importer.digest(separate.orElse(path));
        if (hasLearned(digest)) {
            if (importer.options().revision().has(ReaderFeature.UNSEEN_SCORES) && differsOnlyInWeights(planner)) {
                return Optional.empty();
            }
            var caveat = new ScoreCaveat(
                    "VALIDATION_SEEN",
                    "the earlier model was trained on the data that the validation examples come from, so their score is too good; "
                            + (refitted || separate.isPresent()
                                    ? ""
                                    : "repeat its split options and --seed " + seed() + ", or ")
                            + "give new examples with --validation");
            warnings.accept(caveat.warning());
            return Optional.of(caveat);
        }
        if (separate.isEmpty()) {
            importer.note(
                    "note: if the earlier model was trained on some of these examples, the validation score is too good; in that case give new ones with --validation");
        }
        return Optional.empty();
    }

    /** Weights change a validation set's hash, but not its rows. */
    private boolean differsOnlyInWeights(JobPlanner planner) {
        return planner.seed() == seed()
                && hasSplitOf(planner)
                && planner.hasLocalSplit() != hasNetworkSplit()
                && !option(TrainOption.WEIGHT).equals(planner.settings().find(TrainOption.WEIGHT));
    }

    /** Whether both trainings hold out rows by the same rule, and the earlier one never learned its own. */
    private boolean hasSplitOf(JobPlanner planner) {
        TrainSettings settings = planner.settings();
        return !isRefitted()
                && !settings.has(TrainOption.VALIDATION)
                && inputs(InputRole.VALIDATION).findAny().isEmpty()
                && Stream.of(TrainOption.SPLIT_BY, TrainOption.SPLIT_TIME)
                        .allMatch(column -> option(column).equals(settings.find(column)));
    }

    private long seed() {
        return training.at("/recipe/seed").asLong();
    }

    private Optional<String> option(TrainOption<?> option) {
        return Optional.ofNullable(
                training.at("/data/options").path(RecordedOptions.key(option)).textValue());
    }

    private Stream<JsonNode> inputs(InputRole role) {
        return training.at("/data/inputs")
                .valueStream()
                .filter(input -> input.path("name").asText().equals(role.label()));
    }

    /** Whether the model was trained on the data with this digest. */
    public boolean hasLearned(Map<String, String> digest) {
        return hasRead(InputRole.DATA, digest) || (isRefitted() && hasRead(InputRole.VALIDATION, digest));
    }

    /** Whether the record shows a split without the larger sets of a local training (LEARN-17). */
    boolean hasNetworkSplit() {
        return training.has("data") && !training.at("/data/localSplit").asBoolean();
    }

    private boolean isRefitted() {
        return training.at("/data/options/refit").asBoolean();
    }

    private boolean hasRead(InputRole role, Map<String, String> digest) {
        return inputs(role)
                .anyMatch(input -> digest.entrySet().stream()
                        .anyMatch(hash -> input.path("digest")
                                .path(hash.getKey())
                                .asText()
                                .equals(hash.getValue())));
    }
}
