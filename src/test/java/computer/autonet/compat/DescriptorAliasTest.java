package computer.autonet.compat;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.v1.AutoId;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("compat")
class DescriptorAliasTest {
    @Test
    void theJarStillHasTheDescriptorClassOfEarlierReleases() throws Exception {
        URL[] jar = {Path.of("target/autonet.jar").toUri().toURL()};
        try (var loader = new URLClassLoader(jar, getClass().getClassLoader())) {
            assertThat(loader.loadClass("computer.autonet.v1.Autoid")
                            .getMethod("getDescriptor")
                            .invoke(null))
                    .isSameAs(AutoId.getDescriptor().getFile());
        }
    }
}
