package computer.autonet.service.train.record;

import computer.autonet.base.BlobId;
import computer.autonet.base.Causes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.engine.work.training.Recipes;
import computer.autonet.engine.work.training.timing.BoostingTime;
import computer.autonet.ml.data.dataset.ImportedData;
import computer.autonet.ml.folder.ModelMismatch;
import computer.autonet.port.training.BoostedFamily;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.MemoryAllowance;
import computer.autonet.port.training.Metric;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.SavedModel;
import computer.autonet.port.training.Trainer;
import computer.autonet.port.training.TrainingException;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.learning.Aggregation;
import computer.autonet.protocol.learning.Optimization;
import computer.autonet.protocol.learning.OuterMomentum;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.learning.UpdateFormat;
import computer.autonet.protocol.task.RoundReport;
import computer.autonet.service.train.OptionRules;
import computer.autonet.service.train.TrainingListener;
import computer.autonet.service.train.plan.MachineSpeed;
import computer.autonet.service.train.plan.TrainingEstimate;
import computer.autonet.service.train.plan.TrainingJob;
import computer.autonet.support.Interruptibly;
import computer.autonet.support.Plural;
import computer.autonet.support.ProgressMeter;
import java.math.BigDecimal;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;

/** Trains and validates a record's rounds with the trainer, update format and aggregation rule that a network uses (PROV-03). */
record RecordReplay(
        TrainingRecord record, SavedModel initial, ImportedData data, Trainer trainer, TrainingListener listener) {
    /** Trees train side by side, and each waiting training holds a shard. */
    private static final int PARALLEL_UPDATES = 4;

    /** A job that a slow machine finishes within this time is not worth timing. */
    private static final long SHORT_MILLIS = 5_000;

    private static final double MULTIPLY_ADDS_PER_MILLI = 1e6;

    /** The saved round's model, and the validation of every round. */
    record Outcome(SavedModel model, SortedMap<Integer, RoundReport> curve) {}

    Outcome run() {
        RecordedRecipe recipe = record.recipe();
        ModelManifest manifest = initial.manifest();
        TrainingPlan first = recipe.plan(manifest, record.rounds().get(0));
        requireFeasible(first);
        Interruptibly.join(trainer.warmUp(manifest));
        listener.line(
                "expected   %s for %s in %s",
                expectedTime(first),
                Plural.count(record.updateCount(), "update"),
                Plural.count(record.rounds().size(), "round"));
        listener.endStatus();
        SortedMap<Integer, RoundReport> curve = new TreeMap<>();
        Parameters base = initial.parameters();
        Parameters previous = base;
        Parameters result = base;
        try (var meter = ProgressMeter.start("training again", record.updateCount(), "updates")) {
            for (RecordedRound round : record.rounds()) {
                Parameters start = OuterMomentum.start(
                        base,
                        round.momentum() ? previous : base,
                        recipe.optimization().momentumMicros());
                previous = base;
                base = round.averaged().isEmpty() ? base : aggregate(round, start, meter);
                curve.put(round.round(), validate(round, base));
                result = round.round() == record.resultRound() ? base : result;
            }
        }
        return new Outcome(new SavedModel(manifest, initial.frozen(), initial.preprocessing(), result), curve);
    }

    private void requireFeasible(TrainingPlan plan) {
        Aggregation rule = record.recipe().aggregation();
        RecordJson.require(
                rule.appendsTrees() == BoostedFamily.shapeOf(plan.model()).isPresent()
                        && (!rule.appendsTrees() || plan.optimization().equals(Optimization.PLAIN)),
                "aggregation for this model");
        int levels = plan.model().schema().target() instanceof ExampleSchema.Reward reward ? reward.levels() : 0;
        RecordJson.require(
                record.rounds().stream().allMatch(round -> round.levelWeights().size() <= levels), "level weight");
        int count = initial.manifest().parameterCount();
        long update =
                Recipes.updateFormat(plan).updateSize(count) + (rule.comparesUpdates() ? Parameters.size(count) : 0);
        MemoryAllowance.require(
                "a round's updates", record.recipe().solvers() * update + MemoryAllowance.forWeights(count, 0));
    }

    private String expectedTime(TrainingPlan plan) {
        double steps = (double) record.updateCount() * plan.steps();
        double measured = (record.rounds().size() + 1.0) * data.validation().count() + data.testCount();
        RecordedRecipe recipe = record.recipe();
        double perExample = initial.manifest().costPerExample() / MULTIPLY_ADDS_PER_MILLI;
        double training = recipe.aggregation().appendsTrees()
                ? (double) record.updateCount()
                        * BoostingTime.millis(
                                plan.model(),
                                data.trainingCount() / data.shards().size(),
                                plan.steps())
                : steps * plan.batch() * perExample;
        if (training + measured * perExample < SHORT_MILLIS) {
            return "a few seconds";
        }
        listener.status("timing this machine");
        MachineSpeed speed = MachineSpeed.measure(
                new TrainingJob(
                        initial,
                        data,
                        plan,
                        recipe.rounds(),
                        recipe.solvers(),
                        OptionRules.MIN_COORDINATORS,
                        0,
                        false,
                        recipe.aggregation(),
                        TrainingJob.Mode.PLAIN,
                        false,
                        Optional.empty()),
                trainer);
        double embedded = Math.min((double) data.trainingCount(), steps * plan.batch())
                + data.validation().count()
                + data.testCount();
        double nanos = steps * speed.step().toNanos()
                + measured * speed.example().toNanos()
                + embedded * speed.embedding().toNanos();
        return "about " + TrainingEstimate.duration(Math.max(1_000, (long) (nanos / 1e6)));
    }

    private Parameters aggregate(RecordedRound round, Parameters start, ProgressMeter meter) {
        TrainingPlan plan = record.recipe().plan(initial.manifest(), round);
        UpdateFormat format = Recipes.updateFormat(plan);
        List<RecordedRound.AcceptedUpdate> updates = round.averaged();
        Iterator<RecordedRound.AcceptedUpdate> waiting = updates.iterator();
        Queue<CompletionStage<Trainer.Trained>> running = new ArrayDeque<>();
        Map<Identity, byte[]> encoded = new LinkedHashMap<>();
        for (RecordedRound.AcceptedUpdate update : updates) {
            while (waiting.hasNext() && running.size() < PARALLEL_UPDATES) {
                RecordedRound.AcceptedUpdate next = waiting.next();
                running.add(trainer.train(
                        plan.withSeed(next.seed()),
                        start.toArray(),
                        data.shards().get(next.shard())));
            }
            String name = "update " + (round.updates().indexOf(update) + 1) + " of round " + round.round();
            byte[] bytes = format.encodeUpdate(start, await(running.remove(), name));
            ModelMismatch.requireEqual(
                    BlobId.of(bytes).toString(),
                    update.sha256(),
                    name + " is not what training on its shard gives"
                            + (record.card().boughtFeatures() == null
                                    ? ""
                                    : "; a provider may have sold false features"));
            // The rules use a solver's identity only as a key.
            encoded.put(new Identity(Hash.digest("slot " + encoded.size())), bytes);
            meter.advance(1);
        }
        return record.recipe()
                .aggregation()
                .rule(Law.WHOLE)
                .aggregate(
                        start,
                        List.copyOf(encoded.keySet()),
                        slot -> format.decodeUpdate(start, Objects.requireNonNull(encoded.get(slot))));
    }

    private static Parameters await(CompletionStage<Trainer.Trained> training, String name) {
        try {
            return Parameters.of(Interruptibly.join(training).parameters());
        } catch (CompletionException e) {
            if (Causes.of(e) instanceof TrainingException failure
                    && failure.reason() == TrainingException.Reason.DIVERGED) {
                throw new ModelMismatch(name + " cannot be repeated: " + failure.problem());
            }
            throw e;
        }
    }

    private RoundReport validate(RecordedRound round, Parameters model) {
        Metric metric = initial.manifest().schema().metric();
        Trainer.Measured measured =
                Interruptibly.join(trainer.measure(initial.manifest(), model.toArray(), data.validation()));
        var report = RoundReport.of(metric.label(), measured.metric(), measured.loss(), List.of());
        requireFigure(round, metric.label(), report.valueMicros(), round.metricMicros());
        requireFigure(round, "loss", report.lossMicros(), round.lossMicros());
        listener.line(
                "round %-4d %s %s, model %s",
                round.round(),
                metric.label(),
                metric.format(report.value()),
                model.id().hash().brief());
        return report;
    }

    /** Compares doubles, because in-toto's libraries keep no more digits. */
    private static void requireFigure(RecordedRound round, String name, long found, long recorded) {
        ModelMismatch.requireEqual(
                (double) found,
                (double) recorded,
                "the validation " + name + " of round " + round.round() + " is "
                        + BigDecimal.valueOf(found, 6).toPlainString() + ", and the record says "
                        + BigDecimal.valueOf(recorded, 6).toPlainString());
    }
}
