package computer.autonet.service.proof;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.client.market.SignedAnswer;
import computer.autonet.ml.inference.MarketJson;
import computer.autonet.port.market.Pieces;
import computer.autonet.port.market.RowLeaf;
import java.util.List;
import java.util.Optional;

/**
 * One leaf, with its path to the root in a provider's signed message.
 *
 * @param index the leaf's in its tree
 */
public record SignedRow(RowLeaf leaf, int index, List<Hash> path, Bytes message) {
    /** RECEIPT-02: empty unless the signature is valid and covers this leaf. */
    public Optional<SignedAnswer> signed() {
        return SignedAnswer.verify(message).filter(answer -> answer.includes(leaf, index, path));
    }

    ObjectNode toJson() {
        ObjectNode json = MarketJson.object()
                .put("subject", leaf.subject().toHex())
                .put("salt", leaf.salt().toHex())
                .put("in_piece", leaf.inPiece())
                .put("input", ReceiptFields.base64(leaf.input()))
                .put("code", leaf.result().code())
                .put("output", ReceiptFields.base64(leaf.result().bytes()))
                .put("index", index);
        ArrayNode siblings = json.putArray("path");
        path.forEach(hash -> siblings.add(hash.toHex()));
        return json.put("message", ReceiptFields.base64(message));
    }

    static SignedRow parse(JsonNode json) {
        return new SignedRow(
                new RowLeaf(
                        ReceiptFields.hash(json.path("subject"), "subject"),
                        ReceiptFields.hash(json.path("salt"), "salt"),
                        json.path("in_piece").asBoolean(),
                        ReceiptFields.bytes(json, "input"),
                        new Pieces.Row(ReceiptFields.text(json, "code"), ReceiptFields.bytes(json, "output"))),
                ReceiptFields.count(json, "index"),
                json.path("path")
                        .valueStream()
                        .map(hash -> ReceiptFields.hash(hash, "path"))
                        .toList(),
                ReceiptFields.bytes(json, "message"));
    }
}
