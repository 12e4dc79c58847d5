package computer.autonet.cli.bridge;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import computer.autonet.adapter.chain.BridgeChainTools;
import computer.autonet.adapter.chain.BridgeConnection;
import computer.autonet.adapter.chain.ProjectContracts;
import computer.autonet.app.Main;
import computer.autonet.app.demo.LocalBridge;
import computer.autonet.audit.ExportFolder;
import computer.autonet.audit.ExportSource;
import computer.autonet.audit.bridge.BridgeLog;
import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.base.Tables;
import computer.autonet.protocol.bridge.FinalRound;
import computer.autonet.service.bridge.BridgeProofs;
import computer.autonet.terminal.BridgeOption;
import computer.autonet.testkit.Forked;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("contracts-long")
class ChainDemoTest {
    @Test
    void bridge15TheDemoEndsWithItsRewardAndItsModelOnTheChain(@TempDir Path folder) throws Exception {
        Path anvil = BridgeChainTools.anvilOrSkip();
        Path data = folder.resolve("demo");
        JsonNode result;
        try (var demo = Forked.start(
                folder.resolve("output"),
                List.of(),
                "demo",
                "--chain",
                "--rounds",
                "2",
                "--json",
                "--data-dir",
                data.toString())) {
            demo.awaitWords("projectContract", 300);
            result = new ObjectMapper()
                    .readTree(demo.text().substring(demo.text().indexOf("\n{")));
        }
        assertThat(result.at("/chain/matureModel").asText())
                .isEqualTo(result.at("/rounds/1/model").asText());
        assertThat(result.at("/chain/withdrawn").asDouble())
                .isPositive()
                .isIn(result.get("participants").findValues("earned").stream()
                        .map(JsonNode::asDouble)
                        .toList());

        String export = result.at("/log/path").asText();
        BridgeLog log = BridgeOption.find(new ExportSource(new ExportFolder(Path.of(export))), "");
        try (var local = new LocalBridge(data, anvil);
                BridgeConnection link = local.connect(log.last().contracts(), LocalBridge.FOUNDER)) {
            link.finishPending();
            assertThat(Main.run("verify", export, "--rpc", local.anvil().rpc().toString()))
                    .isZero();
            long index = log.last().rounds().firstKey();
            FinalRound first = Tables.at(log.last().rounds(), index);
            FinalRound last = Tables.at(log.last().rounds(), log.last().rounds().lastKey());
            assertThat(last.base()).isEqualTo(first.model());

            var projects = new ProjectContracts(link);
            Amount advance = Amount.ofTokens(1_000);
            Bytes contract = projects.deploy(first.project(), "test", "T", Amount.ofTokens(2_000), advance);
            BridgeChainTools.assertReverts(
                    "ModelNotRecorded(bytes32,bytes32)", () -> projects.setMatureModel(contract, 2, first.model()));
            projects.invest(contract, Amount.ofTokens(2_000));
            assertThat(projects.forward(contract)).isEqualTo(advance);
            local.anvil().passTime(Duration.ofDays(8).toSeconds());
            assertThat(projects.forward(contract)).isEqualTo(Amount.ZERO);
            BridgeProofs.FinalTree proof = new BridgeProofs(log, link).finalTree();
            projects.recordRound(proof.epoch(), index, first, proof.tree());
            assertThat(projects.forward(contract)).isEqualTo(first.paid()).isNotEqualTo(Amount.ZERO);

            BridgeChainTools.assertOnlyTheKeptShardPassesItsAudit(
                    local.anvil(), link, log.source().blob(last.model()).orElseThrow());
        }
    }
}
