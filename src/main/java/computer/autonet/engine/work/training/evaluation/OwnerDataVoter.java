package computer.autonet.engine.work.training.evaluation;

import computer.autonet.base.Commitment;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.engine.work.training.OwnerDataset;
import computer.autonet.engine.work.training.ParticipantContext;
import computer.autonet.engine.work.training.Recipes;
import computer.autonet.engine.work.training.RoundUpdates;
import computer.autonet.engine.work.training.Sequentially;
import computer.autonet.engine.work.training.SharedResults;
import computer.autonet.engine.work.training.WorkEvent;
import computer.autonet.engine.work.training.replay.CpuConfirmation;
import computer.autonet.engine.work.training.replay.LossDigest;
import computer.autonet.engine.work.training.replay.ShardReplay;
import computer.autonet.engine.work.training.replay.ShardReplay.Checked;
import computer.autonet.engine.work.training.replay.ShardReplay.Verdict;
import computer.autonet.port.training.Trainer;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.project.policy.RoundPolicies;
import computer.autonet.protocol.task.RoundReport;
import computer.autonet.protocol.task.TaskState;
import computer.autonet.protocol.task.TaskTerms;
import computer.autonet.protocol.task.Update;
import computer.autonet.protocol.task.Vote;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Computes a seat's vote on owner-supplied data: examines each update, then validates the average (OWNED-14, OWNED-15). */
public final class OwnerDataVoter {
    private final ParticipantContext context;
    private final OwnerDataset dataset;

    public OwnerDataVoter(ParticipantContext context) {
        this.context = context;
        this.dataset = new OwnerDataset(context);
    }

    public CompletionStage<Vote> vote(ProcessId task, TaskState.Evidence evidence, boolean onAppeal) {

        CompletionStage<Vote> vote = dataset.open(evidence.terms()).thenCompose(round -> {
            var updates = new RoundUpdates(context, task, round);
            var replay = new ShardReplay(context, dataset, task, evidence, round.start(), onAppeal);
            return updates.fetch(revealed(evidence))
                    .thenCompose(readable -> check(replay, readable.keySet())
                            .thenCompose(checked -> select(evidence, updates, averageable(checked, readable))
                                    .thenCompose(selection -> new HiddenTaskVoter(context, task, evidence)
                                            .examine(
                                                    round.base(),
                                                    () -> updates.average(updatesOf(evidence, selection.averaged())))
                                            .thenApply(
                                                    hidden -> assemble(evidence.terms(), checked, selection, hidden)))
                                    .thenApply(assembled -> LossDigest.witnessed(
                                            assembled,
                                            evidence,
                                            context.me(),
                                            checked.stream()
                                                    .collect(Collectors.toMap(Checked::solver, Checked::witness))))));
        });
        return dataset.orAbstain(vote, () -> CompletableFuture.completedFuture(Vote.noData()));
    }

    /** In the order of their slots. */
    public static List<Update> revealed(TaskState.Evidence evidence) {
        return updatesOf(
                evidence,
                evidence.terms().solvers().stream()
                        .filter(solver -> evidence.solutions().containsKey(solver))
                        .toList());
    }

    private static List<Update> updatesOf(TaskState.Evidence evidence, List<Identity> solvers) {
        return solvers.stream()
                .map(solver -> Tables.at(evidence.solutions(), solver))
                .toList();
    }

    private CompletionStage<List<Checked>> check(ShardReplay replay, Set<Identity> readable) {
        List<Update> revealed = revealed(replay.evidence());
        return Sequentially.each(revealed, update -> {
            context.tell(new WorkEvent.Measuring(
                    replay.evidence().terms().round(), revealed.indexOf(update) + 1, revealed.size()));
            return replay.check(update.solver(), readable.contains(update.solver()));
        });
    }

    /** WORK-21: no published model may be too large to train from. */
    private static List<Identity> averageable(List<Checked> checked, Map<Identity, RoundUpdates.Fetched> readable) {
        return checked.stream()
                .filter(one -> one.verdict() == Verdict.REPLAYS)
                .map(Checked::solver)
                .filter(solver -> Tables.at(readable, solver).trainable())
                .toList();
    }

    /** DEVICE-04: the CPU decides if an update is left out, or if the device failed after some of the measurements. */
    private CompletionStage<AverageSelector.Selection> select(
            TaskState.Evidence evidence, RoundUpdates updates, List<Identity> slots) {
        var confirmation = new CpuConfirmation(context, evidence.terms());
        return confirmation.confirm(
                computing -> select(computing, evidence, updates, slots),
                selection -> !selection.averaged().equals(slots) || !confirmation.usesDevice());
    }

    private CompletionStage<AverageSelector.Selection> select(
            ParticipantContext computing, TaskState.Evidence evidence, RoundUpdates updates, List<Identity> slots) {
        TaskTerms terms = evidence.terms();
        var selector = new AverageSelector(
                terms.law(),
                solvers -> updates.average(updatesOf(evidence, solvers))
                        .thenCompose(model -> validate(computing, terms, model)));
        return Recipes.model(terms.recipe()).schema().learnsEmbeddings()
                ? selector.selectAll(slots)
                : selector.select(slots, AverageSelector.groups(RoundPolicies.verification(terms), slots.size()));
    }

    public CompletionStage<Trainer.Measured> validateBase(TaskTerms terms) {
        return dataset.open(terms)
                .thenCompose(round -> validate(new CpuConfirmation(context, terms).fastest(), terms, round.base()));
    }

    private CompletionStage<Trainer.Measured> validate(
            ParticipantContext computing, TaskTerms terms, Parameters model) {
        return computing
                .outcomes()
                .validations
                .get(
                        new SharedResults.Validated(terms.project(), model.id()),
                        () -> dataset.validation(terms)
                                .thenCompose(examples -> computing
                                        .trainer()
                                        .measure(Recipes.model(terms.recipe()), model.toArray(), examples)))
                .thenApplyAsync(measured -> measured, context.executor());
    }

    private Vote assemble(
            TaskTerms terms,
            List<Checked> checked,
            AverageSelector.Selection selection,
            HiddenTaskVoter.Findings hidden) {
        List<Identity> diverged = solvers(checked, Verdict.DIVERGES);
        List<Identity> unreadable = solvers(checked, Verdict.UNREADABLE);
        List<Identity> forged = solvers(checked, Verdict.FORGED);
        var scores = new TreeMap<Identity, Long>();
        Stream.concat(solvers(checked, Verdict.REPLAYS).stream(), diverged.stream())
                .forEach(solver -> scores.put(solver, Law.WHOLE));
        List<Identity> unaveraged = scores.keySet().stream()
                .filter(solver -> !selection.averaged().contains(solver))
                .toList();
        Trainer.Measured after = selection.after();
        Hash evidence = Commitment.tagged("autonet/replay-evidence/1")
                .withAll(checked.stream().map(Checked::witness).toList())
                .with(Hash.digest(after.predicted()))
                .hash();
        context.tell(new WorkEvent.Sealed(
                terms.round(), selection.before().accuracy(), after.accuracy(), scores, unreadable, forged));
        return new Vote(
                        hidden.unreadable(),
                        List.of(),
                        scores,
                        unaveraged,
                        List.of(),
                        unreadable,
                        forged,
                        Tables.empty(),
                        evidence,
                        Optional.empty(),
                        Tables.empty())
                .with(RoundReport.of(
                                Recipes.model(terms.recipe()).schema().metric().label(),
                                after.metric(),
                                after.loss(),
                                diverged)
                        .withBaseLoss(terms, selection.before().loss())
                        .withHiddenTasks(hidden.report()));
    }

    private static List<Identity> solvers(List<Checked> checked, Verdict verdict) {
        return checked.stream()
                .filter(one -> one.verdict() == verdict)
                .map(Checked::solver)
                .sorted()
                .toList();
    }
}
