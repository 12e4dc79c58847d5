package computer.autonet.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CdsWarmupTest {
    /** The launcher does not tell of one that fails: commands would only be slower, for the classes that it did not reach. */
    @Test
    void everyRehearsedCommandRunsToItsEnd(@TempDir Path folder) throws IOException {
        assertThat(CdsWarmup.runCommands(folder)).containsOnly(0);
        assertThat(folder.resolve("profiles/rehearsal/checkpoint.json"))
                .as("a verified checkpoint")
                .exists();
    }

    @Test
    void everyRehearsedChatIsAnswered(@TempDir Path folder) throws IOException {
        assertThat(WarmupServer.chat(folder)).containsOnly(200);
    }

    @Test
    @Tag("models")
    void bothTrainingsSucceed(@TempDir Path folder) throws IOException {
        assertThat(CdsWarmup.train(folder, "mlp")).isZero();
        assertThat(CdsWarmup.train(folder, "auto")).isZero();
    }
}
