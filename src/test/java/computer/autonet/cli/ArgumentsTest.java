package computer.autonet.cli;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.terminal.TimeConverters;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** How every command line is parsed, shown on a command that only records its arguments. */
class ArgumentsTest {
    @Command(name = "record")
    static final class Recorder implements Runnable {
        @Option(names = "--data")
        String data = "";

        @Option(names = "--tag")
        Map<String, String> tags = new HashMap<>();

        @Option(names = "--timeout", converter = TimeConverters.Seconds.class)
        long timeout;

        @Option(names = "--phase", converter = TimeConverters.FractionalSeconds.class)
        double phase;

        @Parameters
        List<String> words = new ArrayList<>();

        boolean ran;

        @Override
        public void run() {
            ran = true;
        }
    }

    private final StringWriter errors = new StringWriter();

    private Recorder run(String... arguments) {
        var recorder = new Recorder();
        ClientCommands.execute(
                ClientCommands.shape(new CommandLine(recorder)).setErr(new PrintWriter(errors, true)), arguments);
        return recorder;
    }

    @Test
    void cli07AFileIsNeverReadAsArguments(@TempDir Path temp) throws IOException {
        String named = "@" + Files.writeString(temp.resolve("data"), "hello --timeout 5");
        Recorder got = run("--data", named, named);
        assertThat(got.data).isEqualTo(named);
        assertThat(got.words).containsExactly(named);
        assertThat(got.timeout).isZero();
    }

    @Test
    void cli13TwoValuesForOneNameAreRefused() {
        assertThat(run("--tag", "a=1", "--tag=a=1", "--tag", "b=1").ran).isTrue();
        assertThat(run("--tag", "a=1", "--tag=a=2").ran).isFalse();
        assertThat(errors.toString()).startsWith("USAGE: --tag names 'a' twice");
    }

    @Test
    void anIdThatStartsWithAHyphenKeepsItsPlace() {
        String id = "-" + "h".repeat(42);
        Recorder got = run("first", id, "--data", id, "third", "--timeout", "7");
        assertThat(got.words).containsExactly("first", id, "third");
        assertThat(got.data).isEqualTo(id);
        assertThat(got.timeout).isEqualTo(7);
    }

    @Test
    void cli12NumericTimeFlagsTakeDurations() {
        assertThat(run("--timeout", "2m").timeout).isEqualTo(120);
        assertThat(run("--timeout", "500ms").ran).isFalse();
        assertThat(run("--phase", "1d").phase).isEqualTo(86_400);
        assertThat(run("--phase", "0.5").phase).isEqualTo(0.5);
    }
}
