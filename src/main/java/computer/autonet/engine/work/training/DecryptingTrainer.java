package computer.autonet.engine.work.training;

import computer.autonet.base.BlobId;
import computer.autonet.client.encryption.BlobCipher;
import computer.autonet.port.training.BlobRef;
import computer.autonet.port.training.BlobSource;
import computer.autonet.port.training.CpuReference;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.EnvironmentModel;
import computer.autonet.port.training.Examples;
import computer.autonet.port.training.ModelDefinition;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.ModelSpec;
import computer.autonet.port.training.TrainedSegment;
import computer.autonet.port.training.Trainer;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.port.training.TrainingPoint;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * Runs a model whose frozen weights are stored encrypted (OWNED-23). The trainer below is shared between projects and caches open models
 * by manifest. It gets the weights under secret names, so that a stranger's copy of the public manifest never finds the open model.
 */
public final class DecryptingTrainer implements Trainer {
    private final Trainer trainer;
    private final BlobCipher cipher;
    private final BlobSource stored;
    private final Map<BlobId, BlobRef> storedByName = new ConcurrentHashMap<>();

    private DecryptingTrainer(Trainer shared, BlobCipher cipher, BlobSource stored) {
        this.cipher = cipher;
        this.stored = stored;
        this.trainer = shared.withBlobs(named -> {
            BlobRef blob = Objects.requireNonNull(storedByName.get(named.id()));
            return stored.read(blob)
                    .thenApply(bytes -> cipher.decrypt(bytes).orElseThrow(() -> OwnerDataset.malformed(blob.id())));
        });
    }

    /** {@code shared} itself unless the model has encrypted frozen weights, which are then read from {@code stored}. */
    public static Trainer of(Trainer shared, ModelDefinition model, BlobCipher cipher, BlobSource stored) {
        return cipher.encrypts()
                        && model instanceof ModelManifest manifest
                        && !manifest.frozen().isEmpty()
                ? new DecryptingTrainer(shared, cipher, stored)
                : shared;
    }

    private ModelManifest renamed(ModelManifest manifest) {
        Map<String, BlobRef> frozen = new TreeMap<>();
        manifest.frozen().forEach((file, blob) -> {
            BlobId name = cipher.secretName(blob.id());
            storedByName.put(name, blob);
            frozen.put(file, new BlobRef(name, Math.max(0, blob.size() - cipher.overhead())));
        });
        return manifest.withFiles(frozen, manifest.preprocessing());
    }

    private ModelDefinition definition(ModelDefinition model) {
        return model instanceof ModelManifest manifest ? renamed(manifest) : model;
    }

    private TrainingPlan plan(TrainingPlan plan) {
        return EncryptedModels.withModel(plan, definition(plan.model()));
    }

    @Override
    public Optional<CpuReference> reference(ModelDefinition model) {
        return trainer.reference(definition(model))
                .map(cpu -> cpu.withTrainer(new DecryptingTrainer(cpu.trainer(), cipher, stored)));
    }

    @Override
    public int parameterCount(ModelDefinition model) {
        return trainer.parameterCount(model);
    }

    @Override
    public float[] initial(ModelDefinition model, long seed) {
        return trainer.initial(definition(model), seed);
    }

    @Override
    public CompletionStage<Trained> train(TrainingPlan recipe, float[] base, Examples examples, Watcher watcher) {
        return trainer.train(plan(recipe), base, examples, watcher);
    }

    @Override
    public CompletionStage<TrainingPoint> advance(TrainingPlan recipe, TrainingPoint from, Examples examples) {
        return trainer.advance(plan(recipe), from, examples);
    }

    @Override
    public CompletionStage<TrainedSegment> segment(TrainingPlan recipe, TrainingPoint from, Examples examples) {
        return trainer.segment(plan(recipe), from, examples);
    }

    @Override
    public CompletionStage<Measured> measure(ModelDefinition model, float[] parameters, Examples examples) {
        return trainer.measure(definition(model), parameters, examples);
    }

    @Override
    public CompletionStage<Predicted> predict(ModelSpec model, float[] parameters, float[][] inputs) {
        return trainer.predict(model, parameters, inputs);
    }

    @Override
    public CompletionStage<float[][]> predict(ModelManifest model, float[] parameters, EncodedExamples inputs) {
        return trainer.predict(renamed(model), parameters, inputs);
    }

    @Override
    public <T> CompletionStage<T> withEnvironment(ModelManifest model, Function<EnvironmentModel, T> work) {
        return trainer.withEnvironment(renamed(model), work);
    }

    @Override
    public CompletionStage<Duration> stepTime(TrainingPlan recipe) {
        return trainer.stepTime(plan(recipe));
    }

    @Override
    public CompletionStage<Duration> exampleTime(TrainingPlan recipe) {
        return trainer.exampleTime(plan(recipe));
    }

    @Override
    public CompletionStage<Void> warmUp() {
        return trainer.warmUp();
    }

    @Override
    public CompletionStage<Void> warmUp(ModelDefinition model) {
        return trainer.warmUp(definition(model));
    }
}
