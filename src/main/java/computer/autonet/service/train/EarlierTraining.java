package computer.autonet.service.train;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.ml.data.dataset.DataImporter;
import computer.autonet.ml.data.dataset.ImportedData;
import computer.autonet.ml.data.dataset.ScoreCaveat;
import computer.autonet.ml.data.folder.ModelStatement;
import computer.autonet.port.file.BoundedInput;
import computer.autonet.support.JsonMappers;
import computer.autonet.support.UserError;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * Tells from the record of a {@code --from} model whether it has learned the new validation examples (DATA-35).
 *
 * @param training that part of the record; missing if it is unreadable. It is untrusted, and only decides a message
 */
record EarlierTraining(JsonNode training) {
    private static final int MAX_BYTES = 2 << 20;

    static EarlierTraining of(Path folder) {
        try {
            byte[] record = BoundedInput.read(folder.resolve(ModelStatement.FILE), MAX_BYTES, "a training record");
            return new EarlierTraining(JsonMappers.JSON.readTree(record).at("/predicate/training"));
        } catch (IOException | UserError unreadable) {
            return new EarlierTraining(JsonMappers.JSON.missingNode());
        }
    }

    /** Warns of an overlap that the record shows, and notes one that it cannot rule out. */
    Optional<ScoreCaveat> check(DataImporter importer, Path path, ImportedData data) {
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
            var caveat = new ScoreCaveat(
                    "VALIDATION_SEEN",
                    "the earlier model was trained on the data that the validation examples come from, so their score is too good; "
                            + (refitted || separate.isPresent()
                                    ? ""
                                    : "repeat its split options and --seed "
                                            + training.at("/recipe/seed").asLong() + ", or ")
                            + "give new examples with --validation");
            importer.note(caveat.warning());
            return Optional.of(caveat);
        }
        if (separate.isEmpty()) {
            importer.note(
                    "note: if the earlier model was trained on some of these examples, the validation score is too good; in that case give new ones with --validation");
        }
        return Optional.empty();
    }

    /** Whether the model was trained on the data with this digest. */
    boolean hasLearned(Map<String, String> digest) {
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
        return training.at("/data/inputs")
                .valueStream()
                .filter(input -> input.path("name").asText().equals(role.label()))
                .anyMatch(input -> digest.entrySet().stream()
                        .anyMatch(hash -> input.path("digest")
                                .path(hash.getKey())
                                .asText()
                                .equals(hash.getValue())));
    }
}
