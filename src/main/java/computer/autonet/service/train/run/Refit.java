package computer.autonet.service.train.run;

import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.engine.work.training.Recipes;
import computer.autonet.ml.data.dataset.ImportedData;
import computer.autonet.ml.data.table.Cells;
import computer.autonet.port.training.BlobRef;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.SavedModel;
import computer.autonet.port.training.Trainer;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.learning.OuterMomentum;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.learning.UpdateFormat;
import computer.autonet.service.train.TrainingListener;
import computer.autonet.service.train.plan.BoostingSchedule;
import computer.autonet.service.train.record.RecordedRecipe;
import computer.autonet.service.train.record.RecordedRound;
import computer.autonet.support.Interruptibly;
import computer.autonet.support.Plural;
import computer.autonet.support.ProgressMeter;
import computer.autonet.support.UserError;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;

/**
 * {@code --refit}: trains a finished project's recipe again on all examples, on this machine (DATA-34). The result depends only on the
 * data and the recorded rounds, so {@code verify} repeats it; a change here needs a new version of the record.
 *
 * @param preprocessing with the label means of all examples
 * @param weighting applies the class and row weights of all examples
 * @param projectExamples the number that the project trained on
 * @param foundTime the column of a split by time that the user did not ask for, which refits without the flag
 */
public record Refit(
        ImportedData all,
        Map<String, byte[]> preprocessing,
        UnaryOperator<SavedModel> weighting,
        long projectExamples,
        Optional<String> foundTime) {
    /** A round whose validation loss is within this factor of the best is as good, and more examples profit from more rounds. */
    private static final double TOLERANCE = 1.02;

    private static final int PARALLEL_UPDATES = 4;

    /** The project's initial model with the constants of all examples. */
    public SavedModel start(SavedModel initial) {
        Map<String, BlobRef> files = new TreeMap<>();
        preprocessing.forEach((name, content) -> files.put(name, BlobRef.of(content)));
        ModelManifest manifest = initial.manifest().withFiles(initial.manifest().frozen(), files);
        return weighting.apply(new SavedModel(manifest, initial.frozen(), preprocessing, initial.parameters()));
    }

    public SavedModel train(
            SavedModel initial,
            RecordedRecipe recipe,
            List<RecordedRound> rounds,
            int resultRound,
            Trainer trainer,
            TrainingListener listener) {
        int pass = (all.shards().size() - 1) / recipe.solvers() + 1;
        int count = Math.max(pass, usefulRounds(rounds, resultRound));
        boolean trees = recipe.aggregation().appendsTrees();
        SavedModel start = trees
                ? new BoostingSchedule(start(initial), recipe.solvers(), recipe.steps()).withRoomFor(count)
                : start(initial);
        long steps = trees ? recipe.steps() : (recipe.steps() * all.trainingCount() - 1) / projectExamples + 1;
        listener.line(
                "refit      %s on all %,d examples, on this machine; the scores are those from before",
                Plural.count(count, "round"), all.trainingCount());
        listener.status("refitting the model");
        Trainer local = trainer.withBlobs(start.frozenSource());
        Parameters model = start.parameters();
        Parameters previous = model;
        try (var meter = ProgressMeter.start("refitting", count, "rounds")) {
            for (int round = 0; round < count; round++) {
                TrainingPlan plan = recipe.plan(start.manifest(), rounds.get(Math.min(round, rounds.size() - 1)))
                        .withSteps((int) Math.min(TrainingPlan.MAX_STEPS, steps));
                Parameters base = OuterMomentum.start(
                        model, previous, recipe.optimization().momentumMicros());
                previous = model;
                model = trainRound(recipe, plan, round, base, local);
                meter.advance(1);
            }
        }
        return new SavedModel(start.manifest(), start.frozen(), preprocessing, model);
    }

    /** A diverged refit must not be saved under the scores of the project's model. */
    public SavedModel requireNoWorse(SavedModel initial, SavedModel refitted, Trainer trainer) {
        SavedModel start = start(initial);
        Trainer local = trainer.withBlobs(start.frozenSource());
        if (start.manifest().schema().learnsEmbeddings() || loss(local, refitted) <= TOLERANCE * loss(local, start)) {
            return refitted;
        }
        throw new UserError(
                "REFIT_DIVERGED",
                "the refit made the model worse on its own examples, so it is not saved",
                "repeat the command "
                        + foundTime
                                .map(column -> "with --split-time " + Cells.quote(column) + " and ")
                                .orElse("")
                        + "without --refit, which saves the project's model");
    }

    /** Up to the last round that changed the model and was as good as the best. All, if validation rejected every update. */
    static int usefulRounds(List<RecordedRound> rounds, int resultRound) {
        long best = rounds.stream()
                .filter(round -> round.round() == resultRound)
                .findFirst()
                .orElseThrow()
                .lossMicros();
        for (int count = rounds.size(); count > 0; count--) {
            RecordedRound last = rounds.get(count - 1);
            if (!last.averaged().isEmpty() && last.lossMicros() <= TOLERANCE * best) {
                return count;
            }
        }
        return rounds.size();
    }

    private Parameters trainRound(
            RecordedRecipe recipe, TrainingPlan plan, int round, Parameters base, Trainer trainer) {
        UpdateFormat format = Recipes.updateFormat(plan);
        Queue<CompletionStage<Trainer.Trained>> running = new ArrayDeque<>();
        Map<Identity, byte[]> updates = new LinkedHashMap<>();
        while (updates.size() < recipe.solvers()) {
            while (running.size() < Math.min(PARALLEL_UPDATES, recipe.solvers() - updates.size())) {
                int turn = round * recipe.solvers() + updates.size() + running.size();
                long seed = new SplittableRandom(recipe.seed() + turn).nextLong();
                running.add(trainer.train(
                        plan.withSeed(seed),
                        base.toArray(),
                        all.shards().get(turn % all.shards().size())));
            }
            Parameters trained =
                    Parameters.of(Interruptibly.join(running.remove()).parameters());
            updates.put(new Identity(Hash.digest("slot " + updates.size())), format.encodeUpdate(base, trained));
        }
        return recipe.aggregation()
                .rule(Law.WHOLE)
                .aggregate(
                        base,
                        List.copyOf(updates.keySet()),
                        slot -> format.decodeUpdate(base, Objects.requireNonNull(updates.get(slot))));
    }

    private double loss(Trainer trainer, SavedModel model) {
        return Interruptibly.join(
                        trainer.measure(model.manifest(), model.parameters().toArray(), all.validation()))
                .loss();
    }
}
