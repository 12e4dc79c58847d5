package computer.autonet.engine.work.training.evaluation;

import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Tables;
import computer.autonet.client.encryption.BlobCipher;
import computer.autonet.engine.work.training.Concurrently;
import computer.autonet.engine.work.training.OwnerDataset;
import computer.autonet.engine.work.training.ParticipantContext;
import computer.autonet.engine.work.training.Recipes;
import computer.autonet.engine.work.training.RoundStart;
import computer.autonet.engine.work.training.WorkEvent;
import computer.autonet.engine.work.training.replay.CpuConfirmation;
import computer.autonet.port.training.Examples;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.Trainer;
import computer.autonet.protocol.learning.MalformedParameters;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.scoring.EvidenceDigest;
import computer.autonet.protocol.task.RoundReport;
import computer.autonet.protocol.task.TaskResult;
import computer.autonet.protocol.task.TaskState;
import computer.autonet.protocol.task.TaskTerms;
import computer.autonet.protocol.task.Truth;
import computer.autonet.protocol.task.Update;
import computer.autonet.protocol.task.Vote;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;

/** Loads a bounty round's base, test rows and updates, and computes one participant's answer from them. */
public record BountyWork(ParticipantContext context, TaskTerms terms) {
    /** A held-out set, with the bytes that the network stores. */
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    private record TestRows(Examples examples, byte[] ciphertext) {}

    /** Fails with NO_DATA if the owner's model is missing or malformed. */
    public CompletionStage<Parameters> base() {
        return new OwnerDataset(context).open(terms).thenApply(RoundStart::base);
    }

    /** FIT-10. Before a holder reveals, it stores the test rows itself, so that the owner cannot withdraw them and void the round. */
    public CompletionStage<Boolean> isWorthRevealing(TaskState.Evidence evidence, byte[] update) {
        CompletionStage<Boolean> no = CompletableFuture.completedFuture(false);
        CompletionStage<Boolean> checked = base().thenCompose(base -> testRows(evidence)
                .thenCompose(rows -> {
                    Optional<Parameters> trained = decode(base, update);
                    if (rows.isEmpty() || trained.isEmpty()) {
                        return no;
                    }
                    return evaluator(rows.get())
                            .admits(base, trained.get())
                            .thenCompose(admitted -> admitted ? keep(rows.get()).thenApply(kept -> true) : no);
                }));
        return new OwnerDataset(context).orAbstain(checked, () -> no);
    }

    /** A holder without storage quota still reveals, because it would otherwise earn nothing. */
    private CompletionStage<BlobId> keep(TestRows rows) {
        return context.network()
                .putBlob(context.key(), rows.ciphertext())
                .exceptionallyCompose(refused -> context.network().ensureBlob(context.key(), rows.ciphertext()));
    }

    /** A coordinator's vote (FIT-06). */
    public CompletionStage<Vote> vote(TaskState.Evidence evidence) {
        CompletionStage<Vote> vote = testRows(evidence)
                .thenCompose(rows -> rows.isEmpty()
                        ? CompletableFuture.completedFuture(Vote.blind(
                                List.copyOf(evidence.truths().keySet()), EvidenceDigest.of(List.of(), List.of())))
                        : base().thenCompose(base -> vote(evidence, base, rows.get())));
        return new OwnerDataset(context).orAbstain(vote, () -> CompletableFuture.completedFuture(Vote.noData()));
    }

    private CompletionStage<Vote> vote(TaskState.Evidence evidence, Parameters base, TestRows rows) {
        return readable(base, List.copyOf(evidence.solutions().values()))
                .thenCompose(updates -> evaluator(rows)
                        .evaluate(base, updates)
                        .thenApply(result -> toVote(evidence, updates.keySet(), result)));
    }

    private Vote toVote(TaskState.Evidence evidence, Set<Identity> readable, BountyEvaluator.Result result) {
        SortedMap<Identity, Long> shares = result.fit().shares();
        List<Identity> unreadable = without(evidence.solutions().keySet(), readable);
        context.tell(new WorkEvent.Sealed(
                terms.round(), result.before().accuracy(), result.after().accuracy(), shares, unreadable, List.of()));
        Hash digest = EvidenceDigest.of(readable, List.of(predicted(result.before()), predicted(result.after())));
        return new Vote(
                        List.of(),
                        List.of(),
                        shares,
                        List.of(),
                        without(readable, shares.keySet()),
                        unreadable,
                        List.of(),
                        Tables.empty(),
                        digest,
                        Optional.empty(),
                        Tables.empty())
                .with(RoundReport.of(
                                model().schema().metric().label(),
                                result.after().metric(),
                                result.after().loss(),
                                List.of())
                        .withBaseLoss(terms, result.before().loss())
                        .withBounty(result.fit()));
    }

    private static List<Identity> without(Set<Identity> solvers, Set<Identity> others) {
        return solvers.stream().filter(solver -> !others.contains(solver)).toList();
    }

    private static int[] predicted(Trainer.Measured measured) {
        return IntStream.range(0, measured.predicted().length)
                .map(row -> Byte.toUnsignedInt(measured.predicted()[row]))
                .toArray();
    }

    /** The next model, from the weights that the committee agreed on (FIT-05). */
    public CompletionStage<Parameters> nextModel(TaskResult result) {
        return new OwnerDataset(context)
                .start(terms)
                .thenCompose(start -> readable(start.base(), result.averaged())
                        .thenApplyAsync(
                                updates -> start.nextModel(
                                        result,
                                        solver -> Optional.ofNullable(updates.get(solver))
                                                .orElseThrow(() -> Averages.unreadable(solver))),
                                context.executor()));
    }

    /** Fetches all at once, so that the waits for missing updates do not add up. */
    private CompletionStage<SortedMap<Identity, Parameters>> readable(Parameters base, List<Update> updates) {
        long maxBytes = Recipes.updateFormat(terms).updateSize(base.count());
        return Concurrently.each(
                        updates,
                        updates.size(),
                        update -> context.fetch(
                                update.ciphertext(),
                                maxBytes,
                                stored -> ParticipantContext.open(update, stored, BlobCipher.PLAIN)
                                        .flatMap(plain -> decode(base, plain))))
                .thenApply(read -> {
                    var models = new TreeMap<Identity, Parameters>();
                    for (int i = 0; i < updates.size(); i++) {
                        Identity solver = updates.get(i).solver();
                        read.get(i).ifPresent(model -> models.put(solver, model));
                    }
                    return models;
                });
    }

    private Optional<Parameters> decode(Parameters base, byte[] update) {
        try {
            return Optional.of(Recipes.updateFormat(terms).decodeUpdate(base, update));
        } catch (MalformedParameters e) {
            return Optional.empty();
        }
    }

    /** Short texts could exceed the count within the limit on bytes, so both are checked. */
    private CompletionStage<Optional<TestRows>> testRows(TaskState.Evidence evidence) {
        Truth truth = Tables.at(evidence.truths(), evidence.truths().firstKey());
        int maxRows = terms.phases()
                .examples(terms.law(), terms.recipe(), terms.solvers().size(), 1);
        return context.fetch(
                truth.ciphertext(),
                model().maxBytes(maxRows),
                stored -> ParticipantContext.open(stored, truth.salt().toArray(), truth.plaintext())
                        .flatMap(ParticipantContext::examples)
                        .filter(rows -> model().accepts(rows) && rows.count() <= maxRows)
                        .map(rows -> new TestRows(rows, stored)));
    }

    private BountyEvaluator evaluator(TestRows rows) {
        Trainer cpu = new CpuConfirmation(context, terms).cpu().trainer();
        return new BountyEvaluator(
                terms.law(), terms.safeguardsOrNone().aggregation(), cpu, model(), rows.examples(), context.executor());
    }

    private ModelManifest model() {
        return (ModelManifest) Recipes.model(terms.recipe());
    }
}
