package computer.autonet.engine.work.training;

import computer.autonet.base.BlobId;
import computer.autonet.base.Causes;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.client.RefusedException;
import computer.autonet.client.encryption.BlobCipher;
import computer.autonet.client.encryption.ProjectCiphers;
import computer.autonet.engine.work.training.replay.TraceStore;
import computer.autonet.engine.work.training.timing.DatasetSize;
import computer.autonet.port.training.BlobRef;
import computer.autonet.port.training.BlobSource;
import computer.autonet.port.training.Examples;
import computer.autonet.port.training.ModelDefinition;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.TrainingException;
import computer.autonet.protocol.crypto.Salt;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.learning.UpdateFormat;
import computer.autonet.protocol.project.OwnerData;
import computer.autonet.protocol.project.ProjectAccess;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.Recipe;
import computer.autonet.protocol.project.policy.RoundPolicies;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.TaskState;
import computer.autonet.protocol.task.TaskTerms;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** A participant's access to the data and model that a project's owner supplies. Reads fail with NO_DATA (OWNED-13). */
public final class OwnerDataset {
    private static final String NO_DATA = "NO_DATA";

    private final ParticipantContext context;
    private final LocalBlobs copies;

    public OwnerDataset(ParticipantContext context) {
        this.context = context;
        this.copies = new LocalBlobs(context.store());
    }

    /**
     * Fetches, checks and keeps everything that the participant's role will need.
     *
     * @return {@link DatasetSize#NONE} for an aggregator or proposer, which reads no data
     */
    public CompletionStage<DatasetSize> prefetch(ProjectState.Founded project) {
        Recipe recipe = project.terms().recipe();
        ProjectAccess access = RoundPolicies.access(project);
        if (context.role() == Role.PROPOSER) {
            return latestModel(project)
                    .thenCompose(base -> tokenizerFiles(recipe))
                    .thenCompose(files -> keepFrozenWeights(recipe))
                    .thenApply(kept -> DatasetSize.NONE);
        }
        return latestModel(project)
                .thenCompose(base -> context.role() == Role.AGGREGATOR
                        ? keepKey(access.forModels()).thenApply(kept -> DatasetSize.NONE)
                        : keepKey(access)
                                .thenCompose(kept -> ciphers(access, recipe))
                                .thenCompose(ciphers -> context.outcomes()
                                        .checkedDatasets
                                        .get(context.project(), () -> fetchAll(project, codec(ciphers)))));
    }

    /** Opens a public model, and returns its preprocessing files by name. */
    CompletionStage<Map<String, byte[]>> tokenizerFiles(Recipe recipe) {
        Map<String, BlobRef> files = ((ModelManifest) Recipes.model(recipe)).preprocessing();
        return open(recipe)
                .thenCompose(opened -> Sequentially.each(
                        List.copyOf(files.entrySet()),
                        file -> blob(file.getValue().id(), file.getValue().size())
                                .thenApply(content -> Map.entry(file.getKey(), content))))
                .thenApply(read -> read.stream().collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)));
    }

    /** An opened key in memory is no substitute for the copy on disk. */
    private CompletionStage<Void> keepKey(ProjectAccess access) {
        return access.keys()
                .map(id -> Duty.done(blob(id, ProjectCiphers.MAX_SHARES_BYTES)))
                .orElse(Duty.NOTHING);
    }

    CompletionStage<Parameters> latestModel(ProjectState.Founded project) {
        Recipe recipe = project.terms().recipe();
        return modelCipher(RoundPolicies.access(project), recipe)
                .thenCompose(cipher -> parameters(project.base(), recipe, cipher));
    }

    private CompletionStage<DatasetSize> fetchAll(ProjectState.Founded project, ShardCodec codec) {
        Recipe recipe = project.terms().recipe();
        OwnerData data = project.terms().ownerData().orElseThrow();
        // Opening the model comes first: it refuses frozen weights that are too large for this machine.
        return open(recipe)
                .thenCompose(opened -> keepFrozenWeights(recipe))
                .thenCompose(kept -> Sequentially.each(data.shards(), id -> keep(id, codec, project)))
                .thenCompose(shards -> keep(data.validation(), codec, project)
                        .thenApply(validation -> DatasetSize.of(shards, validation, data.reproducible())));
    }

    /** Checks one shard and returns its examples' costs. A decoded shard in memory is no substitute for the copy on disk. */
    private CompletionStage<DatasetSize.Costs> keep(BlobId id, ShardCodec codec, ProjectState.Founded project) {
        copies.requireRoom();
        ModelDefinition model = Recipes.model(project.terms().recipe());
        return blob(id, codec.maxBytes(model))
                .thenApply(bytes -> codec.decodeFor(project.owner(), bytes, model)
                        .orElseThrow(() -> codec.decode(bytes, model).isPresent() ? foreign(id) : malformed(id)))
                .thenApply(examples -> DatasetSize.costs(model, examples));
    }

    /** OWNED-26: the project's models would reveal the data of somebody who never agreed to it. */
    private static RefusedException foreign(BlobId id) {
        return new RefusedException(
                NO_DATA,
                "the shard " + id + " was encrypted for the projects of another owner",
                "join another project; an owner must upload its data with its own identity");
    }

    private CompletionStage<Void> keepFrozenWeights(Recipe recipe) {
        List<BlobRef> frozen = Recipes.model(recipe) instanceof ModelManifest manifest
                ? List.copyOf(manifest.frozen().values())
                : List.of();
        return Duty.done(Sequentially.each(frozen, weights -> Duty.done(blob(weights.id(), weights.size()))));
    }

    /** Protects the copies of a project's data from the end of another project that has the same data. */
    public static void retain(ParticipantContext context, ProjectTerms terms) {
        terms.ownerData().ifPresent(data -> context.outcomes().datasetsInUse.put(context.project(), data));
    }

    /** Also removes the copies of the project's published models. */
    public void discard(ProjectState.Founded project) {
        discard(project.terms());
        project.models().forEach(copies::remove);
    }

    /** Removes the copies of the project's data, and a solver's trace. Frozen weights stay for other projects (DURABLE-02). */
    public void discard(ProjectTerms terms) {
        terms.ownerData().ifPresent(data -> {
            context.outcomes().checkedDatasets.forget(context.project());
            Map<ProcessId, OwnerData> inUse = context.outcomes().datasetsInUse;
            inUse.remove(context.project());
            Set<BlobId> unused = new HashSet<>(data.blobs());
            inUse.values().forEach(other -> other.blobs().forEach(unused::remove));
            unused.forEach(copies::remove);
            RoundUpdates.clear(context, terms.solvers());
        });
        terms.recipe().manifest().ifPresent(model -> model.blobs().forEach(copies::removeIfDiskIsLow));
        new TraceStore(context.store(), context.project(), context.me()).clear();
    }

    /** The models that a task starts from, once the trainer has the frozen weights too. */
    public CompletionStage<RoundStart> open(TaskTerms terms) {
        return modelCipher(RoundPolicies.access(terms), terms.recipe())
                .thenCompose(unlocked -> open(terms.recipe()))
                .thenCompose(opened -> start(terms));
    }

    /** The same for averaging, which needs no trainer. */
    public CompletionStage<RoundStart> start(TaskTerms terms) {
        return modelCipher(RoundPolicies.access(terms), terms.recipe())
                .thenCompose(cipher -> RoundStart.load(terms, cipher, id -> startingModel(id, terms, cipher)));
    }

    private CompletionStage<Parameters> startingModel(BlobId id, TaskTerms terms, BlobCipher cipher) {
        UpdateFormat format = Recipes.updateFormat(terms);
        return context.outcomes()
                .starts
                .get(
                        new SharedResults.Start(id, cipher, Recipes.model(terms.recipe()), format),
                        () -> parameters(id, terms.recipe(), cipher)
                                .thenApply(base -> Optional.of(base)
                                        .filter(format::acceptsStart)
                                        .orElseThrow(() -> malformed(id))));
    }

    /** A training shard or the validation shard of a task. */
    public CompletionStage<Examples> shard(TaskTerms terms, BlobId id) {
        ModelDefinition model = Recipes.model(terms.recipe());
        return codec(terms)
                .thenCompose(codec -> context.outcomes()
                        .shards
                        .get(new SharedResults.Shard(id, codec, model), () -> decode(id, codec, model)));
    }

    public CompletionStage<Examples> validation(TaskTerms terms) {
        return shard(terms, terms.assignment().orElseThrow().validation());
    }

    public CompletionStage<Salt> runKey(TaskState.Evidence evidence, Identity solver) {
        return codec(evidence.terms())
                .thenApply(codec -> codec.runKey(
                        Tables.at(evidence.solutions(), solver),
                        evidence.sample(solver).orElseThrow()));
    }

    /** OWNED-09: the result of the work or, if it fails for lack of data, that of the abstention. */
    public <T> CompletionStage<T> orAbstain(CompletionStage<T> work, Supplier<CompletionStage<T>> abstention) {
        return work.exceptionallyCompose(failure -> {
            if (Causes.of(failure) instanceof RefusedException refused
                    && refused.code().equals(NO_DATA)) {
                context.tell(new WorkEvent.Troubled("abstaining from this round at no cost: " + refused.detail()));
                return abstention.get();
            }
            return CompletableFuture.failedFuture(failure);
        });
    }

    /** If opening fails, fetching the frozen weights tells whether the owner or this machine is at fault. */
    private CompletionStage<Void> open(Recipe recipe) {
        ModelDefinition model = Recipes.model(recipe);
        return context.trainer()
                .warmUp(model)
                .exceptionallyCompose(failure -> Causes.of(failure) instanceof TrainingException
                        ? CompletableFuture.failedFuture(failure)
                        : keepFrozenWeights(recipe)
                                .thenCompose(kept -> context.trainer().warmUp(model)));
    }

    private CompletionStage<Parameters> parameters(BlobId id, Recipe recipe, BlobCipher cipher) {
        return blob(id, Parameters.size(context.trainer().parameterCount(Recipes.model(recipe))) + cipher.overhead())
                .thenApply(bytes -> cipher.decrypt(bytes)
                        .flatMap(ParticipantContext::parameters)
                        .orElseThrow(() -> malformed(id)));
    }

    private CompletionStage<Examples> decode(BlobId id, ShardCodec codec, ModelDefinition model) {
        return blob(id, codec.maxBytes(model))
                .thenApply(bytes -> codec.decode(bytes, model).orElseThrow(() -> malformed(id)));
    }

    private CompletionStage<ShardCodec> codec(TaskTerms terms) {
        return ciphers(RoundPolicies.access(terms), terms.recipe()).thenApply(this::codec);
    }

    private ShardCodec codec(ProjectCiphers ciphers) {
        return new ShardCodec(ciphers.data().key(), context.outcomes().localShards);
    }

    /** Completes at once unless the project is confidential; the source of its data does not matter. */
    public CompletionStage<BlobCipher> modelCipher(ProjectAccess access, Recipe recipe) {
        return ciphers(access.forModels(), recipe).thenApply(ProjectCiphers::models);
    }

    private CompletionStage<ProjectCiphers> ciphers(ProjectAccess access, Recipe recipe) {
        if (access.keys().isEmpty()) {
            return CompletableFuture.completedFuture(ProjectCiphers.PUBLIC);
        }
        return context.outcomes()
                .ciphers
                .get(new SharedResults.Reader(context.me(), access), () -> unlock(access))
                .thenApply(ciphers -> {
                    equipTrainer(ciphers.models(), recipe);
                    return ciphers;
                });
    }

    private void equipTrainer(BlobCipher cipher, Recipe recipe) {
        if (cipher.encrypts()) {
            ModelDefinition model = Recipes.model(recipe);
            BlobSource stored = copies.orElse(context.network(), context.executor());
            context.outcomes()
                    .trainerViews
                    .putIfAbsent(context.project(), shared -> DecryptingTrainer.of(shared, model, cipher, stored));
        }
    }

    private CompletionStage<ProjectCiphers> unlock(ProjectAccess access) {
        return blob(access.keys().orElseThrow(), ProjectCiphers.MAX_SHARES_BYTES)
                .thenCompose(shares -> ProjectCiphers.open(
                        context.network(), context.key(), shares, access.confidentialOwner(), context.executor()))
                .thenApply(ciphers -> ciphers.orElseThrow(() -> new RefusedException(
                        NO_DATA,
                        "the owner's data is not encrypted to a key of "
                                + context.me().brief(),
                        "join another project")));
    }

    private CompletionStage<byte[]> blob(BlobId id, long maxBytes) {
        return CompletableFuture.supplyAsync(() -> copies.load(id), context.executor())
                .thenCompose(copy -> copy.isPresent()
                        ? CompletableFuture.completedFuture(copy)
                        : context.outcomes()
                                .downloads
                                .get(
                                        new SharedResults.Download(id, maxBytes),
                                        () -> context.fetch(id, maxBytes, bytes -> {
                                            copies.save(id, bytes);
                                            return Optional.of(bytes);
                                        })))
                .thenApply(found -> found.orElseThrow(() -> missing(id)));
    }

    public static RefusedException missing(BlobId id) {
        return new RefusedException(
                NO_DATA,
                "the owner's blob " + id + " is missing or too large",
                "ask the project's owner to upload it again");
    }

    public static RefusedException malformed(BlobId id) {
        return new RefusedException(
                NO_DATA,
                "the owner's blob " + id + " is malformed or does not fit the model",
                "ask the project's owner to create the project again");
    }
}
