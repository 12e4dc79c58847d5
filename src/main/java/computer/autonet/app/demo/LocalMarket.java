package computer.autonet.app.demo;

import com.typesafe.config.Config;
import computer.autonet.adapter.work.WorkFolder;
import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.Subscription;
import computer.autonet.client.market.MarketClient;
import computer.autonet.codec.KnownVersions;
import computer.autonet.engine.market.InferenceProvider;
import computer.autonet.engine.market.PublishedModels;
import computer.autonet.engine.work.Stake;
import computer.autonet.engine.work.WorkEngine;
import computer.autonet.engine.work.training.DatasetUpload;
import computer.autonet.engine.work.training.Duties;
import computer.autonet.engine.work.training.WorkListener;
import computer.autonet.ml.inference.MarketModelLoader;
import computer.autonet.ml.model.RandomExamples;
import computer.autonet.ml.training.DispatchingTrainer;
import computer.autonet.port.training.BoostedFamily;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.SavedModel;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.Founding;
import computer.autonet.protocol.court.CourtCommand;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.learning.Aggregation;
import computer.autonet.protocol.market.MarketTerms;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.project.OwnerData;
import computer.autonet.protocol.project.PhaseTimes;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectEvent;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.task.Safeguards;
import computer.autonet.protocol.trial.CourtTerms;
import computer.autonet.service.node.Node;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** A one-node network with a published model, a market and one provider. Its keys are public: for benchmarks and tests only. */
public final class LocalMarket implements AutoCloseable {
    public static final Amount PRICE = Amount.parseTokens("0.0001");

    private static final List<String> NAMES = List.of(
            "owner",
            "buyer",
            "provider",
            "rival",
            "solver",
            "aggregator",
            "coordinator-1",
            "coordinator-2",
            "coordinator-3");
    private static final long PATIENCE_MILLIS = 600_000;
    private static final int EXAMPLES = 16;

    private final Node node;
    private final ExecutorService threads = Executors.newFixedThreadPool(2);
    private final PublishedModels models;
    private final MarketClient market;
    private final InferenceProvider provider;

    /** Publishes the model after one tiny step on random data, because a market sells only published rounds. */
    public LocalMarket(Config config, SavedModel model, Duration answerTime, Duration window) {
        node = Node.start(config, genesis(), DispatchingTrainer.withThreads(1));
        try {
            await(node.joined());
            ProcessId project = publish(model, Path.of(config.getString("autonet.data-dir"), "work"));
            market = create(node.client(), key("owner"), project, answerTime, window);
            models = new PublishedModels(new MarketModelLoader(node.trainer(), 1));
            provider = new InferenceProvider(
                            market,
                            key("provider"),
                            new InferenceProvider.Listing(PRICE, Amount.ofTokens(1_000), 20, 0),
                            models,
                            threads,
                            line -> {})
                    .start();
        } catch (RuntimeException e) {
            threads.shutdownNow();
            node.close();
            throw e;
        }
    }

    /** Creates a court without jurors, and a market that pays the owner a royalty of a fifth. */
    public static MarketClient create(
            NetworkClient client, SigningKey owner, ProcessId project, Duration answerTime, Duration window) {
        var procedure =
                new CourtTerms(3, Amount.ofTokens(1), Amount.ofTokens(5), 1, PATIENCE_MILLIS, PATIENCE_MILLIS, 1, 0);
        ProcessId court =
                found(client, owner, new CourtCommand.Found(owner.identity(), "inference", procedure), Amount.ZERO);
        return MarketClient.create(
                client,
                owner,
                new MarketTerms(
                        project,
                        court,
                        Law.WHOLE / 5,
                        owner.identity().address(),
                        Optional.empty(),
                        Amount.ZERO,
                        answerTime.toMillis(),
                        window.toMillis(),
                        Optional.empty(),
                        false,
                        List.of(),
                        Optional.empty()));
    }

    /** The keys owner, buyer, provider and rival have money. */
    public static Ed25519Key key(String name) {
        return Ed25519Key.ofSeed(Hash.digest("autonet/local-market/" + name).toArray());
    }

    private static Genesis genesis() {
        SortedMap<Identity, Amount> funds = new TreeMap<>();
        NAMES.forEach(name -> funds.put(key(name).identity(), Amount.ofTokens(10_000)));
        return new Genesis(
                "local-market",
                KnownVersions.latest().with(Parameter.BEACON_TIME, PATIENCE_MILLIS),
                1,
                funds,
                Tables.empty(),
                key("treasury").identity(),
                List.of(key("owner").identity()));
    }

    private ProcessId publish(SavedModel model, Path work) {
        NetworkClient client = node.client();
        SigningKey owner = key("owner");
        ExampleSchema schema = model.manifest().schema();
        OwnerData data = await(new DatasetUpload(client, owner, threads)
                .upload(
                        1,
                        shard -> RandomExamples.of(schema, EXAMPLES, 1),
                        RandomExamples.of(schema, EXAMPLES, 2),
                        List.of()));
        model.blobs().forEach(blob -> await(client.putBlob(owner, blob)));
        ProjectTerms terms = ProjectTerms.withOwnerData(
                "served",
                new TrainingPlan(model.manifest(), 1, 1, 2, 1, 1).toRecipe(),
                model.id(),
                1,
                Amount.ofTokens(1),
                1,
                3,
                3,
                PhaseTimes.each(PATIENCE_MILLIS),
                0,
                data.withSchedule(true, false));
        if (BoostedFamily.shapeOf(model.manifest()).isPresent()) {
            terms = terms.with(new Safeguards(false, Aggregation.APPEND, Optional.empty(), List.of()));
        }
        ProcessId project = found(client, owner, new ProjectCommand.Found(owner.identity(), terms), terms.reward());
        awaitEvent(project, Event.class);
        try (var engine = new WorkEngine(
                client, node.trainer(), new WorkFolder(work), threads, node.awareness()::fresh, WorkListener.NONE)) {
            engine.solver(key("solver"), project, Stake.USUAL, Duties.OWED);
            engine.aggregator(key("aggregator"), project, Stake.USUAL, Duties.OWED);
            NAMES.stream()
                    .filter(name -> name.startsWith("coordinator"))
                    .forEach(name -> engine.coordinator(key(name), project, Stake.USUAL, Duties.OWED));
            awaitEvent(project, ProjectEvent.Completed.class);
        }
        return project;
    }

    private void awaitEvent(ProcessId project, Class<? extends Event> type) {
        var seen = new CompletableFuture<Void>();
        try (Subscription watch = node.client()
                .watch(
                        project,
                        0,
                        entry -> entry.draft().events().forEach(event -> {
                            if (type.isInstance(event)) {
                                seen.complete(null);
                            } else if (event instanceof ProjectEvent.Paused paused) {
                                seen.completeExceptionally(
                                        new IllegalStateException("the project paused: " + paused.reason()));
                            }
                        }))) {
            await(seen.orTimeout(PATIENCE_MILLIS, TimeUnit.MILLISECONDS));
        }
    }

    private static ProcessId found(NetworkClient client, SigningKey owner, Founding founding, Amount funds) {
        return await(client.submit(
                        owner,
                        await(client.network())
                                .owned(Kind.ACCOUNT, owner.identity().address()),
                        new AccountCommand.Create(founding, funds, Asset.ATN)))
                .created()
                .get(0);
    }

    private static <T> T await(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }

    public Node node() {
        return node;
    }

    public MarketClient market() {
        return market;
    }

    /** Brings the provider back after a missed request, as {@code market serve} does. */
    public synchronized void refreshProvider() {
        provider.refresh();
    }

    @Override
    public void close() {
        provider.close();
        threads.shutdownNow();
        models.close();
        node.close();
    }
}
