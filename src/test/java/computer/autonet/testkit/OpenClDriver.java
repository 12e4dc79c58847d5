package computer.autonet.testkit;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import computer.autonet.ml.training.cpu1.Pins;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The drivers of {@code src/test/install-drivers}. Each runs in a JVM of its own, because drivers replace signal handlers. */
public enum OpenClDriver {
    POCL,
    INTEL,
    /** Mesa's software device, which is inexact. */
    RUSTICL,
    OCLGRIND;

    private static final Path TOOLS = Path.of(System.getProperty("user.home"), ".cache/autonet/opencl");
    private static final Path JAVA_HOME = Path.of(System.getProperty("java.home"));

    /** The variables with which a JVM sees only this driver, and may load it. Skips the test if the driver is missing. */
    public Map<String, String> environment() {
        Path vendors = TOOLS.resolve("vendors").resolve(name().toLowerCase(Locale.ROOT));
        assumeTrue(
                Files.isDirectory(vendors), "the OpenCL driver " + this + " is missing: run src/test/install-drivers");
        Map<String, String> variables = new HashMap<>(Pins.required());
        variables.put("OCL_ICD_VENDORS", vendors.toString());
        variables.put("LD_PRELOAD", JAVA_HOME.resolve("lib/libjsig.so").toString());
        if (this == RUSTICL) {
            variables.putAll(Map.of("RUSTICL_ENABLE", "llvmpipe", "LP_CL", "1"));
        }
        return variables;
    }

    /** A JVM with this driver, the tests' class path and the flags of the fast kernels. */
    public ProcessBuilder java(Class<?> main, String... arguments) {
        List<String> command = new ArrayList<>(List.of(
                JAVA_HOME.resolve("bin/java").toString(),
                "-Xmx3g",
                "-XX:+UseSerialGC",
                "-XX:+IgnoreUnrecognizedVMOptions",
                "-XX:+UnlockDiagnosticVMOptions",
                "-XX:GCLockerRetryAllocationCount=10000",
                "--add-exports=java.base/jdk.internal.module=ALL-UNNAMED",
                "--enable-native-access=ALL-UNNAMED",
                "-Djava.util.concurrent.ForkJoinPool.common.parallelism=4",
                "-Dai.djl.offline=true",
                "-cp",
                System.getProperty("java.class.path"),
                main.getName()));
        command.addAll(List.of(arguments));
        var builder = new ProcessBuilder(command);
        builder.environment().putAll(environment());
        return builder;
    }
}
