package computer.autonet.ml.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import computer.autonet.ml.tensor.kernel.KernelLibraries;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** KERNEL-04 on ARM's instruction set, emulated. */
@Tag("models")
class Aarch64Test {
    private static String[] emulatedJava(String option) {
        String root = System.getenv()
                .getOrDefault("AUTONET_AARCH64", System.getProperty("user.home") + "/.cache/autonet/aarch64");
        String java = root + "/usr/lib/jvm/java-17-openjdk-arm64/bin/java";
        String qemu = "/usr/bin/qemu-aarch64";
        assumeTrue(
                Files.exists(Path.of(java)) && Files.exists(Path.of(qemu)),
                "no emulated ARM JVM: install qemu-user and run src/test/fetch-aarch64-jdk");
        return new String[] {qemu, "-cpu", "neoverse-n1", "-L", root, java, option};
    }

    @Test
    void everyFamilyGivesTheRecordedHashUnderQemu() throws Exception {
        // With -Xbatch the run cannot end before the kernels are compiled to NEON instructions.
        assertThat(PortabilityProbe.run(emulatedJava("-Xbatch")))
                .isEqualTo("128 bits\n" + PortabilityProbe.HASHES.repeat(2));
    }

    @Test
    void theReleasedNeonKernelsGiveTheScalarBitsAndTheRecordedHashes(@TempDir Path folder) throws Exception {
        String[] java = emulatedJava("-XX:TieredStopAtLevel=1");
        String classPath = KernelLibraries.build(folder, "", "linux-aarch64");
        assertThat(KernelLibraries.trials(300, classPath, java)).isEqualTo("native NEON []");
        assertThat(PortabilityProbe.runOn("native", classPath, java))
                .isEqualTo("128 bits\n" + PortabilityProbe.HASHES.repeat(2));
    }
}
