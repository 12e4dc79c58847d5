package computer.autonet.ml.training.djl;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class TorchPlatformTest {
    @Test
    void anUnsupportedPlatformIsNamedAsTheCause() {
        TorchPlatform.requireSupported("Linux", "amd64");
        assertThatThrownBy(() -> TorchPlatform.requireSupported("Linux", "aarch64"))
                .hasMessageContainingAll("ENGINE_UNAVAILABLE", "x86-64", "this is Linux on aarch64");
        assertThatThrownBy(() -> TorchPlatform.requireSupported("Mac OS X", "x86_64"))
                .hasMessageContaining("Mac OS X");
    }
}
