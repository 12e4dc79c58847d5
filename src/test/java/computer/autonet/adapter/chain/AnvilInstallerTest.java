package computer.autonet.adapter.chain;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AnvilInstallerTest {
    @Test
    void itSaysWhatIsMissing(@TempDir Path folder) throws IOException {
        String absent = folder.resolve("npm").toString();
        assertThatThrownBy(() -> AnvilInstaller.install(absent, folder))
                .hasMessageContainingAll("ANVIL_MISSING", "checkout");
        Files.writeString(folder.resolve("package-lock.json"), "{}");
        assertThatThrownBy(() -> AnvilInstaller.install(absent, folder)).hasMessageContaining("install Node 20");
        assertThatThrownBy(() -> AnvilInstaller.install("false", folder)).hasMessageContaining("npm ci failed");
    }
}
