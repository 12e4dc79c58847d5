package computer.autonet.ml.inference;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.ml.language.LanguageModels;
import computer.autonet.port.market.MarketModel;
import computer.autonet.port.market.PretrainedHead;
import computer.autonet.port.training.BlobOrigin;
import computer.autonet.port.training.BlobSource;
import computer.autonet.port.training.ModelDefinition;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.ModelPredictor;
import computer.autonet.port.training.ModelSpec;
import computer.autonet.port.training.SavedModel;
import computer.autonet.protocol.learning.Parameters;
import java.util.List;

/** Opens any published model for a market. Built-in networks run on {@code builtIn}. */
public record MarketModelLoader(ModelPredictor builtIn, int threads) implements MarketModel.Loader {
    @Override
    public MarketModel load(ModelDefinition definition, Parameters parameters, BlobSource blobs) {
        if (definition instanceof ModelSpec spec) {
            // Fails on a machine whose bits would differ from the jurors'.
            builtIn.warmUp().toCompletableFuture().join();
            return builtIn(spec, parameters.toArray());
        }
        return open((ModelManifest) definition, parameters, blobs, threads);
    }

    /** Opens a model of any family, which needs no other engine. */
    public static MarketModel open(ModelManifest manifest, Parameters parameters, BlobSource blobs, int threads) {
        return LanguageModels.generatesText(manifest)
                ? languageModel(manifest, parameters, blobs, threads)
                : predictor(download(manifest, parameters, blobs), threads);
    }

    /** The same for a model on this machine. */
    public static MarketModel open(SavedModel model, int threads) {
        return LanguageModels.generatesText(model.manifest())
                ? MarketGenerator.open(model, threads, BlobOrigin.LOCAL)
                : predictor(model, threads);
    }

    private static MarketModel predictor(SavedModel model, int threads) {
        return PretrainedHead.of(model.manifest())
                .map(head -> HeadPieces.open(head, model, threads))
                .orElseGet(() -> new MarketPredictor(model, threads));
    }

    /** Opens a model that {@link LanguageModels#generatesText}, which needs no other engine. */
    public static MarketModel languageModel(
            ModelManifest manifest, Parameters parameters, BlobSource blobs, int threads) {
        return MarketGenerator.open(download(manifest, parameters, blobs), threads, blobs.origin());
    }

    static SavedModel download(ModelManifest manifest, Parameters parameters, BlobSource blobs) {
        return new SavedModel(
                manifest,
                blobs.stream(manifest.frozen()).toCompletableFuture().join(),
                blobs.readAll(manifest.preprocessing()).toCompletableFuture().join(),
                parameters);
    }

    private MarketModel builtIn(ModelSpec spec, float[] parameters) {
        return (request, maxUnits, cancelled) -> {
            JsonNode samples = MarketJson.requireObject(MarketJson.read(request), "the request", "samples")
                    .path("samples");
            float[][] inputs = RequestInputs.batch(samples, maxUnits).stream()
                    .map(sample -> RequestInputs.pixels(sample, spec.pixels()))
                    .toArray(float[][]::new);
            float[][] outputs = builtIn.predict(spec, parameters, inputs)
                    .toCompletableFuture()
                    .join()
                    .probabilities();
            return new MarketModel.Output(
                    MarketJson.write(MarketPredictor.describe(
                            List.of(outputs), spec.schema().target(), List.of())),
                    inputs.length);
        };
    }
}
