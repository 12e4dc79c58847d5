package computer.autonet.cli.train;

import computer.autonet.app.Main;
import computer.autonet.terminal.Program;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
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
        Path launcher = Files.writeString(folder.resolve("autonet"), """
                #!/bin/sh
                exec %s -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Dlogback.configurationFile=logback.xml -cp %s %s "$@"
                """.formatted(
                        Program.word(System.getProperty("java.home") + "/bin/java"),
                        Program.word(System.getProperty("java.class.path")),
                        Main.class.getName()));
        Files.setPosixFilePermissions(launcher, PosixFilePermissions.fromString("rwx------"));

        PythonSdk.test(testClass, launcher);
    }
}
