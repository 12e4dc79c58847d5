package computer.autonet.ml.tensor.kernel;

import static computer.autonet.ml.tensor.kernel.KernelLibraries.JAVA;
import static computer.autonet.ml.tensor.kernel.KernelLibraries.build;
import static computer.autonet.ml.tensor.kernel.KernelLibraries.trials;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import computer.autonet.testkit.Subprocess;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The native kernels under other compilers and flags than the checkout's. */
@Tag("models")
class NativeBuildsTest {
    @BeforeEach
    void assumeLinuxWithACompiler() {
        KernelLibraries.assumeLoaded();
        assumeTrue(NativeLibrary.platform().startsWith("linux"), "these builds need Linux");
    }

    @Test
    void theKernelsAreCleanUnderAddressSanitizer(@TempDir Path folder) throws Exception {
        String runtime =
                Subprocess.output(List.of("cc", "-print-file-name=libasan.so")).strip();
        assumeTrue(Path.of(runtime).isAbsolute(), "no AddressSanitizer: install gcc");
        String classPath = build(folder, "-O1 -fsanitize=address -DEXACT_COPIES");
        // The JVM uses SIGSEGV itself, and frees little at its exit. Copies of an array allow only one thread.
        for (var variant : KernelLibraries.variants().entrySet()) {
            assertThat(trials(
                            2_000,
                            classPath,
                            "LD_PRELOAD=" + runtime,
                            "ASAN_OPTIONS=handle_segv=0:detect_leaks=0",
                            JAVA,
                            variant.getValue(),
                            "-Dtrials.threads=1"))
                    .isEqualTo("native " + variant.getKey() + " []");
        }
    }

    @Test
    void aCompilerThatFusesOtherOperationsIsCaughtAtStart(@TempDir Path folder) throws Exception {
        assertThat(trials(1, build(folder, "-ffp-contract=fast"), JAVA))
                .startsWith("Java, scalar (the library gives other bits");
    }

    @Test
    void theReleasedLibraryGivesTheScalarBits(@TempDir Path folder) throws Exception {
        String classPath = build(folder, "", NativeLibrary.platform());
        for (var variant : KernelLibraries.variants().entrySet()) {
            assertThat(trials(2_000, classPath, JAVA, variant.getValue()))
                    .isEqualTo("native " + variant.getKey() + " []");
        }
    }
}
