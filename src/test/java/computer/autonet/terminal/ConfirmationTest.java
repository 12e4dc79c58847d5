package computer.autonet.terminal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import computer.autonet.testkit.Subprocess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConfirmationTest {
    private static final String JAVA =
            "\"$JAVA\" -XX:TieredStopAtLevel=1 -Djdk.console=java.base '" + Ask.class.getName() + "'";

    static final class Ask {
        private Ask() {}

        public static void main(String[] arguments) {
            System.out.println("goes on: " + Confirmation.unlessDeclined("Lock 5 ATN?"));
        }
    }

    private static String run(String typed, String command) throws Exception {
        return Subprocess.output(List.of(
                "env",
                "CLASSPATH=" + System.getProperty("java.class.path"),
                "JAVA=" + Path.of(System.getProperty("java.home"), "bin", "java"),
                "SHELL=/bin/sh",
                "ASK=" + JAVA,
                "TYPED=" + typed,
                "sh",
                "-c",
                "echo \"$TYPED\" | " + command));
    }

    @ParameterizedTest
    @CsvSource({"Yes, true", "'', false"})
    void atATerminalOnlyYesGoesOn(String typed, boolean goesOn) throws Exception {
        assumeTrue(
                Files.isExecutable(Path.of("/usr/bin/script")) && Files.exists(Path.of("/proc")),
                "needs script, of util-linux");
        assertThat(run(typed, "script -qec \"$ASK\" /dev/null")).contains("Lock 5 ATN? [y/N]", "goes on: " + goesOn);
    }

    @Test
    void aScriptIsNotAsked() throws Exception {
        assertThat(run("no", "sh -c \"$ASK\"")).isEqualTo("goes on: true\n");
    }
}
