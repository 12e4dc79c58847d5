package computer.autonet.ml.inference;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.port.market.MarketModel;
import computer.autonet.port.training.BlobSource;
import computer.autonet.port.training.ModelDefinition;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.ModelPredictor;
import computer.autonet.port.training.ModelSpec;
import computer.autonet.protocol.learning.Parameters;
import java.util.List;

/** The market's port for {@link ModelLoader}. It adds the built-in networks, which run on {@code builtIn}. */
public record MarketModelLoader(ModelPredictor builtIn, ModelLoader loader) implements MarketModel.Loader {
    /** On the CPU. */
    public MarketModelLoader(ModelPredictor builtIn, int threads) {
        this(builtIn, ModelLoader.cpu(threads));
    }

    /** Runs a model of a kind that the device lacks on the CPU, instead of refusing it. */
    public MarketModel.Loader orCpu() {
        var cpu = new MarketModelLoader(builtIn, loader.threads());
        return (definition, parameters, blobs) -> (definition instanceof ModelManifest manifest
                                && loader.supports(manifest)
                        ? this
                        : cpu)
                .load(definition, parameters, blobs);
    }

    @Override
    public MarketModel load(ModelDefinition definition, Parameters parameters, BlobSource blobs) {
        if (definition instanceof ModelSpec spec) {
            if (loader.device().isPresent()) {
                throw loader.unsupported("a built-in network");
            }
            // Fails on a machine whose bits would differ from the jurors'.
            builtIn.warmUp().toCompletableFuture().join();
            return builtIn(spec, parameters.toArray());
        }
        return loader.sold((ModelManifest) definition, parameters, blobs);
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
