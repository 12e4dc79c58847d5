package computer.autonet.service.batch;

import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.engine.batch.RowIdentity;
import computer.autonet.ml.inference.MarketJson;
import computer.autonet.port.training.ModelManifest;
import java.util.Optional;

/** Says which rows of a model have the same answer (BATCH-12). */
final class RowIdentities {
    private RowIdentities() {}

    /** Give the model that the user named: its function for extended requests has the same answers to plain ones (LLAMA-21). */
    static RowIdentity of(JobModel model) {
        Hash function = Hash.digest(String.join(
                " ",
                model.id().toHex(),
                model.definition() instanceof ModelManifest manifest
                        ? manifest.id().toString()
                        : "",
                model.function().map(local -> local.function().id().toString()).orElse("")));
        return model.generates()
                ? new RowIdentity(
                        function,
                        input -> withGrammarVersion(withIdleSeed(input, 0)),
                        Optional.of(input -> MarketJson.read(input).path("seed").asLong()))
                : RowIdentity.of(function);
    }

    /** Empty for a built-in network, whose answers are not kept: it serves to try a market out. */
    static Optional<RowIdentity> ofPurchase(JobModel model) {
        return Optional.of(model)
                .filter(each -> each.definition() instanceof ModelManifest)
                .map(RowIdentities::of);
    }

    /** The retired function for extended requests had other answers to the same grammar. */
    private static Bytes withGrammarVersion(Bytes input) {
        return MarketJson.read(input) instanceof ObjectNode request && request.has("grammar")
                ? MarketJson.write(request.put("requests", 3))
                : input;
    }

    /** Greedy decoding draws no random number, so a prompt keeps its answer when it moves to another row. */
    static Bytes withIdleSeed(Bytes input, long seed) {
        return MarketJson.read(input) instanceof ObjectNode request
                        && request.path("temperature").isNumber()
                        && request.get("temperature").doubleValue() == 0
                        && request.path("seed").canConvertToLong()
                ? MarketJson.write(request.put("seed", seed))
                : input;
    }
}
