package computer.autonet.engine.work.training.evaluation;

import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.engine.work.training.ParticipantContext;
import computer.autonet.engine.work.training.Recipes;
import computer.autonet.engine.work.training.Sequentially;
import computer.autonet.engine.work.training.SharedResults;
import computer.autonet.engine.work.training.TrainingSource;
import computer.autonet.engine.work.training.WorkEvent;
import computer.autonet.engine.work.training.replay.LossDigest;
import computer.autonet.engine.work.training.replay.TrainingReplay;
import computer.autonet.port.training.Examples;
import computer.autonet.port.training.ModelDefinition;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.scoring.EvidenceDigest;
import computer.autonet.protocol.task.TaskState;
import computer.autonet.protocol.task.TaskTerms;
import computer.autonet.protocol.task.Update;
import computer.autonet.protocol.task.Vote;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Loads the revealed updates and evaluates them on the held-out set, for a coordinator (WORK-08). */
public final class Measurement implements TrainingSource.SeatVoter {
    /** Checks how an update was made, before it is scored. */
    @FunctionalInterface
    public interface UpdateCheck {
        CompletionStage<TrainingReplay.Result> of(
                ProcessId task, TaskState.Evidence evidence, Update update, Parameters base, ExampleDeduplicator seen);
    }

    private final ParticipantContext context;
    private final UpdateCheck repetition;

    public Measurement(ParticipantContext context, UpdateCheck repetition) {
        this.context = context;
        this.repetition = repetition;
    }

    @Override
    public CompletionStage<Vote> vote(ProcessId task, TaskState.Evidence evidence, boolean onAppeal) {
        TaskTerms terms = evidence.terms();
        ModelDefinition model = Recipes.model(terms.recipe());
        List<Identity> proposers = List.copyOf(evidence.truths().keySet());
        return Sequentially.each(proposers, who -> context.truth(terms, Tables.at(evidence.truths(), who)))
                .thenComposeAsync(
                        read -> {
                            var truths = new TreeMap<Identity, Examples>();
                            for (int i = 0; i < proposers.size(); i++) {
                                Identity proposer = proposers.get(i);
                                read.get(i).filter(model::accepts).ifPresent(truth -> truths.put(proposer, truth));
                            }
                            return truths.size() < terms.leastTruths()
                                    ? CompletableFuture.completedFuture(blind(evidence, truths))
                                    : read(task, evidence, model, truths);
                        },
                        context.executor());
    }

    private static List<Identity> unreadable(TaskState.Evidence evidence, SortedMap<Identity, Examples> truths) {
        return evidence.truths().keySet().stream()
                .filter(proposer -> !truths.containsKey(proposer))
                .toList();
    }

    /** WORK-09: the vote where too few truths can be read. */
    private Vote blind(TaskState.Evidence evidence, SortedMap<Identity, Examples> truths) {
        context.tell(new WorkEvent.Sealed(evidence.terms().round(), 0, 0, Tables.empty(), List.of(), List.of()));
        return Vote.blind(unreadable(evidence, truths), EvidenceDigest.of(List.of(), List.of()));
    }

    private CompletionStage<Vote> read(
            ProcessId task, TaskState.Evidence evidence, ModelDefinition model, SortedMap<Identity, Examples> truths) {
        TaskTerms terms = evidence.terms();
        int count = context.trainer().parameterCount(model);
        // In the order in which they joined: images count for whoever had them first (TASK-20, TASK-21).
        List<Update> updates = terms.solvers().stream()
                .filter(solver -> evidence.solutions().containsKey(solver))
                .map(solver -> Tables.at(evidence.solutions(), solver))
                .toList();
        var seen = new ExampleDeduplicator();
        return context.model(terms.base(), terms.recipe())
                .thenCompose(base -> context.known(terms, count)
                        .thenCompose(known -> Sequentially.each(
                                        updates, update -> checked(task, evidence, update, base, count, seen))
                                .thenComposeAsync(
                                        checked -> measure(
                                                task,
                                                evidence,
                                                model,
                                                truths,
                                                base,
                                                known,
                                                sorted(updates, checked),
                                                seen),
                                        context.executor())));
    }

    /** An update and whether its training repeats. */
    private record Checked(Optional<Parameters> parameters, TrainingReplay.Result replay) {}

    /** The revealed updates: those that stand, and whose do not. */
    private record Sorted(
            SortedMap<Identity, Parameters> standing,
            SortedSet<Identity> unreadable,
            SortedSet<Identity> forged,
            SortedSet<Identity> worthless,
            SortedMap<Identity, Hash> losses) {}

    private CompletionStage<Checked> checked(
            ProcessId task,
            TaskState.Evidence evidence,
            Update update,
            Parameters base,
            int count,
            ExampleDeduplicator seen) {
        return context.update(update, count)
                .thenCompose(read -> read.isEmpty()
                        ? CompletableFuture.completedFuture(
                                new Checked(read, TrainingReplay.Result.of(TrainingReplay.Finding.UNREADABLE)))
                        : repetition
                                .of(task, evidence, update, base, seen)
                                .thenApply(finding -> new Checked(read, harmless(finding, read.get()))));
    }

    /** WORK-21: a huge weight of a pixel that is dark in all truths is not measured, and no other update may be there to clip it. */
    private static TrainingReplay.Result harmless(TrainingReplay.Result replay, Parameters update) {
        return replay.worthlessIf(() -> !update.isTrainable());
    }

    private static Sorted sorted(List<Update> updates, List<Checked> checked) {
        var sorted = new Sorted(new TreeMap<>(), new TreeSet<>(), new TreeSet<>(), new TreeSet<>(), new TreeMap<>());
        for (int i = 0; i < updates.size(); i++) {
            Identity solver = updates.get(i).solver();
            sorted.losses().put(solver, checked.get(i).replay().losses());
            switch (checked.get(i).replay().finding()) {
                case STANDS ->
                    sorted.standing().put(solver, checked.get(i).parameters().orElseThrow());
                case UNREADABLE -> sorted.unreadable().add(solver);
                case FORGED -> sorted.forged().add(solver);
                case WORTHLESS -> sorted.worthless().add(solver);
            }
        }
        return sorted;
    }

    private CompletionStage<Vote> measure(
            ProcessId task,
            TaskState.Evidence evidence,
            ModelDefinition model,
            SortedMap<Identity, Examples> truths,
            Parameters base,
            List<Parameters> known,
            Sorted sorted,
            ExampleDeduplicator seen) {
        TaskTerms terms = evidence.terms();
        SortedMap<Identity, Parameters> updates = sorted.standing();
        List<Identity> proposers = List.copyOf(truths.keySet());
        var readable = new SharedResults.Readable(
                task,
                proposers,
                List.copyOf(updates.keySet()),
                known.stream().map(Parameters::id).toList());
        var appraisal = new UpdateEvaluator(
                terms.law(),
                terms.aggregationRule(),
                context.trainer(),
                model,
                List.copyOf(truths.values()),
                context.executor());
        UpdateEvaluator.Progress progress =
                (n, models) -> context.tell(new WorkEvent.Measuring(terms.round(), n, models));
        return context.outcomes()
                .appraisals
                .get(readable, () -> appraisal.of(base, updates, known, progress))
                .thenApply(found -> {
                    var rejected = new TreeSet<>(updates.keySet());
                    rejected.removeAll(found.scores().keySet());
                    rejected.addAll(sorted.worthless());
                    List<Identity> unreadable = List.copyOf(sorted.unreadable());
                    List<Identity> forged = List.copyOf(sorted.forged());
                    context.tell(new WorkEvent.Sealed(
                            terms.round(), found.baseAccuracy(), found.accuracy(), found.scores(), unreadable, forged));
                    return new Vote(
                            unreadable(evidence, truths),
                            found.odd().stream().map(proposers::get).toList(),
                            found.scores(),
                            found.unaveraged(),
                            List.copyOf(rejected),
                            unreadable,
                            forged,
                            seen.copied(found.scores().keySet()),
                            found.evidence(),
                            terms.takesReports() ? Optional.of(found.report()) : Optional.empty(),
                            Tables.empty());
                })
                .thenApply(vote -> LossDigest.witnessed(vote, evidence, context.me(), sorted.losses()));
    }
}
