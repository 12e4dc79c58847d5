package computer.autonet.service.train.record;

import com.fasterxml.jackson.annotation.JsonFormat;
import computer.autonet.base.BlobId;
import computer.autonet.engine.work.training.Recipes;
import computer.autonet.port.environment.Environment;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.protocol.project.Recipe;
import computer.autonet.protocol.task.RoundReport;
import computer.autonet.protocol.task.TaskResult;
import computer.autonet.protocol.task.TaskTerms;
import java.util.List;

/**
 * A round that was published and not withdrawn. It starts from the model of the recorded round before it.
 *
 * @param momentum whether the outer momentum moved its start; not in the first round, or after a withdrawal
 * @param levelWeights by which its solvers drew tasks, if proposers set them
 * @param updates the accepted ones, in the order of summation
 * @param metricMicros the committee's validation metric in millionths, and {@code lossMicros} its loss
 */
public record RecordedRound(
        int round,
        int learningRateMicros,
        boolean momentum,
        List<Integer> levelWeights,
        List<AcceptedUpdate> updates,
        long metricMicros,
        long lossMicros) {
    /** The seed is a string in JSON, where many readers would round it. The digest is that of the encoded update. */
    public record AcceptedUpdate(
            int shard,
            @JsonFormat(shape = JsonFormat.Shape.STRING) long seed,
            boolean averaged,
            String sha256) {}

    /** @param shards the project's blobs, which begin with its shards */
    public static RecordedRound of(TaskTerms task, TaskResult result, List<BlobId> shards) {
        RoundReport report = result.report().orElseThrow();
        TrainingPlan plan = Recipes.toTrainer(task, task.solvers().get(0));
        return new RecordedRound(
                task.round(),
                plan.learningRateMicros(),
                task.previous().isPresent(),
                plan.levelWeights(),
                result.accepted().stream()
                        .map(update -> new AcceptedUpdate(
                                shards.indexOf(task.shardOf(update.solver())),
                                Recipes.toTrainer(task, update.solver()).seed(),
                                !result.unaveraged().contains(update.solver()),
                                update.plaintext().toString()))
                        .toList(),
                report.valueMicros(),
                report.lossMicros());
    }

    public List<AcceptedUpdate> averaged() {
        return updates.stream().filter(AcceptedUpdate::averaged).toList();
    }

    void validate(RecordedRecipe recipe, int shards) {
        RecordJson.require(
                learningRateMicros >= 1 && learningRateMicros <= recipe.learningRateMicros(),
                "learning rate in round " + round);
        RecordJson.require(
                updates.size() <= recipe.solvers()
                        && updates.stream().allMatch(update -> update.shard() >= 0 && update.shard() < shards),
                "update in round " + round);
        RecordJson.require(
                levelWeights.size() <= Environment.MAX_LEVELS
                        && levelWeights.stream().allMatch(weight -> weight >= 0 && weight <= Recipe.MICROS),
                "level weight in round " + round);
    }
}
