package computer.autonet.gateway;

import computer.autonet.base.BlobId;
import computer.autonet.base.LruMap;
import computer.autonet.codec.Ids;
import computer.autonet.port.Blobs;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.InputBatch;
import computer.autonet.port.training.ModelDefinition;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.ModelPredictor;
import computer.autonet.port.training.ModelSpec;
import computer.autonet.protocol.learning.MalformedParameters;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.process.Code;
import computer.autonet.v1.InferRequest;
import computer.autonet.v1.InferResponse;
import computer.autonet.v1.Model;
import computer.autonet.v1.Prediction;
import computer.autonet.v1.Recipe;
import computer.autonet.v1.Sample;
import io.grpc.Status;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;

/** Answers batches of inputs with published models (GATE-11). */
public final class Inference {
    /** GATE-11: a batch that a gRPC message of 8 MiB carries, and that holds training up only for a moment. */
    public static final int MAX_BATCH = InputBatch.MAX_INPUTS;

    /**
     * GATE-11: values under way on a node, since batches wait for the one training thread: 64 MiB as they came and as many as
     * the predictor takes them. Eight of the largest batches, or a thousand of small images.
     */
    public static final int MAX_VALUES = 16 << 20;

    /** Decoded models kept; each has a few megabytes. */
    static final int MAX_MODELS = 8;

    /** GATE-11: bounds the cache of decoded models. Frozen weights do not count. */
    static final int MAX_PARAMETERS = 4 << 20;

    private final Models models;
    private final Blobs blobs;
    private final ModelPredictor predictor;
    private final Semaphore values = new Semaphore(MAX_VALUES);
    private final Map<BlobId, float[]> decoded = new LruMap<>(MAX_MODELS);
    private volatile boolean free = true;

    Inference(Models models, Blobs blobs, ModelPredictor predictor) {
        this.models = models;
        this.blobs = blobs;
        this.predictor = predictor;
    }

    void allowFree(boolean allowed) {
        free = allowed;
    }

    /** The refusal of a node that runs no models for free. */
    Optional<Problem> closed() {
        return free
                ? Optional.empty()
                : Optional.of(Problem.of(
                        Code.NOT_AUTHORISED,
                        "this node does not run models for free",
                        "use infer --market, or ask another node"));
    }

    /** OWNED-25. */
    static Problem confidential() {
        return Problem.of(
                Status.Code.FAILED_PRECONDITION,
                "MODEL_CONFIDENTIAL",
                "the project is confidential, so a gateway cannot read its models",
                "as its owner or a member, save the model with train --resume PROJECT --as NAME, then use predict");
    }

    CompletionStage<InferResponse> infer(InferRequest request) {
        closed().ifPresent(problem -> {
            throw problem;
        });
        if (request.getInputsCount() < 1 || request.getInputsCount() > MAX_BATCH) {
            throw Problem.of(
                    Code.INVALID_ARGUMENT,
                    "the request has " + request.getInputsCount() + " inputs",
                    "send 1 to " + MAX_BATCH + " inputs; split a larger batch");
        }
        int size = request.getInputsList().stream()
                .mapToInt(sample -> sample.getValuesCount() + sample.getCodesCount())
                .sum();
        if (!values.tryAcquire(size)) {
            throw Problem.of(
                    Code.FULL,
                    "this node is already processing inputs of " + MAX_VALUES + " values",
                    "repeat the request in a second, or ask another node");
        }
        CompletionStage<InferResponse> answer;
        try {
            answer = answer(request);
        } catch (RuntimeException e) {
            answer = CompletableFuture.failedFuture(e);
        }
        return answer.whenComplete((response, failure) -> values.release(size));
    }

    private CompletionStage<InferResponse> answer(InferRequest request) {
        return models.findOffered(request.getProject(), request.getRound())
                .thenCompose(model -> predict(model, request.getInputsList())
                        .thenApply(predictions -> InferResponse.newBuilder()
                                .setModel(model)
                                .addAllPredictions(predictions)
                                .build()));
    }

    private CompletionStage<List<Prediction>> predict(Model model, List<Sample> samples) {
        if (model.getConfidential()) {
            throw confidential();
        }
        var id = new BlobId(Ids.hash(model.getId()));
        if (model.getRecipe().hasManifest()) {
            return predict(
                    ModelManifest.parse(
                            model.getRecipe().getManifest().getContent().toByteArray()),
                    id,
                    samples);
        }
        ModelSpec spec = spec(model.getRecipe());
        float[][] inputs = InferenceMessages.pixels(spec, samples);
        return parameters(id, spec)
                .thenCompose(parameters -> predictor.predict(spec, parameters, inputs))
                .thenApply(predicted -> IntStream.range(0, inputs.length)
                        .mapToObj(i -> InferenceMessages.prediction(
                                predicted.classes()[i], predicted.probabilities()[i]))
                        .toList());
    }

    private CompletionStage<List<Prediction>> predict(ModelManifest manifest, BlobId id, List<Sample> samples) {
        if (manifest.parameterCount() > MAX_PARAMETERS) {
            throw Problem.of(
                    Status.Code.FAILED_PRECONDITION,
                    "MODEL_UNUSABLE",
                    "a gateway serves models of at most " + MAX_PARAMETERS + " trained parameters",
                    "run this one on your machine with predict");
        }
        return outputs(manifest, id, InferenceMessages.examples(manifest, samples))
                .thenApply(outputs -> Arrays.stream(outputs)
                        .map(InferenceMessages::prediction)
                        .toList());
    }

    /** The caller checks {@link #MAX_PARAMETERS}. */
    CompletionStage<float[][]> outputs(ModelManifest manifest, BlobId id, EncodedExamples inputs) {
        ModelPredictor fetching = predictor.withBlobs(blob -> blobs.bytes(blob.id(), blob.size()));
        return parameters(id, manifest).thenCompose(parameters -> fetching.predict(manifest, parameters, inputs));
    }

    private static ModelSpec spec(Recipe recipe) {
        return new ModelSpec(
                ModelSpec.Architecture.ofLabel(recipe.getModel()),
                recipe.getRows(),
                recipe.getCols(),
                recipe.getClasses());
    }

    private CompletionStage<float[]> parameters(BlobId id, ModelDefinition spec) {
        int count = predictor.parameterCount(spec);
        synchronized (decoded) {
            float[] known = decoded.get(id);
            if (known != null && known.length == count) {
                return CompletableFuture.completedFuture(known);
            }
        }
        return blobs.bytes(id, Math.toIntExact(Parameters.size(count))).thenApply(bytes -> {
            float[] values = decode(id, bytes, spec, count);
            synchronized (decoded) {
                decoded.put(id, values);
            }
            return values;
        });
    }

    private static float[] decode(BlobId id, byte[] bytes, ModelDefinition spec, int count) {
        String problem;
        try {
            Parameters parameters = Parameters.decode(bytes);
            if (parameters.count() == count) {
                return parameters.toArray();
            }
            problem = "it has " + parameters.count() + " parameters, " + spec + " has " + count;
        } catch (MalformedParameters e) {
            problem = String.valueOf(e.getMessage());
        }
        throw Problem.of(
                Status.Code.FAILED_PRECONDITION,
                "MODEL_UNUSABLE",
                "blob " + id + " is not a model of this project: " + problem,
                "ask for another round");
    }
}
