package computer.autonet.service.train.run;

import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.engine.batch.BatchPolicy;
import computer.autonet.engine.batch.BatchRow;
import computer.autonet.engine.batch.FramedPieces;
import computer.autonet.engine.batch.PieceFormat;
import computer.autonet.engine.batch.RowSpool;
import computer.autonet.ml.data.Cancellation;
import computer.autonet.ml.data.dataset.ImportedData;
import computer.autonet.ml.inference.BaseFunctions;
import computer.autonet.ml.inference.ModelLoader;
import computer.autonet.ml.training.DispatchingTrainer;
import computer.autonet.port.file.PathNames;
import computer.autonet.port.file.WorkingFolder;
import computer.autonet.port.market.MarketFunction;
import computer.autonet.port.market.PieceRows;
import computer.autonet.port.market.Pieces;
import computer.autonet.port.training.BlobOrigin;
import computer.autonet.port.training.BlobSource;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.MemoryAllowance;
import computer.autonet.port.training.SavedModel;
import computer.autonet.service.batch.BatchOrder;
import computer.autonet.service.batch.BatchPurchase;
import computer.autonet.service.batch.EarlierPurchases;
import computer.autonet.service.batch.PurchaseSummary;
import computer.autonet.service.batch.SoldWork;
import computer.autonet.service.train.TrainOption;
import computer.autonet.service.train.TrainingOutcome;
import computer.autonet.service.train.plan.JobPlanner;
import computer.autonet.service.train.plan.TrainingOrder;
import computer.autonet.support.UserError;
import computer.autonet.terminal.Session;
import java.io.IOException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** Buys the features of each distinct row, and then runs the usual local training on them (FUNC-06). */
public record FeatureTraining(
        TrainWorkflow workflow, DispatchingTrainer trainer, FeatureOptions options, BatchOrder order) {
    private static final int FIRST_ROWS = 4;
    private static final String EARLIER_DEFAULTS =
            "continue it with its command and that release's defaults, such as --max-tokens 128";

    /** A row's entry in a set or an index by hash. */
    private static final int INDEX_BYTES = 128;

    /** For the features of other data sets: about seven million rows of 384 values. */
    private static final long MAX_SAVED_BYTES = 10L << 30;

    public TrainingOutcome.Trained run(Path source) throws IOException, InterruptedException {
        var planner = JobPlanner.local(options.local());
        TrainWorkflow.Prepared prepared = workflow.prepare(source, planner, JobPlanner.Scaling.ON);
        RunFolder.requireNoneUnfinished(
                RunFolder.entries(options.folder()),
                prepared.order().fingerprint(),
                prepared.command(planner.settings()),
                run -> EARLIER_DEFAULTS);
        workflow.requireReplaceable(prepared.inputs());
        SavedModel initial = prepared.order().first().initial();
        BaseFunctions.Encoder encoder = BaseFunctions.frozenEncoder(initial)
                .orElseThrow(() -> new UserError(
                        "FLAG_INVALID",
                        "--buy-features needs a frozen text encoder or image backbone, which this "
                                + initial.manifest().family() + " model lacks",
                        "use a pretrained --model without --lora, or leave out --buy-features"));
        Path file;
        Optional<PurchaseSummary> purchase;
        try (var rows = new RowSpool()) {
            WorkingFolder.create(options.folder());
            file = featureFile(encoder, prepared.order().first().data(), rows);
            purchase = obtain(encoder, rows, file);
        }
        FeatureFile.retain(file, MAX_SAVED_BYTES)
                .forEach(old -> workflow.listener().line("deleted    %s, the least recently used features", old));
        try (var features = new FeatureFile(file, encoder.width())) {
            // The trials of a search and the refit differ only in their heads.
            trainer.setUpEach((manifest, model) -> {
                if (manifest.frozen().equals(initial.manifest().frozen())) {
                    features.supply(model);
                }
            });
            BoughtFeatures bought = features.summary();
            workflow.listener().info(bought.line());
            TrainingOutcome.Trained result = withJournal(journal(prepared.order(), features))
                    .embedded(
                            new TrainWorkflow.Prepared(
                                    prepared.order(), prepared.inputs().with(bought)),
                            planner);
            return result.with(
                    new TrainingOutcome.FeatureUse(file, purchase, bought, features.hits(), features.misses()));
        }
    }

    /** LEARN-18: an earlier release may have read the same files as other rows. */
    private void requireNoOtherPurchase(Session session, SoldWork work, RowSpool rows) {
        var earlier = new EarlierPurchases(order);
        if (earlier.exist() && !earlier.include(session, work, rows)) {
            throw new UserError(
                    "RUN_UNFINISHED",
                    "an earlier release left a purchase of other features unfinished in " + options.folder()
                            + ", so nothing was paid",
                    EARLIER_DEFAULTS + "; or delete its job-* folder");
        }
    }

    /** Adds the distinct rows to {@code rows}, and returns the place of their features. */
    private Path featureFile(BaseFunctions.Encoder encoder, ImportedData data, RowSpool rows) throws IOException {
        Hash name = Hash.digest(encoder.local().function().id() + " " + addDistinct(data, encoder.width(), rows));
        return FeatureFile.choose(options.folder(), name, order.check().orElse(BatchPolicy.DEFAULT_CHECK));
    }

    /** Unchecked features may be false, so no other training may continue from rounds that used them. */
    private Path journal(TrainingOrder training, FeatureFile features) {
        Hash run = Hash.digest(training.fingerprint() + " " + features.digest() + " "
                + PathNames.portable(workflow.locations().out().normalize()));
        return options.folder().resolve("train-" + run.brief());
    }

    private TrainWorkflow withJournal(Path journal) {
        TrainWorkflow.Locations given = workflow.locations();
        return new TrainWorkflow(
                workflow.listener(),
                workflow.importer(),
                trainer,
                new TrainWorkflow.Locations(given.out(), given.test(), Optional.of(journal), given.probe()));
    }

    /** Buys the features, unless an earlier run has saved them in the file. */
    private Optional<PurchaseSummary> obtain(BaseFunctions.Encoder encoder, RowSpool rows, Path file)
            throws IOException {
        if (FeatureFile.isComplete(file, rows.count(), encoder.width())) {
            workflow.listener().line("purchase   none: the features are in %s", file);
            return Optional.empty();
        }
        workflow.listener().status("buying the features");
        try (Session session = options.settings().get(TrainOption.GATEWAY).get()) {
            SoldWork work = work(encoder);
            requireNoOtherPurchase(session, work, rows);
            PurchaseSummary purchase = new BatchPurchase(session, order, workflow.listener()::relay)
                    .buyRows(work, rows, bought -> FeatureFile.write(file, bought));
            workflow.listener().line("purchase   %s ATN; %s", purchase.cost(), purchase.assurance());
            return Optional.of(purchase);
        }
    }

    /** Returns a hash of the rows that does not depend on their split or order. */
    private Hash addDistinct(ImportedData data, int width, RowSpool rows) {
        workflow.listener().status("listing the distinct rows");
        MemoryAllowance.require(
                "the index of the features",
                INDEX_BYTES * (data.trainingCount() + data.validation().count() + data.testCount()));
        Set<Hash> seen = new TreeSet<>();
        for (List<EncodedExamples> part : List.of(data.shards(), List.of(data.validation()), data.test())) {
            for (EncodedExamples set : part) {
                // In the order of their hashes, because a file may be sorted by its labels.
                SortedMap<Hash, Integer> byHash = new TreeMap<>();
                IntStream.range(0, set.count())
                        .forEach(i -> byHash.put(FeatureFile.key(PieceRows.features(set, i)), i));
                byHash.forEach((key, index) -> {
                    if (seen.add(key)) {
                        rows.add(new BatchRow(PieceRows.features(set, index), 1, Float.BYTES * width, Bytes.EMPTY));
                    }
                });
                Cancellation.check();
            }
        }
        MessageDigest digest = Hash.sha256();
        seen.forEach(key -> digest.update(key.toArray()));
        return Hash.of(digest.digest());
    }

    private SoldWork work(BaseFunctions.Encoder encoder) {
        var model = (MarketFunction.Model) encoder.local().function();
        // Without an origin the encoder uses the blobs that the training holds, and maps no second copy.
        BlobSource blobs = BlobSource.from(BlobOrigin.UNKNOWN, encoder.local().blobs());
        int threads = options.settings().get(TrainOption.THREADS);
        var format = new FramedPieces(
                new PieceFormat.Sizes(FIRST_ROWS, 1, Pieces.MAX_ROWS, Pieces.MAX_ROWS, FramedPieces.MAX_BYTES),
                PieceFormat.Unit.ROW,
                output -> PieceRows.floats(output)
                        .filter(values -> values.length == encoder.width())
                        .isPresent());
        return SoldWork.function(
                encoder.local(),
                format,
                () -> ModelLoader.cpu(threads).sold(model.manifest(), model.parameters(blobs), blobs));
    }
}
