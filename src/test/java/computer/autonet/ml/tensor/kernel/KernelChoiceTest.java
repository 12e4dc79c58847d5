package computer.autonet.ml.tensor.kernel;

import static computer.autonet.ml.tensor.kernel.KernelLibraries.CLASS_PATH;
import static computer.autonet.ml.tensor.kernel.KernelLibraries.JAVA;
import static computer.autonet.ml.tensor.kernel.KernelLibraries.trials;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.ml.tensor.FloatMatrix;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KernelChoiceTest {
    @ParameterizedTest
    @CsvSource({
        "'', false, native [A-Z0-9-]+",
        "auto, true, Java.*flags.*",
        "Native, true, native [A-Z0-9-]+",
        "java, false, Java.*is java.",
        "off, false, Java.*is none of.*"
    })
    void theSettingAndTheJvmsFlagsDecide(String setting, boolean lacksFlags, String description) {
        Kernels library = NativeKernelsTest.assumeLibrary();
        KernelChoice choice =
                KernelChoice.of(setting, () -> lacksFlags ? Optional.of("flags") : Optional.empty(), () -> library);
        assertThat(choice.description()).matches(description);
        assertThat(choice.kernels()).isSameAs(description.startsWith("native") ? library : KernelChoice.javaKernels());
    }

    @Test
    void aMissingLibraryIsExplained() {
        assertThat(KernelChoice.of("native", Optional::empty, () -> {
                            throw new IOException("no library");
                        })
                        .description())
                .matches("Java, .* .no library.");
    }

    @ParameterizedTest
    @CsvSource({"flushes subnormals", "loses the sign of zero", "drops the last bit"})
    void aLibraryWithOtherBitsIsNotUsed(String fault) {
        var faulty = (Kernels) Proxy.newProxyInstance(
                Kernels.class.getClassLoader(), new Class<?>[] {Kernels.class}, (proxy, method, arguments) -> {
                    Object result = method.invoke(ScalarKernels.INSTANCE, arguments);
                    if (method.getName().equals("project")) {
                        spoil(((FloatMatrix) arguments[2]).values(), fault);
                    }
                    return result;
                });
        KernelChoice choice = KernelChoice.of("", Optional::empty, () -> faulty);
        assertThat(choice.kernels()).isSameAs(KernelChoice.javaKernels());
        assertThat(choice.description()).contains("other bits in a projection");
    }

    private static void spoil(float[] y, String fault) {
        for (int i = 0; i < y.length; i++) {
            y[i] = switch (fault) {
                case "flushes subnormals" -> Math.abs(y[i]) < Float.MIN_NORMAL ? 0 * y[i] : y[i];
                case "loses the sign of zero" -> y[i] + 0f;
                default -> Float.intBitsToFloat(Float.floatToRawIntBits(y[i]) & ~1);
            };
        }
    }

    @Test
    void withoutATemporaryFolderAndAHomeTheProgramsFolderServesAndStaysClean(@TempDir Path folder) throws Exception {
        KernelLibraries.assumeLoaded();
        assertThat(trials(
                        1,
                        CLASS_PATH,
                        JAVA,
                        "-Djava.io.tmpdir=" + folder.resolve("none"),
                        "-Duser.home=?",
                        "-Dautonet.home=" + folder))
                .startsWith("native");
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void aDamagedLibraryLeavesTheJavaKernels(@TempDir Path folder) throws Exception {
        KernelLibraries.assumeLoaded();
        Path resources = Files.createDirectories(
                folder.resolve("computer/autonet/ml/tensor/native/" + NativeLibrary.platform()));
        Files.writeString(resources.resolve(System.mapLibraryName("autonet-kernels")), "no library");
        assertThat(trials(1, folder + File.pathSeparator + CLASS_PATH, JAVA, "-Duser.home=" + folder))
                .contains("Java, scalar (the library could not be loaded")
                .endsWith("[]");
    }

    @Test
    void aJvmThatCopiesArraysUsesTheJavaKernels() throws Exception {
        assertThat(trials(1, CLASS_PATH, JAVA, "-Xcheck:jni")).contains("Java, scalar (this JVM may copy arrays");
    }

    @Test
    void aProgramGetsTheLibraryOnlyIfPinnedArraysCannotMakeItsAllocationsFail() throws Exception {
        KernelLibraries.assumeLoaded();
        assertThat(trials(1, CLASS_PATH, "AUTONET_KERNELS=", JAVA))
                .contains(Runtime.version().feature() < 25 ? "GCLockerRetryAllocationCount is too low" : "native ");
        assertThat(trials(
                        1,
                        CLASS_PATH,
                        "AUTONET_KERNELS=",
                        JAVA,
                        "-XX:+IgnoreUnrecognizedVMOptions",
                        "-XX:+UnlockDiagnosticVMOptions",
                        "-XX:GCLockerRetryAllocationCount=4294967295"))
                .startsWith("native");
    }
}
