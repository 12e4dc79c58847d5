package computer.autonet.engine.market;

import computer.autonet.client.NetworkClient;
import computer.autonet.port.market.FunctionRuntime;
import computer.autonet.port.market.MarketFunction;
import computer.autonet.port.market.MarketModel;
import computer.autonet.port.training.BlobSource;

/** Opens any {@link MarketFunction}, for providers, jurors and buyers alike. */
public final class FunctionLoader {
    private FunctionLoader() {}

    /** It may block. {@code client} reads the logs of programs. */
    public static MarketModel load(
            MarketFunction function, MarketModel.Loader models, BlobSource blobs, NetworkClient client) {
        if (function instanceof MarketFunction.Model model) {
            return models.load(model.manifest(), model.parameters(blobs), blobs);
        }
        FunctionRuntime runtime = FunctionRuntime.installed();
        return function instanceof MarketFunction.RowProgram program
                ? runtime.open(program, blobs)
                : runtime.resolver(new GatewayProgramLogs(client));
    }
}
