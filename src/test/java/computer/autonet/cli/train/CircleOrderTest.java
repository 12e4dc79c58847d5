package computer.autonet.cli.train;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.KnownVersions;
import computer.autonet.engine.work.Town;
import computer.autonet.testkit.Patience;
import computer.autonet.testkit.Printed;
import computer.autonet.testkit.SingleNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("integration")
@Timeout(120)
class CircleOrderTest {
    @Test
    void learn18NothingIsProposedWhileAnAdoptedOrderAwaitsItsDelay(@TempDir Path folder) throws Exception {
        new StaffedNode(folder, "", Optional.empty()).run(KnownVersions.latest(), node -> {
            List<Object> owner =
                    List.of(StaffedNode.gateway(node), TrainRuns.identity(folder, "keys", "p" + StaffedNode.OWNER));
            Printed.by(TrainRuns.words(
                    List.of("dao", "create", "--name=lab", "--charter=circle", "--set=signatures=1"),
                    List.of("--set=delay=1h", "--fund=100"),
                    List.of("--member", Town.key(StaffedNode.OWNER).identity()),
                    owner));
            Patience.await(
                    "the circle",
                    30,
                    () -> !Town.get(node.client().processes(Kind.DAO)).isEmpty());
            ProcessId circle = Town.get(node.client().processes(Kind.DAO)).get(0);
            var runs = new TrainRuns(folder);
            List<Object> order = List.of(
                    List.of(TrainRuns.PENGUINS, "--label=species", "--rounds=1", "--steps=2", "--budget=20"),
                    List.of("--circle", circle, "--publish-data", "--wait-for-workers", "--detach"),
                    owner);
            String proposal = runs.train("model", order).get("proposal").asText();
            assertThat(SingleNode.refused(runs.command("model", order, "--seed=2")))
                    .contains("PROPOSAL_OPEN");

            Printed.by(TrainRuns.words("circle", "approve", proposal, owner));

            assertThat(SingleNode.refused(runs.command("model", order, "--seed=2")))
                    .contains(
                            "RUN_UNFINISHED",
                            "train --resume " + ProcessId.parse(proposal).brief());
            assertThat(runs.train("model", order).get("proposal").asText()).isEqualTo(proposal);
        });
    }
}
