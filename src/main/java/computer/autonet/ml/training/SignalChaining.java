package computer.autonet.ml.training;

import computer.autonet.port.training.TrainingException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Refuses a JVM whose signal handlers an OpenCL driver could replace (DEVICE-06). The JVM needs them for null checks and for
 * division by zero. The JDK's libjsig keeps them in front of a driver's, but only if it was loaded before the JVM started.
 */
final class SignalChaining {
    private static final String LIBRARY = "libjsig.so";

    private SignalChaining() {}

    static void require() {
        if (!isLoaded()) {
            throw new TrainingException(
                    TrainingException.Reason.ENGINE_UNAVAILABLE,
                    "an OpenCL driver would replace this JVM's signal handlers",
                    "start the program with LD_PRELOAD=" + Path.of(System.getProperty("java.home"), "lib", LIBRARY));
        }
    }

    /** LD_PRELOAD itself proves nothing, because the loader skips a file that it cannot load. */
    static boolean isLoaded() {
        try {
            return Files.readString(Path.of("/proc/self/maps"), StandardCharsets.ISO_8859_1)
                    .contains("/" + LIBRARY);
        } catch (IOException unknown) {
            return false;
        }
    }
}
