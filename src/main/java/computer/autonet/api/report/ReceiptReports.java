package computer.autonet.api.report;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.base.Hash;
import computer.autonet.protocol.market.ModelName;
import computer.autonet.service.proof.ReceiptModel;
import computer.autonet.service.receipt.ReceiptVerdict;
import computer.autonet.support.JsonMappers;
import computer.autonet.terminal.output.Report;
import java.util.Set;

/** The printed form of a receipt's verdict. */
public final class ReceiptReports {
    private ReceiptReports() {}

    public static Report of(ReceiptVerdict verdict) {
        Report report = new Report().with("holds", verdict.problem().isEmpty()).with("problem", verdict.problem());
        if (verdict.problem().isPresent()) {
            return report;
        }
        ReceiptModel model = verdict.model();
        return report.with("model", model.function().id().hash().toHex())
                .with("model name", model.name().map(ModelName::name))
                .with("revision", model.name().map(ModelName::revision).filter(known -> !known.isEmpty()))
                .with("rows", verdict.rows())
                .withJson("providers", hashes(verdict.providers()))
                .withJson("networks", hashes(verdict.networks()))
                .with("recomputed", verdict.recomputed())
                .withJson("shown", JsonMappers.JSON.valueToTree(verdict.shown()))
                .withJson("unchecked", JsonMappers.JSON.valueToTree(verdict.unchecked()))
                .withJson("not shown", JsonMappers.JSON.valueToTree(verdict.notShown()));
    }

    private static JsonNode hashes(Set<Hash> all) {
        return JsonMappers.JSON.valueToTree(all.stream().map(Hash::toHex).toList());
    }
}
