package computer.autonet.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs a program to its end. */
public final class Subprocess {
    private Subprocess() {}

    /** Returns its standard output. Fails the test, showing standard error, unless it exits with 0 in ten minutes. */
    public static String output(List<String> command) throws IOException, InterruptedException {
        Path out = Files.createTempFile("autonet-test", ".out");
        Path err = Files.createTempFile("autonet-test", ".err");
        Process process = new ProcessBuilder(command)
                .redirectOutput(out.toFile())
                .redirectError(err.toFile())
                .start();
        try {
            assertThat(process.waitFor(10, TimeUnit.MINUTES) && process.exitValue() == 0)
                    .as("%s succeeds:%n%s", command.get(0), Files.readString(err))
                    .isTrue();
            return Files.readString(out);
        } finally {
            process.destroyForcibly();
            Files.delete(out);
            Files.delete(err);
        }
    }
}
