package computer.autonet.engine.work.training.evaluation;

import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.engine.work.training.HiddenTasks;
import computer.autonet.engine.work.training.ParticipantContext;
import computer.autonet.engine.work.training.Recipes;
import computer.autonet.engine.work.training.Sequentially;
import computer.autonet.engine.work.training.SharedResults;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.Trainer;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.task.HiddenTaskReport;
import computer.autonet.protocol.task.TaskState;
import computer.autonet.protocol.task.TaskTerms;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** A seat's measurement of a round's hidden tasks (PROPOSE-05, PROPOSE-06). */
record HiddenTaskVoter(ParticipantContext context, ProcessId task, TaskState.Evidence evidence) {
    /** @param unreadable the proposers whose set is missing or malformed, ascending */
    record Findings(List<Identity> unreadable, Optional<HiddenTaskReport> report) {}

    /** @param next computes the round's model; not called unless a task counts */
    CompletionStage<Findings> examine(Parameters base, Supplier<CompletionStage<Parameters>> next) {
        List<Identity> proposers = List.copyOf(evidence.truths().keySet());
        return Sequentially.each(proposers, proposer -> measure(proposer, base)).thenCompose(results -> {
            SortedMap<Identity, List<HiddenTasks.Measured>> sets = new TreeMap<>();
            for (int i = 0; i < proposers.size(); i++) {
                Identity proposer = proposers.get(i);
                results.get(i).ifPresent(set -> sets.put(proposer, set));
            }
            List<Identity> unreadable = TaskState.missing(proposers, sets);
            return sets.isEmpty()
                    ? CompletableFuture.completedFuture(new Findings(unreadable, Optional.empty()))
                    : report(sets, next).thenApply(report -> new Findings(unreadable, Optional.of(report)));
        });
    }

    private CompletionStage<Optional<List<HiddenTasks.Measured>>> measure(Identity proposer, Parameters base) {
        TaskTerms terms = evidence.terms();
        var origin = new HiddenTasks.Origin(proposer, terms.round());
        return context.outcomes()
                .hiddenTasks
                .get(
                        new SharedResults.Slot(task, proposer),
                        () -> read(proposer)
                                .thenCompose(found -> found.isEmpty()
                                        ? CompletableFuture.completedFuture(Optional.empty())
                                        : context.trainer()
                                                .withEnvironment(
                                                        manifest(),
                                                        model -> Optional.of(found.get()
                                                                .genuine(model, origin)
                                                                .measure(
                                                                        model,
                                                                        base.toArray(),
                                                                        terms.answerSeed(proposer))))));
    }

    private CompletionStage<Optional<HiddenTasks>> read(Identity proposer) {
        ExampleSchema schema = manifest().schema();
        return context.revealed(
                Tables.at(evidence.truths(), proposer),
                HiddenTasks.maxBytes(schema, fullSet()),
                bytes -> HiddenTasks.parse(bytes, schema, fullSet()));
    }

    private CompletionStage<HiddenTaskReport> report(
            SortedMap<Identity, List<HiddenTasks.Measured>> sets, Supplier<CompletionStage<Parameters>> next) {
        SortedMap<Identity, Long> scores = new TreeMap<>();
        sets.forEach((proposer, set) -> scores.put(proposer, HiddenTasks.Measured.score(set, fullSet())));
        List<HiddenTasks.Measured> all =
                sets.values().stream().flatMap(List::stream).toList();
        // Sums and not means, so that one task cannot give its level as much weight as a whole set.
        List<Integer> weights = IntStream.rangeClosed(
                        1, ((ExampleSchema.Reward) manifest().schema().target()).levels())
                .mapToObj(level ->
                        HiddenTasks.Measured.varianceMicros(all.stream().filter(measured -> measured.level() == level)))
                .map(sum -> Math.toIntExact(sum / ((long) sets.size() * fullSet())))
                .toList();
        return new HiddenTasks(all.stream().map(HiddenTasks.Measured::entry).toList())
                .examples()
                .map(tasks -> next.get().thenCompose(model -> reward(model, tasks)))
                .orElseGet(() -> CompletableFuture.completedFuture(0.0))
                .thenApplyAsync(
                        reward -> new HiddenTaskReport(scores, weights, all.size(), Math.round(reward * Law.WHOLE)),
                        context.executor());
    }

    private CompletionStage<Double> reward(Parameters model, EncodedExamples tasks) {
        return context.outcomes()
                .hiddenRewards
                .get(
                        new SharedResults.Answered(task, model.id(), tasks.id()),
                        () -> context.trainer()
                                .measure(manifest(), model.toArray(), tasks)
                                .thenApply(Trainer.Measured::metric));
    }

    private ModelManifest manifest() {
        return (ModelManifest) Recipes.model(evidence.terms().recipe());
    }

    private int fullSet() {
        return evidence.terms().hiddenTasks().orElseThrow().tasks();
    }
}
