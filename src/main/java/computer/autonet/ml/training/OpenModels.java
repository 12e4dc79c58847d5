package computer.autonet.ml.training;

import computer.autonet.port.training.BlobRef;
import computer.autonet.port.training.BlobSource;
import computer.autonet.port.training.LazyBlobs;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.TrainableModel;
import computer.autonet.port.training.TrainingException;
import computer.autonet.support.DaemonThreads;
import computer.autonet.support.ProgressScope;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Opens manifests through their families, keeps the latest ones, and runs the work on them on one thread, except for concurrent trainings. */
final class OpenModels {
    /** A model with frozen weights takes hundreds of megabytes; one that was evicted is fetched and opened again. */
    private static final int MAX_OPEN = 4;
    /** An opened model holds its frozen weights at least once. Its family checks the rest. */
    private static final long MAX_FROZEN_BYTES = Runtime.getRuntime().maxMemory() / 4 * 3;
    /** Several models stay open only within this size: an encoder holds its weights as floats, and packed for both passes. */
    private static final long MAX_SHARED_BYTES = Runtime.getRuntime().maxMemory() / 6;

    /** Bounds memory: each waiting job holds its parameters. */
    private static final int QUEUE_SIZE = 256;

    /** The histograms, scores and vectors of the largest trees fit in this. */
    private static final long HEAP_PER_TRAINING = 3L << 29;

    /** What one such training leaves of a 2 GiB heap, for the rest of a node or worker. */
    private static final long RESERVED_HEAP = 1L << 29;

    private final int threads;
    private final ComputeEngine engine;
    private final Optional<GuardedDevice> device;
    private final Map<ModelManifest, CompletableFuture<TrainableModel>> models = new LinkedHashMap<>(MAX_OPEN, 1, true);
    private final ThreadPoolExecutor executor = pool(1);
    private final ThreadPoolExecutor concurrentTrainings;

    private final Executor jobs;
    private final Executor concurrentJobs;
    private final Executor loaders;
    private volatile BiConsumer<ModelManifest, TrainableModel> setup = (manifest, model) -> {};

    OpenModels(int threads, ComputeEngine engine) {
        this(threads, engine, Optional.empty(), UnaryOperator.identity());
    }

    /** @param context wraps each executor that opens or runs models */
    OpenModels(int threads, ComputeEngine engine, Optional<GuardedDevice> device, UnaryOperator<Executor> context) {
        this.device = device;
        this.jobs = context.apply(executor);
        this.loaders = context.apply(work -> DaemonThreads.start("autonet-model-loader", work));
        this.engine = engine;
        this.threads = threads;
        int atOnce = trainingsAtOnce(threads, Runtime.getRuntime().maxMemory());
        concurrentTrainings = atOnce < 2 ? executor : pool(atOnce);
        concurrentJobs = context.apply(concurrentTrainings);
    }

    static int trainingsAtOnce(int threads, long heapBytes) {
        return (int) Math.max(1, Math.min(threads, (heapBytes - RESERVED_HEAP) / HEAP_PER_TRAINING));
    }

    private static ThreadPoolExecutor pool(int size) {
        var pool = new ThreadPoolExecutor(
                size,
                size,
                1,
                TimeUnit.MINUTES,
                new ArrayBlockingQueue<>(QUEUE_SIZE),
                DaemonThreads.named("autonet-models"));
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    <T> CompletionStage<T> run(ModelManifest manifest, BlobSource blobs, Function<TrainableModel, T> work) {
        CompletableFuture<TrainableModel> model = model(manifest, blobs);
        Supplier<T> job = ProgressScope.carry(() -> work.apply(model.join()));
        return model.thenCompose(open -> submit(job));
    }

    /** As {@link #run}, but beside other trainings if the model allows it. */
    <T> CompletionStage<T> train(ModelManifest manifest, BlobSource blobs, Function<TrainableModel, T> work) {
        return model(manifest, blobs)
                .thenCompose(
                        model -> submit(model.trainsConcurrently() ? concurrentJobs : jobs, () -> work.apply(model)));
    }

    synchronized void setUpEach(BiConsumer<ModelManifest, TrainableModel> action) {
        setup = action;
        models.replaceAll((manifest, opening) -> opening.thenApply(model -> {
            action.accept(manifest, model);
            return model;
        }));
    }

    synchronized void shutDown() {
        concurrentTrainings.shutdownNow();
        executor.shutdownNow();
        models.clear();
        device.ifPresent(GuardedDevice::close);
    }

    Optional<GuardedDevice> device() {
        return device;
    }

    private synchronized CompletableFuture<TrainableModel> model(ModelManifest manifest, BlobSource blobs) {
        if (frozenBytes(manifest) > MAX_FROZEN_BYTES) {
            return CompletableFuture.failedFuture(new TrainingException(
                    TrainingException.Reason.ENGINE_UNAVAILABLE,
                    "the model has " + (frozenBytes(manifest) >> 20)
                            + " MiB of frozen weights, and this heap has room for " + (MAX_FROZEN_BYTES >> 20),
                    "raise AUTONET_HEAP, or use a smaller model"));
        }
        models.values().removeIf(CompletableFuture::isCompletedExceptionally);
        CompletableFuture<TrainableModel> model = models.computeIfAbsent(manifest, absent -> open(manifest, blobs));
        while (models.size() > MAX_OPEN || (models.size() > 1 && openBytes() > MAX_SHARED_BYTES)) {
            models.keySet().remove(models.keySet().iterator().next());
        }
        return model;
    }

    private long openBytes() {
        return models.keySet().stream().mapToLong(OpenModels::frozenBytes).sum();
    }

    private static long frozenBytes(ModelManifest manifest) {
        return BlobRef.totalSize(manifest.frozen());
    }

    private CompletableFuture<TrainableModel> open(ModelManifest manifest, BlobSource blobs) {
        return blobs.stream(manifest.frozen())
                .thenCompose(frozen -> frozen instanceof LazyBlobs
                        // Streamed weights are downloaded while the model is built, which must not hold up other
                        // models' work.
                        ? CompletableFuture.supplyAsync(() -> build(manifest, frozen), loaders)
                                .thenCompose(model -> submit(() -> place(manifest, model)))
                        : submit(() -> place(manifest, build(manifest, frozen))))
                .toCompletableFuture();
    }

    private TrainableModel place(ModelManifest manifest, TrainableModel model) {
        setup.accept(manifest, model);
        return device.isPresent() ? device.get().place(manifest, model) : engine.apply(model, threads);
    }

    private TrainableModel build(ModelManifest manifest, Map<String, byte[]> frozen) {
        TrainableModel model = ModelFamily.named(manifest.family()).open(manifest, frozen, threads);
        long count = model.tensors().stream()
                .mapToLong(TrainableModel.TensorShape::size)
                .sum();
        if (count != manifest.parameterCount()) {
            throw new TrainingException(
                    TrainingException.Reason.RECIPE_INVALID,
                    "the manifest declares " + manifest.parameterCount() + " parameters, and its model has " + count,
                    "create the model again with train");
        }
        return model;
    }

    private <T> CompletionStage<T> submit(Supplier<T> work) {
        return submit(jobs, work);
    }

    /** Completes on another thread, so that a caller's continuation never delays training. */
    private static <T> CompletionStage<T> submit(Executor jobs, Supplier<T> work) {
        try {
            return CompletableFuture.supplyAsync(work, jobs).whenCompleteAsync((result, failure) -> {});
        } catch (RejectedExecutionException e) {
            return CompletableFuture.failedFuture(new TrainingException(
                    TrainingException.Reason.TRAINER_BUSY,
                    QUEUE_SIZE + " jobs are waiting for the training thread",
                    "retry later, or move roles to another node",
                    e));
        }
    }
}
