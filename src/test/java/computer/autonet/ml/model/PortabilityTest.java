package computer.autonet.ml.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import computer.autonet.ml.tensor.kernel.KernelLibraries;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** KERNEL-04: the same hashes on each JDK, vector width and thread count. */
@Tag("models")
class PortabilityTest {
    private static final Path HOME = Path.of(System.getProperty("java.home"));

    /** Looks for a JDK beside the running one. */
    private static String java(int version) throws IOException {
        try (Stream<Path> siblings = Files.list(HOME.resolve(".."))) {
            for (Path home : siblings.sorted().toList()) {
                Path release = home.resolve("release");
                if (Files.isRegularFile(release) && Files.readString(release).contains("JAVA_VERSION=\"" + version)) {
                    return home.resolve("bin/java").toString();
                }
            }
        }
        return abort("no JDK " + version + " is installed beside " + HOME);
    }

    @ParameterizedTest
    @CsvSource({"17, 128", "17, 256", "25, 128", "25, 256"})
    void everyFamilyGivesTheRecordedHashWithOneAndTwoThreads(int jdk, int bits) throws Exception {
        assumeTrue(
                bits == 128 || System.getProperty("os.arch").equals("amd64"), "this processor has no 256-bit vectors");
        assertThat(PortabilityProbe.run(java(jdk), "-XX:MaxVectorSize=" + bits / 8))
                .isEqualTo(bits + " bits\n" + PortabilityProbe.HASHES.repeat(2));
    }

    /** Without C2, only the native kernels have vectors. */
    @Test
    void theNativeKernelsGiveTheSameHashes() throws Exception {
        int bits = KernelLibraries.assumeLoaded();
        assertThat(PortabilityProbe.runOn(
                        "native",
                        System.getProperty("java.class.path"),
                        HOME.resolve("bin/java").toString(),
                        "-XX:TieredStopAtLevel=1"))
                .isEqualTo(bits + " bits\n" + PortabilityProbe.HASHES.repeat(2));
    }

    /** This width has a tile shape of its own. */
    @Test
    void avx512GivesTheSameHashes() throws Exception {
        Path cpu = Path.of("/proc/cpuinfo");
        assumeTrue(Files.exists(cpu) && Files.readString(cpu).contains("avx512vl"), "this processor has no AVX-512");
        assertThat(PortabilityProbe.run(HOME.resolve("bin/java").toString(), "-XX:UseAVX=3"))
                .isEqualTo("512 bits\n" + PortabilityProbe.HASHES.repeat(2));
        KernelLibraries.assumeLoaded();
        assertThat(PortabilityProbe.runOn(
                        "native",
                        System.getProperty("java.class.path"),
                        HOME.resolve("bin/java").toString(),
                        "-XX:UseAVX=3",
                        "-XX:TieredStopAtLevel=1"))
                .isEqualTo("512 bits\n" + PortabilityProbe.HASHES.repeat(2));
    }

    @Test
    void withoutC2TheScalarKernelsGiveTheSameHashes() throws Exception {
        assertThat(PortabilityProbe.run(HOME.resolve("bin/java").toString(), "-XX:TieredStopAtLevel=1"))
                .isEqualTo("0 bits\n" + PortabilityProbe.HASHES.repeat(2));
    }

    @Test
    void aMachineWithoutFmaRefusesAndSaysWhy() throws Exception {
        assertThat(PortabilityProbe.run(HOME.resolve("bin/java").toString(), "-XX:-UseFMA"))
                .startsWith("ENGINE_UNAVAILABLE")
                .contains("no fused multiply-add");
    }
}
