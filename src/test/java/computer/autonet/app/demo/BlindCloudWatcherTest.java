package computer.autonet.app.demo;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.ProcessId;
import computer.autonet.cli.progress.Screen;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.deployment.ApprovedTerms;
import computer.autonet.protocol.deployment.DeploymentCommand;
import computer.autonet.service.cloud.CloudClient;
import computer.autonet.service.cloud.DeploymentWatcher;
import computer.autonet.testkit.TestWorkloads;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("faults")
class BlindCloudWatcherTest {
    private static final long PERIOD_MILLIS = 2_000;

    @Test
    void cloud06AWatcherThatMeasuresNoReplicaDoesNotScaleDown(@TempDir Path folder) throws Exception {
        SigningKey bot = LocalCloud.key("bot");
        var terms = new ApprovedTerms(
                BlobId.of(new byte[1]),
                1,
                2,
                Amount.parseTokens("0.1"),
                Amount.ofTokens(1),
                PERIOD_MILLIS,
                60_000,
                Optional.of(bot.identity()),
                List.of());
        var screen = new Screen(System.out, false, () -> {});
        try (var cloud = new LocalCloud(folder, TestWorkloads.sandbox(), 2, screen)) {
            CloudClient client = cloud.client();
            ProcessId id = cloud.create();
            ProcessId proposal = cloud.propose(DeploymentCommand.Approve.lock(
                    id,
                    1,
                    terms,
                    Amount.ofTokens(50),
                    client.nowMillis() + Duration.ofDays(1).toMillis()));
            List.of("alice", "bob").forEach(member -> cloud.approve(member, proposal));
            LocalCloud.await("the approval", () -> client.state(id).active().isPresent());
            client.submit(bot, id, new DeploymentCommand.Scale(2));

            var watcher = new DeploymentWatcher(client, bot, id, 1, line -> {});
            long end = client.nowMillis() + PERIOD_MILLIS;
            LocalCloud.await("a period", () -> client.nowMillis() > end);
            assertThat(watcher.turn()).isTrue();
            assertThat(client.state(id).active().orElseThrow().target()).isEqualTo(2);
        }
    }
}
