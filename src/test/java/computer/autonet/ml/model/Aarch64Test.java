package computer.autonet.ml.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** KERNEL-04 on ARM's instruction set, emulated. */
@Tag("models")
class Aarch64Test {
    @Test
    void everyFamilyGivesTheRecordedHashUnderQemu() throws Exception {
        String root = System.getenv()
                .getOrDefault("AUTONET_AARCH64", System.getProperty("user.home") + "/.cache/autonet/aarch64");
        String java = root + "/usr/lib/jvm/java-17-openjdk-arm64/bin/java";
        String qemu = "/usr/bin/qemu-aarch64";
        assumeTrue(
                Files.exists(Path.of(java)) && Files.exists(Path.of(qemu)),
                "no emulated ARM JVM: install qemu-user and run src/test/fetch-aarch64-jdk");
        // With -Xbatch the run cannot end before the kernels are compiled to NEON instructions.
        assertThat(PortabilityProbe.run(qemu, "-cpu", "neoverse-n1", "-L", root, java, "-Xbatch"))
                .isEqualTo("128 bits\n" + PortabilityProbe.HASHES.repeat(2));
    }
}
