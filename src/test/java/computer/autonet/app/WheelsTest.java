package computer.autonet.app;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import computer.autonet.support.OperatingSystem;
import computer.autonet.testkit.Subprocess;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs the Python tests in deploy/wheels/tests. */
@Timeout(900)
class WheelsTest {
    private static void passes(String script) throws IOException, InterruptedException {
        var probe = new ProcessBuilder("env", "python3", "-c", "import sys; sys.exit(sys.version_info < (3, 11))");
        assumeTrue(
                OperatingSystem.CURRENT == OperatingSystem.LINUX
                        && probe.start().waitFor() == 0,
                "left out: the tests of the wheels need Linux and Python 3.11");
        Subprocess.output(List.of("env", "-u", "PYTHONPATH", "python3", "-B", "deploy/wheels/tests/" + script));
    }

    @Test
    void allLaunchersAgreeWithTheTableOfFlags() throws Exception {
        passes("test_launchers.py");
    }

    @Test
    void theBuildKeepsPlatformsApartAndRefusesAnUnfitJdk() throws Exception {
        passes("test_build.py");
    }

    @Test
    @Tag("models")
    @Tag("alone")
    void anOrdinaryUserWithoutJavaTrainsToTheReadmesHash() throws Exception {
        passes("test_install.py");
    }
}
