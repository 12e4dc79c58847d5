package computer.autonet.service.train.record;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.protocol.project.ProjectTerms;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.IntStream;

/**
 * All that is needed to repeat a training, except its input files (PROV-01).
 *
 * @param resultRound the round whose model was saved
 * @param figures see {@link RecordedFigures}; empty in the first version
 */
public record TrainingRecord(
        RecordedData data,
        RecordedStart start,
        RecordedRecipe recipe,
        List<RecordedRound> rounds,
        List<Integer> withdrawnRounds,
        int resultRound,
        Delivery delivery,
        ProjectClaims card,
        @JsonSetter(nulls = Nulls.AS_EMPTY) SortedMap<String, Double> figures) {
    /** Which command saved the model. That decides the data on which its card was measured. */
    public enum Delivery {
        TRAINED,
        RESUMED,
        RESUMED_WITHOUT_VALIDATION
    }

    /** Reads an untrusted record, within the limits of a project (PROV-05). */
    static TrainingRecord parse(JsonNode json) {
        TrainingRecord record = RecordJson.read(json, TrainingRecord.class, "training");
        record.validate();
        return record;
    }

    private void validate() {
        data.validate();
        card.validate();
        RecordJson.require(
                rounds.size() <= recipe.rounds() && recipe.rounds() <= ProjectTerms.MAX_ROUNDS, "number of rounds");
        RecordJson.require(rounds.stream().anyMatch(round -> round.round() == resultRound), "result round");
        Set<Integer> withdrawn = new HashSet<>(withdrawnRounds);
        RecordJson.require(
                IntStream.iterate(1, number -> number + 1)
                        .boxed()
                        .filter(number -> !withdrawn.contains(number))
                        .limit(rounds.size())
                        .toList()
                        .equals(rounds.stream().map(RecordedRound::round).toList()),
                "round number");
        rounds.forEach(round -> round.validate(recipe, data.shards().size()));
    }

    /** The trainings that the rounds' models consist of. */
    int updateCount() {
        return rounds.stream().mapToInt(round -> round.averaged().size()).sum();
    }
}
