package computer.autonet.engine.work.training.evaluation;

import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.client.ModelDispersal;
import computer.autonet.engine.work.training.Duty;
import computer.autonet.engine.work.training.OwnerDataset;
import computer.autonet.engine.work.training.ParticipantContext;
import computer.autonet.engine.work.training.ProjectView;
import computer.autonet.engine.work.training.TrainingSource;
import computer.autonet.engine.work.training.WorkEvent;
import computer.autonet.protocol.aggregator.AggregationTerms;
import computer.autonet.protocol.aggregator.AggregatorCommand;
import computer.autonet.protocol.aggregator.AggregatorState;
import computer.autonet.protocol.process.Receipt;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.project.policy.RoundPolicies;
import computer.autonet.protocol.task.Commitments;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Computes a round's average, identically for aggregators and for the coordinators that check it (WORK-10). */
public class Averages {
    private static final long SPREAD_WAIT_MILLIS = 10_000;

    /** A model as it is stored, and the attempt that it belongs to. */
    private record Computed(Hash reference, byte[] model, BlobId id) {}

    private final ParticipantContext context;
    private volatile @Nullable Computed computed;

    public Averages(ParticipantContext context) {
        this.context = context;
    }

    /** Seals what it computed, or opens it, whichever is due. */
    public CompletionStage<Void> perform(ProjectView situation) {
        Optional<AggregatorState.Job> job = due(situation);
        if (job.isEmpty()) {
            return Duty.NOTHING;
        }
        AggregationTerms terms = job.get().terms();
        Hash salt = Hash.of(context.key()
                .salt(context.project(), terms.round(), "model/" + terms.reference())
                .toArray());
        return model(situation, terms).thenCompose(average -> {
            byte[] model = average.model();
            BlobId id = average.id();
            if (!job.get().opening()) {
                Hash seal = Commitments.model(terms.reference(), context.me(), id, salt);
                return Duty.done(act(new AggregatorCommand.SealModel(terms.reference(), seal)));
            }
            // A search for what is nowhere takes long, so only who comes later asks whether the bytes are there.
            boolean first = !job.get().models().containsValue(id);
            return (first ? context.network().putBlob(context.key(), model) : CompletableFuture.completedFuture(id))
                    .thenCompose(stored -> act(new AggregatorCommand.OpenModel(terms.reference(), id, salt)))
                    .thenAccept(receipt -> context.tell(new WorkEvent.Averaged(terms.round(), id)))
                    .thenCompose(told -> first
                            ? spread(situation, model)
                            : Duty.done(context.network().ensureBlob(context.key(), model)));
        });
    }

    /** DURABLE-01. It follows the act and is awaited only briefly, so that slow storage nodes cost nobody a deadline. */
    private CompletionStage<Void> spread(ProjectView situation, byte[] model) {
        ModelDispersal lasting = context.network().dispersal();
        boolean last = situation.project().countedRounds() + 1
                >= situation.project().terms().rounds();
        CompletionStage<ModelDispersal> dispersal =
                last ? CompletableFuture.completedFuture(lasting) : lasting.temporary();
        return briefly(dispersal.thenCompose(chosen ->
                chosen.spreadLike(situation.project().terms().initialModel(), context.key(), model, this::warn)));
    }

    /** RETAIN-09: the best round is known only at the end, so the last round's aggregator prolongs its fragments. */
    public CompletionStage<Void> keepBest(ProjectState.Founded complete) {
        Computed own = computed;
        int best = complete.ranking().best();
        int last = complete.models().size();
        boolean lasting =
                best == last && complete.countedRounds() >= complete.terms().rounds();
        if (own == null
                || best == 0
                || lasting
                || !own.id().equals(complete.models().get(last - 1))) {
            return Duty.NOTHING;
        }
        CompletableFuture<Void> kept = context.network()
                .dispersal()
                .prolong(
                        complete.models().get(best - 1),
                        own.model().length,
                        complete.terms().initialModel(),
                        context.key(),
                        context.executor(),
                        this::warn)
                .toCompletableFuture();
        return kept.isDone() ? kept : briefly(kept);
    }

    private CompletionStage<Void> briefly(CompletionStage<Void> upload) {
        CompletableFuture<Void> awaited = upload.toCompletableFuture().copy();
        context.network().timer().after(SPREAD_WAIT_MILLIS).execute(() -> awaited.complete(null));
        return awaited;
    }

    private void warn(String warning) {
        context.tell(new WorkEvent.Troubled(warning));
    }

    public Optional<String> owed(ProjectView situation) {
        // Until the job is there, nobody can tell whom it needs.
        boolean needed = situation.project().stage() instanceof Stage.Averaging
                && situation.job().map(job -> job.needs(context.me())).orElse(true);
        return needed ? Optional.of("its average") : Optional.empty();
    }

    private Optional<AggregatorState.Job> due(ProjectView situation) {
        return situation.job().filter(job -> job.awaits(context.me()));
    }

    private CompletionStage<Receipt> act(AggregatorCommand command) {
        return context.network().network().thenCompose(info -> {
            ProcessId aggregator = info.owned(Kind.AGGREGATOR, context.project().hash());
            return context.submit(aggregator, command);
        });
    }

    private CompletionStage<Computed> model(ProjectView situation, AggregationTerms terms) {
        Computed known = computed;
        if (known != null && known.reference().equals(terms.reference())) {
            return CompletableFuture.completedFuture(known);
        }
        return computed(situation, terms).thenApply(model -> {
            var average = new Computed(terms.reference(), model, BlobId.of(model));
            computed = average;
            return average;
        });
    }

    private CompletionStage<byte[]> computed(ProjectView situation, AggregationTerms terms) {
        if (!(situation.project().stage() instanceof Stage.Averaging)) {
            throw new IllegalStateException("round " + terms.round() + " is not being averaged");
        }
        ProjectState.Founded project = situation.project();
        return TrainingSource.of(project.terms())
                .average(context, project, terms)
                .thenCombine(
                        new OwnerDataset(context).modelCipher(RoundPolicies.access(project), terms.recipe()),
                        (model, cipher) -> cipher.encrypt(model.encode()));
    }

    public static IllegalStateException unreadable(Identity solver) {
        return new IllegalStateException(
                "the accepted update of " + solver.brief() + " cannot be read now; it is tried again");
    }
}
