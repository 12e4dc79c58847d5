package computer.autonet.service.predict;

import computer.autonet.base.BlobId;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.client.Freshness;
import computer.autonet.client.court.BannedModels;
import computer.autonet.client.encryption.BlobCipher;
import computer.autonet.client.encryption.ProjectCiphers;
import computer.autonet.codec.Ids;
import computer.autonet.port.file.BoundedInput;
import computer.autonet.port.training.BlobRef;
import computer.autonet.port.training.BlobSource;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ImageSets;
import computer.autonet.port.training.InputBatch;
import computer.autonet.port.training.LazyBlobs;
import computer.autonet.port.training.ModelDefinition;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.ModelFiles;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.ModelSpec;
import computer.autonet.port.training.Quantization;
import computer.autonet.port.training.SavedModel;
import computer.autonet.port.training.TrainableModel;
import computer.autonet.protocol.learning.MalformedParameters;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.project.policy.RoundPolicies;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.Session;
import computer.autonet.v1.GetModelRequest;
import computer.autonet.v1.InferRequest;
import computer.autonet.v1.ListModelsRequest;
import computer.autonet.v1.Model;
import computer.autonet.v1.Prediction;
import computer.autonet.v1.Recipe;
import computer.autonet.v1.Sample;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** One published model, reached through a gateway. Its round is fixed, so that all batches are answered by the same model. */
public final class RemoteModel {
    private static final int MAX_PREPROCESSING_BYTES = 64 << 20;

    private final Session session;
    private final Model model;
    private final BlobCipher cipher;

    public RemoteModel(Session session, Model model) {
        this(session, model, BlobCipher.PLAIN);
    }

    /** @param cipher decrypts the files that {@link #download} and {@link #safetensors} fetch */
    public RemoteModel(Session session, Model model, BlobCipher cipher) {
        this.cipher = cipher;
        this.session = session;
        this.model = model;
    }

    /** The model of a round; 0 is the project's result. Refuses a confidential project, whose models nobody else can run. */
    public static RemoteModel find(Session session, String project, int round) {
        ProcessId id = session.process(Kind.PROJECT, project);
        var state = session.at(Freshness.RECENT).project(id);
        BannedModels.requireAllowed(state);
        if (RoundPolicies.access(state).isConfidential()) {
            throw ProjectCiphers.notServed();
        }
        return new RemoteModel(session, published(session, id, round));
    }

    /** For round 0 this is the best model so far, although a gateway returns the latest (GATE-10). */
    public static Model published(Session session, ProcessId project, int round) {
        var request =
                GetModelRequest.newBuilder().setProject(Ids.toProto(project)).setRound(round);
        Model model = session.await(session.gateway().getModel(request.build())).getModel();
        if (round != 0 || model.getRank() <= 1) {
            return model;
        }
        var all = ListModelsRequest.newBuilder().setProject(request.getProject());
        return session.await(session.gateway().listModels(all.build())).getModelsList().stream()
                .filter(each -> each.getRank() == 1)
                .findFirst()
                .orElse(model);
    }

    public static ModelDefinition definition(Model model) {
        Recipe recipe = model.getRecipe();
        return recipe.hasManifest()
                ? ModelManifest.parse(recipe.getManifest().getContent().toByteArray())
                : new ModelSpec(
                        ModelSpec.Architecture.ofLabel(recipe.getModel()),
                        recipe.getRows(),
                        recipe.getCols(),
                        recipe.getClasses());
    }

    public Model model() {
        return model;
    }

    /** The number of the predicted class of each input. */
    public List<Long> classify(String input, ImageSets images) {
        ModelDefinition definition = definition(model);
        if (definition instanceof ModelSpec spec) {
            return predict(Samples.read(input, images, spec)).stream()
                    .map(prediction -> (long) prediction.getLabel())
                    .toList();
        }
        Predictor predictor = predictor((ModelManifest) definition);
        if (predictor.labels().isEmpty()) {
            throw CliException.users(
                    "OPTIONS_INVALID", "the model predicts a number, not a class", "name a classifier");
        }
        List<Long> classes = new ArrayList<>();
        predictor.predict(
                ModelFiles.InputFile.of(Path.of(input)),
                note -> {},
                result -> classes.add((long) TrainableModel.mostProbable(result.output())));
        return classes;
    }

    /** Runs a built-in network. */
    public List<Prediction> predict(Samples samples) {
        int capacity = InputBatch.capacity(definition(model).schema().input());
        List<Prediction> predictions = new ArrayList<>();
        while (predictions.size() < samples.values().size()) {
            predictions.addAll(infer(samples.values().stream()
                    .skip(predictions.size())
                    .limit(capacity)
                    .map(RemoteModel::sample)
                    .toList()));
        }
        return predictions;
    }

    /** Fetches the preprocessing files, so that inputs are encoded here and only predicted by the gateway. */
    public Predictor predictor(ModelManifest manifest) {
        return new Predictor(
                manifest,
                preprocessing(manifest),
                inputs ->
                        infer(samples(inputs)).stream().map(RemoteModel::output).toArray(float[][]::new));
    }

    /** The model's parameters, or those of one layer of a built-in network, as named tensors. */
    public byte[] safetensors(Path canonical, Optional<String> layer) throws IOException {
        Parameters parameters = decode(BoundedInput.read(canonical, Parameters.size(Parameters.MAX_COUNT), "a model"));
        ModelDefinition definition = definition(model);
        if (definition instanceof ModelSpec spec) {
            var layers = spec.layers().stream()
                    .filter(each -> layer.map(each.name()::equals).orElse(true))
                    .toList();
            return ModelFiles.installed().safetensors(spec, layers, parameters);
        }
        return ModelFiles.installed().safetensors(download((ModelManifest) definition, parameters));
    }

    /** The trainable tensors of a manifest's model. */
    public List<TrainableModel.TensorShape> tensors() {
        var manifest = (ModelManifest) definition(model);
        return ModelFamily.named(manifest.family())
                .outline(manifest, frozen(manifest))
                .tensors();
    }

    /** Downloads the trained parameters, of which the model has {@code count}. */
    public Parameters parameters(int count) {
        return decode(session.awaitTransfer(
                cipher.download(session.client(), new BlobId(Ids.hash(model.getId())), Parameters.size(count))));
    }

    /** Downloads the other files that the model needs to run on this machine; large weights only on use, within the session. */
    public SavedModel download(ModelManifest manifest, Parameters parameters) {
        var saved = new SavedModel(manifest, frozen(manifest), preprocessing(manifest), parameters);
        return cipher.encrypts() ? saved.withPlainManifest() : saved;
    }

    private Map<String, byte[]> frozen(ModelManifest manifest) {
        return fetch(
                manifest.frozen(),
                Quantization.of(manifest).heldBytes(manifest.frozen()),
                Runtime.getRuntime().maxMemory() / 4 * 3);
    }

    public Map<String, byte[]> preprocessing(ModelManifest manifest) {
        return fetch(manifest.preprocessing(), BlobRef.totalSize(manifest.preprocessing()), MAX_PREPROCESSING_BYTES);
    }

    private static Parameters decode(byte[] encoded) {
        try {
            return Parameters.decode(encoded);
        } catch (MalformedParameters e) {
            throw CliException.users(
                    "MODEL_UNUSABLE", "the published blob is not a model: " + e.getMessage(), "ask for another round");
        }
    }

    private Map<String, byte[]> fetch(Map<String, BlobRef> blobs, long size, long limit) {
        if (size > limit) {
            throw CliException.users(
                    "MODEL_UNUSABLE",
                    "the model's files have " + (size >> 20) + " MiB, and the limit is " + (limit >> 20),
                    "use a smaller model; for frozen weights, raise AUTONET_HEAP");
        }
        Map<String, Supplier<byte[]>> sources = new HashMap<>();
        BlobSource network = blob -> cipher.download(session.client(), blob.id(), blob.size());
        BlobSource source = cipher.encrypts() ? network : network.cached();
        blobs.forEach((name, blob) -> sources.put(name, () -> session.awaitTransfer(source.read(blob))));
        return LazyBlobs.keptIfSmall(sources, blobs);
    }

    private List<Prediction> infer(List<Sample> samples) {
        var request = InferRequest.newBuilder()
                .setProject(model.getProject())
                .setRound(model.getRound())
                .addAllInputs(samples);
        List<Prediction> predictions =
                session.await(session.gateway().infer(request.build())).getPredictionsList();
        int classes = definition(model).schema().target().probabilities();
        if (predictions.size() != samples.size()
                || predictions.stream().anyMatch(each -> each.getProbabilitiesCount() != classes)) {
            throw CliException.ours(
                    "MODEL_UNUSABLE",
                    "the gateway's predictions do not match the request",
                    "ask another node with --gateway");
        }
        return predictions;
    }

    public static List<Sample> samples(EncodedExamples inputs) {
        return IntStream.range(0, inputs.count())
                .mapToObj(i -> sample(inputs, i))
                .toList();
    }

    /** One input as an inference request carries it. */
    public static Sample sample(EncodedExamples inputs, int index) {
        ExampleSchema.Input shape = inputs.schema().input();
        if (shape instanceof ExampleSchema.Pixels) {
            float[] pixels = new float[shape.maxBytes()];
            inputs.copyImage(index, pixels, 0);
            return sample(pixels);
        }
        var sample = Sample.newBuilder();
        shape.featurePart().ifPresent(features -> {
            IntStream.range(0, features.numeric()).forEach(k -> sample.addValues(inputs.numeric(index, k)));
            IntStream.range(0, features.categories().size()).forEach(k -> sample.addCodes(inputs.category(index, k)));
        });
        if (shape.textPart().isPresent()) {
            Arrays.stream(inputs.tokens(index)).forEach(sample::addCodes);
        }
        return sample.build();
    }

    public static Sample sample(float[] values) {
        var sample = Sample.newBuilder();
        for (float value : values) {
            sample.addValues(value);
        }
        return sample.build();
    }

    private static float[] output(Prediction prediction) {
        float[] probabilities = new float[prediction.getProbabilitiesCount()];
        for (int i = 0; i < probabilities.length; i++) {
            probabilities[i] = prediction.getProbabilities(i);
        }
        return probabilities.length == 0 ? new float[] {prediction.getValue()} : probabilities;
    }
}
