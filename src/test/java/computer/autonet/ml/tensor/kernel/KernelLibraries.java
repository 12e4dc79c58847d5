package computer.autonet.ml.tensor.kernel;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import computer.autonet.testkit.Subprocess;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Builds variants of the native library, and runs them in JVMs of their own. */
public final class KernelLibraries {
    static final String JAVA =
            Path.of(System.getProperty("java.home"), "bin", "java").toString();
    static final String CLASS_PATH = System.getProperty("java.class.path");

    private KernelLibraries() {}

    /** Skips the test unless this build's library loads, and returns the width of its vectors. */
    public static int assumeLoaded() {
        return NativeKernelsTest.assumeLibrary().vectorBits();
    }

    /** The variants that this processor runs, by name, each with a JVM option that selects it. It needs Linux. */
    static Map<String, String> variants() throws IOException {
        assumeTrue(NativeLibrary.platform().startsWith("linux"), "listing the processor's features needs Linux");
        if (assumeLoaded() == 128) {
            return Map.of("NEON", "-XX:+UseFMA");
        }
        return Files.readString(Path.of("/proc/cpuinfo")).contains("avx512vl")
                ? Map.of("AVX2", "-XX:UseAVX=2", "AVX-512", "-XX:UseAVX=3")
                : Map.of("AVX2", "-XX:UseAVX=2");
    }

    /** Returns a class path that starts with the new library. Without a platform it uses this machine's compiler. */
    public static String build(Path folder, String flags, String... platform) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(
                List.of("env", "KERNEL_CFLAGS=-Wall -Wextra -Werror " + flags, "src/main/c/build", folder.toString()));
        command.addAll(List.of(platform));
        Subprocess.output(command);
        return folder + File.pathSeparator + CLASS_PATH;
    }

    /** The output of {@link RandomTrials}; {@code java} is the command with its options, after any environment variables. */
    public static String trials(int count, String classPath, String... java) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("env", "AUTONET_KERNELS=native"));
        command.addAll(List.of(java));
        command.addAll(List.of(
                "-XX:+UseSerialGC",
                "-Xmx256m",
                "-cp",
                classPath,
                RandomTrials.class.getName(),
                Integer.toString(count)));
        return Subprocess.output(command);
    }
}
