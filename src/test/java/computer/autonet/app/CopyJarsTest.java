package computer.autonet.app;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.testkit.Subprocess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The step of a release that adds the native kernels, on a machine without pip. */
class CopyJarsTest {
    @TempDir
    Path checkout;

    private Path file(String name) throws IOException {
        Files.createDirectories(checkout.resolve(name).resolveSibling(""));
        return checkout.resolve(name);
    }

    @BeforeEach
    void checkOut() throws IOException {
        for (String script : List.of("deploy/copy-jars", "src/main/c/build")) {
            Files.copy(Path.of(script), file(script), StandardCopyOption.COPY_ATTRIBUTES);
        }
        assertThat(Files.writeString(file("deploy/commit"), "#!/bin/sh\n")
                        .toFile()
                        .setExecutable(true))
                .isTrue();
        Files.writeString(file("target/run/newest"), "one");
        Files.writeString(file("target/run/one/autonet.jar"), "the program");
        assertThat(Files.writeString(file("bin/python3"), "#!/bin/sh\nexit 1\n")
                        .toFile()
                        .setExecutable(true))
                .isTrue();
    }

    private String copyAfter(String setup) throws IOException, InterruptedException {
        return Subprocess.output(List.of(
                "env",
                "PATH=" + checkout.resolve("bin") + ":" + System.getenv("PATH"),
                "XDG_CACHE_HOME=" + checkout,
                "JAVA_HOME=" + System.getProperty("java.home"),
                "sh",
                "-c",
                setup + "; \"$0/deploy/copy-jars\" \"$0\" 2>&1; echo status $?",
                checkout.toString()));
    }

    @Test
    void theReleaseGoesOnWithAWarning() throws Exception {
        assertThat(copyAfter("unset AUTONET_KERNEL_PLATFORMS")).contains("warning: ", "Java kernels", "status 0");
        assertThat(checkout.resolve("autonet.jar")).hasContent("the program");
    }

    @Test
    void aNamedPlatformIsRequired() throws Exception {
        assertThat(copyAfter("export AUTONET_KERNEL_PLATFORMS=linux-aarch64"))
                .contains("KERNELS_NOT_BUILT: pip", "status 1");
    }
}
