package computer.autonet.cli.train;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The short tests of training from Python, with this build's classes. {@link PythonReleaseTest} has the others. */
@Tag("models")
class PythonTrainingTest {
    @ParameterizedTest
    @ValueSource(strings = {"WithoutProgram", "RoundTrip", "OneProgram"})
    void pythonTrainsAndPredicts(String testClass, @TempDir Path folder) throws Exception {
        PythonSdk.require();
        PythonSdk.test(testClass, PythonSdk.launcher(folder));
    }
}
