package computer.autonet.agent;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.api.Progress;
import computer.autonet.api.TrainResult;
import computer.autonet.base.Hash;
import computer.autonet.terminal.profile.ProfileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AgentTrainingsTest {
    @Test
    void report10AWarningOutlastsTheLogAndStaysWithTheResult(@TempDir Path folder) throws Exception {
        var logged = new CountDownLatch(1);
        var mayEnd = new CountDownLatch(1);
        var root = new AgentRoot(folder, new SecretFiles(ProfileStore.ofUser(), List.of()));
        try (var trainings = new AgentTrainings(root)) {
            trainings.start("m", new AgentTrainings.Order(Hash.digest("a"), Hash.digest("b")), (placed, listener) -> {
                listener.accept(new Progress.Warning("it was reported", "warning    it was reported"));
                for (int round = 0; round < 20; round++) {
                    listener.accept(new Progress.Info("round " + round));
                }
                logged.countDown();
                mayEnd.await();
                return new TrainResult("", Files.createDirectory(folder.resolve("m")), Map.of(), List.of(), "{}");
            });
            logged.await();
            JsonNode running = trainings.status("m", Duration.ZERO);
            mayEnd.countDown();
            JsonNode done = trainings.status("m", Duration.ofMinutes(1));

            assertThat(running.get("log").toString()).doesNotContain("reported");
            assertThat(List.of(running, done))
                    .map(status -> status.get("state").asText() + status.get("warnings"))
                    .containsExactly("running[\"it was reported\"]", "done[\"it was reported\"]");
        }
    }
}
