package computer.autonet.engine.work.training;

import computer.autonet.base.Commitment;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.engine.work.training.ShardReplay.Checked;
import computer.autonet.engine.work.training.ShardReplay.Verdict;
import computer.autonet.port.training.Trainer;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.task.RoundReport;
import computer.autonet.protocol.task.TaskState;
import computer.autonet.protocol.task.TaskTerms;
import computer.autonet.protocol.task.Vote;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Computes a seat's vote on owner-supplied data: replays each update, then validates the average (OWNED-14, OWNED-15). */
final class OwnerDataVoter {
    private final ParticipantContext context;
    private final OwnerDataset dataset;

    OwnerDataVoter(ParticipantContext context) {
        this.context = context;
        this.dataset = new OwnerDataset(context);
    }

    CompletionStage<Vote> vote(ProcessId task, TaskState.Evidence evidence, boolean onAppeal) {
        TaskTerms terms = evidence.terms();
        List<Identity> revealed = terms.solvers().stream()
                .filter(solver -> evidence.solutions().containsKey(solver))
                .toList();
        CompletionStage<Vote> vote = dataset.base(terms).thenCompose(base -> {
            var replay = new ShardReplay(context, dataset, task, evidence, base, onAppeal);
            return Sequentially.each(revealed, solver -> {
                        context.tell(
                                new WorkEvent.Measuring(terms.round(), revealed.indexOf(solver) + 1, revealed.size()));
                        return replay.check(solver);
                    })
                    .thenCompose(checked -> select(terms, base, checked)
                            .thenApply(selection -> LossDigest.witnessed(
                                    assemble(terms, checked, selection),
                                    evidence,
                                    context.me(),
                                    checked.stream().collect(Collectors.toMap(Checked::solver, Checked::witness)))));
        });
        return dataset.orAbstain(vote, () -> CompletableFuture.completedFuture(Vote.noData()));
    }

    private CompletionStage<AverageSelector.Selection> select(TaskTerms terms, Parameters base, List<Checked> checked) {
        var updates = new TreeMap<Identity, Parameters>();
        // WORK-21: no published model may be too large to train from.
        checked.forEach(one ->
                one.update().filter(Parameters::isTrainable).ifPresent(update -> updates.put(one.solver(), update)));
        var selector = new AverageSelector(
                terms.law(), terms.aggregationRule(), base, updates, model -> validate(terms, model));
        List<Identity> slots =
                terms.solvers().stream().filter(updates::containsKey).toList();
        return Recipes.model(terms.recipe()).schema().learnsEmbeddings()
                ? selector.selectAll(slots)
                : selector.select(slots);
    }

    private CompletionStage<Trainer.Measured> validate(TaskTerms terms, Parameters model) {
        return context.outcomes()
                .validations
                .get(
                        new SharedResults.Validated(terms.project(), model.id()),
                        () -> dataset.validation(terms)
                                .thenCompose(examples -> context.trainer()
                                        .measure(Recipes.model(terms.recipe()), model.toArray(), examples)))
                .thenApplyAsync(measured -> measured, context.executor());
    }

    private Vote assemble(TaskTerms terms, List<Checked> checked, AverageSelector.Selection selection) {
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
                        List.of(),
                        List.of(),
                        scores,
                        unaveraged,
                        List.of(),
                        unreadable,
                        forged,
                        Tables.empty(),
                        evidence)
                .with(RoundReport.of(
                        Recipes.model(terms.recipe()).schema().metric().label(),
                        after.metric(),
                        after.loss(),
                        diverged));
    }

    private static List<Identity> solvers(List<Checked> checked, Verdict verdict) {
        return checked.stream()
                .filter(one -> one.verdict() == verdict)
                .map(Checked::solver)
                .sorted()
                .toList();
    }
}
