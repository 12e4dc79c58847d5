package computer.autonet.ml.training;

import computer.autonet.ml.training.cpu1.PyTorchTrainer;
import computer.autonet.port.training.BlobSource;
import computer.autonet.port.training.CpuReference;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.EnvironmentModel;
import computer.autonet.port.training.Examples;
import computer.autonet.port.training.ModelDefinition;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.ModelSpec;
import computer.autonet.port.training.RawOutputs;
import computer.autonet.port.training.TrainableModel;
import computer.autonet.port.training.TrainedSegment;
import computer.autonet.port.training.Trainer;
import computer.autonet.port.training.TrainingException;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.port.training.TrainingPoint;
import computer.autonet.support.ProgressScope;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** The trainer of nodes and workers: built-in cpu-1 networks go to PyTorch, and manifests to their model family (SEAM-04). */
public final class DispatchingTrainer implements Trainer {
    private final Supplier<Trainer> builtIn;
    private final OpenModels models;
    private final BlobSource blobs;
    private final boolean cpuOnly;

    /** A trainer whose model families may use {@code threads} threads. */
    public DispatchingTrainer(Trainer builtIn, int threads) {
        this(() -> builtIn, new OpenModels(threads, ComputeEngine.CPU), BlobSource.of(List.of()));
    }

    private DispatchingTrainer(Supplier<Trainer> builtIn, OpenModels models, BlobSource blobs) {
        this(builtIn, models, blobs, false);
    }

    private DispatchingTrainer(Supplier<Trainer> builtIn, OpenModels models, BlobSource blobs, boolean cpuOnly) {
        this.cpuOnly = cpuOnly;
        this.builtIn = builtIn;
        this.models = models;
        this.blobs = blobs;
    }

    /** A trainer for work that nobody replays. It has no built-in networks, which need a pinned PyTorch. */
    public static DispatchingTrainer onDjl(int threads) {
        Supplier<Trainer> none = () -> {
            throw new TrainingException(
                    TrainingException.Reason.ENGINE_UNAVAILABLE,
                    "a built-in network needs class cpu-1",
                    "leave out --engine");
        };
        return new DispatchingTrainer(none, new OpenModels(threads, ComputeEngine.DJL), BlobSource.of(List.of()));
    }

    /** With PyTorch's libraries in the user's cache folder. Fails at once if the environment does not pin PyTorch. */
    public static DispatchingTrainer withThreads(int threads) {
        return new DispatchingTrainer(new PyTorchTrainer(PyTorchTrainer.defaultCache()), threads);
    }

    /** Like {@link #withThreads}, but the models that the device supports run there. */
    public static DispatchingTrainer onDevice(int threads, GuardedDevice device) {
        var builtIn = new PyTorchTrainer(PyTorchTrainer.defaultCache());
        var models = new OpenModels(threads, ComputeEngine.CPU, Optional.of(device), UnaryOperator.identity());
        return new DispatchingTrainer(() -> builtIn, models, BlobSource.of(List.of()));
    }

    /** For a caller without a stake: the environment is checked only when a built-in network is used. */
    public static DispatchingTrainer withLazyPyTorch(int threads) {
        return withLazyPyTorch(new OpenModels(threads, ComputeEngine.CPU));
    }

    /** Like {@link #withLazyPyTorch}, for one training: the work of all its roles reports to this thread's {@link ProgressScope}. */
    public static DispatchingTrainer withProgress(int threads) {
        return withProgress(threads, Optional.empty());
    }

    /** {@link #shutDown} closes the device. */
    public static DispatchingTrainer withProgress(int threads, Optional<GuardedDevice> device) {
        return withLazyPyTorch(new OpenModels(threads, ComputeEngine.CPU, device, ProgressScope::carryTo));
    }

    private static DispatchingTrainer withLazyPyTorch(OpenModels models) {
        return new DispatchingTrainer(
                () -> new PyTorchTrainer(PyTorchTrainer.defaultCache()), models, BlobSource.of(List.of()));
    }

    /** Applies {@code action} to each open model, and to each that is opened later. */
    public void setUpEach(BiConsumer<ModelManifest, TrainableModel> action) {
        models.setUpEach(action);
    }

    /** Drops the waiting work on manifests, and stops a running training after its segment.  */
    public void shutDown() {
        models.shutDown();
    }

    @Override
    public Trainer withBlobs(BlobSource source) {
        return new DispatchingTrainer(builtIn, models, source, cpuOnly);
    }

    @Override
    public Optional<CpuReference> reference(ModelDefinition model) {
        if (cpuOnly || !(model instanceof ModelManifest manifest)) {
            return Optional.empty();
        }
        return models.device()
                .filter(device -> device.supports(manifest))
                .map(device -> new CpuReference(
                        new DispatchingTrainer(builtIn, models, blobs, true),
                        () -> device.runs(manifest),
                        device::disable,
                        () -> device.requireRoom(manifest)));
    }

    private <T> CompletionStage<T> run(ModelManifest manifest, Function<TrainableModel, T> job) {
        return models.run(manifest, blobs, guarded(job));
    }

    private <T> Function<TrainableModel, T> guarded(Function<TrainableModel, T> job) {
        return open -> {
            if (open instanceof DeviceModel onDevice) {
                return cpuOnly ? job.apply(onDevice.cpu()) : onDevice.run(job);
            }
            return job.apply(open);
        };
    }

    @Override
    public int parameterCount(ModelDefinition model) {
        return model instanceof ModelManifest manifest
                ? manifest.parameterCount()
                : builtIn.get().parameterCount(model);
    }

    @Override
    public float[] initial(ModelDefinition model, long seed) {
        return model instanceof ModelManifest manifest
                ? run(manifest, open -> open.initial(seed))
                        .toCompletableFuture()
                        .join()
                : builtIn.get().initial(model, seed);
    }

    @Override
    public CompletionStage<Trained> train(TrainingPlan plan, float[] base, Examples examples, Watcher watcher) {
        return plan.model() instanceof ModelManifest manifest
                ? models.train(
                        manifest,
                        blobs,
                        guarded(open ->
                                new TracedTraining(open, plan, checked(manifest, examples, base)).from(base, watcher)))
                : builtIn.get().train(plan, base, examples, watcher);
    }

    @Override
    public CompletionStage<TrainingPoint> advance(TrainingPlan plan, TrainingPoint from, Examples examples) {
        return segment(plan, from, examples).thenApply(TrainedSegment::end);
    }

    @Override
    public CompletionStage<TrainedSegment> segment(TrainingPlan plan, TrainingPoint from, Examples examples) {
        return plan.model() instanceof ModelManifest manifest
                ? run(
                        manifest,
                        open -> new TracedTraining(
                                        open,
                                        plan,
                                        checked(manifest, examples, from.parameters(), from.first(), from.second()))
                                .segment(from))
                : builtIn.get().segment(plan, from, examples);
    }

    @Override
    public CompletionStage<Measured> measure(ModelDefinition model, float[] parameters, Examples examples) {
        return model instanceof ModelManifest manifest
                ? run(manifest, open -> open.evaluate(parameters, checked(manifest, examples, parameters)))
                : builtIn.get().measure(model, parameters, examples);
    }

    @Override
    public CompletionStage<RawOutputs> outputs(ModelManifest model, float[] parameters, Examples examples) {
        return models.run(
                model,
                blobs,
                open -> (open instanceof DeviceModel onDevice ? onDevice.cpu() : open)
                        .outputs(parameters, checked(model, examples, parameters)));
    }

    @Override
    public CompletionStage<Predicted> predict(ModelSpec model, float[] parameters, float[][] inputs) {
        return builtIn.get().predict(model, parameters, inputs);
    }

    @Override
    public CompletionStage<float[][]> predict(ModelManifest model, float[] parameters, EncodedExamples inputs) {
        return run(model, open -> open.predict(parameters, checked(model, inputs, parameters)));
    }

    @Override
    public <T> CompletionStage<T> withEnvironment(ModelManifest model, Function<EnvironmentModel, T> work) {
        return run(model, open -> {
            if (open instanceof EnvironmentModel rewarded) {
                return work.apply(rewarded);
            }
            throw new TrainingException(
                    TrainingException.Reason.RECIPE_INVALID,
                    model + " has no environment",
                    "create the project with train --environment");
        });
    }

    @Override
    public CompletionStage<Void> warmUp() {
        return builtIn.get().warmUp();
    }

    @Override
    public CompletionStage<Void> warmUp(ModelDefinition model) {
        return model instanceof ModelManifest manifest
                ? run(manifest, open -> open).thenAccept(open -> {})
                : builtIn.get().warmUp();
    }

    @Override
    public CompletionStage<Duration> stepTime(TrainingPlan plan) {
        return plan.model() instanceof ModelManifest manifest
                ? run(manifest, open -> TracedTraining.stepTime(open, plan))
                : builtIn.get().stepTime(plan);
    }

    @Override
    public CompletionStage<Duration> exampleTime(TrainingPlan plan) {
        return plan.model() instanceof ModelManifest manifest
                ? run(manifest, open -> ValidationTimer.exampleTime(open, manifest))
                : builtIn.get().exampleTime(plan);
    }

    private static EncodedExamples checked(ModelManifest model, Examples examples, float[]... vectors) {
        for (float[] vector : vectors) {
            if (vector.length != model.parameterCount()) {
                throw new TrainingException(
                        TrainingException.Reason.PARAMETERS_MISMATCH,
                        model + " has " + model.parameterCount() + " parameters, not " + vector.length,
                        "use parameters of that model");
            }
        }
        model.requireAccepts(examples);
        return (EncodedExamples) examples;
    }
}
