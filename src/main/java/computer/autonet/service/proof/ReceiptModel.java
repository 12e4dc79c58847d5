package computer.autonet.service.proof;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.ml.inference.GenerationJson;
import computer.autonet.ml.inference.MarketJson;
import computer.autonet.port.market.MarketFunction;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.protocol.market.ModelName;
import computer.autonet.protocol.market.RowSubject;
import java.util.Map;
import java.util.Optional;

/**
 * The model that a receipt is about.
 *
 * @param name the buyer's claim
 * @param round present if it was bought at a project's market, whose providers sign the round, and not the description
 */
public record ReceiptModel(MarketFunction.Model function, Optional<ModelName> name, Optional<Round> round) {
    public record Round(ProcessId project, int number) {}

    /** What a leaf may name, with the manifest that computes it. Extended requests have a function of their own (LLAMA-21). */
    public Map<Hash, ModelManifest> subjects() {
        ModelManifest manifest = function.manifest();
        if (round.isPresent()) {
            return Map.of(RowSubject.ofProject(round.get().project, round.get().number), manifest);
        }
        if (!function.generates() || GenerationJson.isExtended(manifest)) {
            return Map.of(function.id().hash(), manifest);
        }
        var extended = new MarketFunction.Model(GenerationJson.extended(manifest), function.trained());
        return Map.of(function.id().hash(), manifest, extended.id().hash(), extended.manifest());
    }

    public ObjectNode toJson() {
        ObjectNode json = MarketJson.object();
        name.ifPresent(known -> json.put("name", known.name()).put("revision", known.revision()));
        json.put("hash", function.id().hash().toHex());
        function.trained().ifPresent(id -> json.put("parameters", id.hash().toHex()));
        round.ifPresent(
                known -> json.put("project", known.project.hash().toHex()).put("round", known.number));
        return json.put("description", ReceiptFields.base64(Bytes.of(function.toBytes())));
    }

    /** Reads only the fields from which the others follow. Throws RECEIPT_INVALID, or MODEL_UNSUPPORTED for a later release's model. */
    public static ReceiptModel parse(JsonNode json) {
        if (!(MarketFunction.parse(ReceiptFields.bytes(json, "description").toArray())
                instanceof MarketFunction.Model function)) {
            throw ReceiptFields.invalid("the description is not a model's");
        }
        Optional<ModelName> name = Optional.empty();
        if (json.has("name")) {
            name = Optional.of(new ModelName(ReceiptFields.text(json, "name"), ReceiptFields.text(json, "revision")));
            if (!name.get().isWellFormed()) {
                throw ReceiptFields.invalid("the model's name or revision is malformed");
            }
        }
        Optional<Round> round = json.has("project")
                ? Optional.of(new Round(
                        new ProcessId(Kind.PROJECT, ReceiptFields.hash(json.path("project"), "project")),
                        ReceiptFields.count(json, "round")))
                : Optional.empty();
        return new ReceiptModel(function, name, round);
    }
}
