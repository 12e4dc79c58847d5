package computer.autonet.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WarmupEncoderTest {
    @Test
    void everyRehearsedPredictionSucceeds(@TempDir Path folder) throws IOException {
        assertThat(WarmupEncoder.predict(folder)).containsExactly(0, 0, 0);
    }
}
