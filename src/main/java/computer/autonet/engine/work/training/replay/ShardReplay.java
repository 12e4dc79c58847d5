package computer.autonet.engine.work.training.replay;

import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.engine.work.training.OwnerDataset;
import computer.autonet.engine.work.training.ParticipantContext;
import computer.autonet.engine.work.training.Recipes;
import computer.autonet.engine.work.training.Sequentially;
import computer.autonet.engine.work.training.ShardCodec;
import computer.autonet.engine.work.training.TrainingSource;
import computer.autonet.port.training.Examples;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.project.policy.RoundPolicies;
import computer.autonet.protocol.task.Sample;
import computer.autonet.protocol.task.TaskState;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * A seat's replay of the updates of one task on owner-supplied data (OWNED-14).
 *
 * @param onAppeal replays in full, since a sample could acquit a forger that a full replay convicted, and so slash honest seats
 */
public record ShardReplay(
        ParticipantContext context,
        OwnerDataset dataset,
        ProcessId task,
        TaskState.Evidence evidence,
        Parameters base,
        boolean onAppeal) {
    public enum Verdict {
        REPLAYS,
        DIVERGES,
        FORGED,
        UNREADABLE
    }

    /**
     * The result for one solver.
     *
     * @param witness digest of the loss of each replayed step; the solver does not publish these losses
     */
    public record Checked(Identity solver, Verdict verdict, Hash witness) {}

    private record Replayed(Verdict verdict, Hash witness) {
        static final Replayed FORGED = new Replayed(Verdict.FORGED, LossDigest.of(List.of()));
        static final Replayed UNREADABLE = new Replayed(Verdict.UNREADABLE, LossDigest.of(List.of()));
    }

    public CompletionStage<Checked> check(Identity solver, boolean readable) {
        var claim = new TrainingReplay.Claim(
                task, Tables.at(evidence.solutions(), solver), Tables.at(evidence.commitments(), solver));
        if (!RoundPolicies.verification(evidence.terms()).seatsReplay()) {
            // The claim stands until its checker refutes it.
            Verdict claimed = claimsDivergence(claim) ? Verdict.DIVERGES : Verdict.REPLAYS;
            return CompletableFuture.completedFuture(
                    new Checked(solver, readable ? claimed : Verdict.UNREADABLE, LossDigest.of(List.of())));
        }
        var confirmation = new CpuConfirmation(context, evidence.terms());
        Function<ParticipantContext, CompletionStage<Replayed>> replay = computing -> {
            var seat = new ShardReplay(computing, dataset, task, evidence, base, onAppeal);
            return readable ? seat.replay(claim) : seat.unreadable(claim);
        };
        CompletionStage<Replayed> replayed = onAppeal
                ? replay.apply(confirmation.cpu())
                : confirmation.confirm(
                        replay, found -> found.verdict() == Verdict.FORGED || failsChecks(solver, found));
        return replayed.thenApply(found -> failsChecks(solver, found) ? Replayed.UNREADABLE : found)
                .thenApply(found -> new Checked(solver, found.verdict(), found.witness()));
    }

    private boolean failsChecks(Identity solver, Replayed found) {
        return found.verdict() != Verdict.FORGED
                && found.verdict() != Verdict.UNREADABLE
                && !LossDigest.fitsChecks(evidence, solver, found.witness());
    }

    private boolean claimsDivergence(TrainingReplay.Claim claim) {
        return TrainingSource.of(evidence.terms()).claimsDivergence(claim, evidence.terms(), base);
    }

    private CompletionStage<Replayed> replay(TrainingReplay.Claim claim) {
        Identity solver = claim.update().solver();
        Optional<Sample> sample = evidence.sample(solver);
        return dataset.shard(evidence.terms(), evidence.terms().shardOf(solver))
                .thenComposeAsync(
                        shard -> sample.isEmpty() || claimsDivergence(claim)
                                ? whole(claim, shard)
                                : sampled(claim, shard, sample.get().segments()),
                        context.executor());
    }

    /** OWNED-20: only a full replay tells a solver that crashed from a forger that has seen its sample and hides. */
    private CompletionStage<Replayed> unreadable(TrainingReplay.Claim claim) {
        Identity solver = claim.update().solver();
        if (evidence.sample(solver).isEmpty()) {
            return CompletableFuture.completedFuture(Replayed.UNREADABLE);
        }
        return dataset.shard(evidence.terms(), evidence.terms().shardOf(solver))
                .thenComposeAsync(shard -> whole(claim, shard), context.executor())
                .thenApply(found ->
                        found.verdict() == Verdict.FORGED ? found : new Replayed(Verdict.UNREADABLE, found.witness()));
    }

    private CompletionStage<Replayed> whole(TrainingReplay.Claim claim, Examples shard) {
        Identity solver = claim.update().solver();
        return new ShardTraining(context, evidence.terms(), solver, base, shard)
                .replay(context.working())
                .thenApply(digest -> claim.isOf(evidence.terms(), digest)
                        ? new Replayed(
                                digest.diverged() ? Verdict.DIVERGES : Verdict.REPLAYS,
                                LossDigest.of(evidence, solver, digest.losses()))
                        : Replayed.FORGED);
    }

    private CompletionStage<Replayed> sampled(TrainingReplay.Claim claim, Examples shard, List<Integer> segments) {
        Identity solver = claim.update().solver();
        if (!evidence.data().containsKey(solver)) {
            return unreadable(claim);
        }
        TrainingPlan plan = Recipes.toTrainer(evidence.terms(), solver);
        BlobId shared = Tables.at(evidence.data(), solver).run().orElseThrow();
        long size = OpenedTrace.size(evidence.terms().recipe().segments(), segments.size(), base.count());
        return dataset.runKey(evidence, solver)
                .thenCompose(key -> context.fetch(
                        shared,
                        size,
                        ciphertext -> ShardCodec.decrypt(key, ciphertext)
                                .flatMap(bytes -> TrainingReplay.committedRun(claim, plan, base, segments, bytes))))
                .thenCompose(run -> {
                    if (run.isEmpty()) {
                        return unreadable(claim);
                    }
                    // Huge moments come from a forger's shortcut (TRAIN-12) or from the owner's data. Only a full
                    // replay tells which.
                    return run.get().hasOrdinaryMoments() && !onAppeal
                            ? segments(plan, run.get(), shard, segments)
                            : whole(claim, shard);
                });
    }

    private CompletionStage<Replayed> segments(
            TrainingPlan plan, OpenedTrace run, Examples shard, List<Integer> segments) {
        return Sequentially.each(
                        segments,
                        index -> TrainingReplay.losses(context.trainer(), plan, run, shard, index, context.executor()))
                .thenApply(losses -> losses.stream().allMatch(Optional::isPresent)
                        ? new Replayed(
                                Verdict.REPLAYS,
                                LossDigest.of(losses.stream()
                                        .map(Optional::orElseThrow)
                                        .toList()))
                        : Replayed.FORGED);
    }
}
