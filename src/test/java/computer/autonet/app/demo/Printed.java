package computer.autonet.app.demo;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import picocli.CommandLine;

/** How the command {@code demo} ended in this JVM, and what it printed. */
record Printed(int status, String out, String err) {
    static Printed byDemo(String... arguments) {
        PrintStream out = System.out;
        PrintStream err = System.err;
        var printed = new ByteArrayOutputStream();
        var told = new ByteArrayOutputStream();
        System.setOut(new PrintStream(printed, true, StandardCharsets.UTF_8));
        System.setErr(new PrintStream(told, true, StandardCharsets.UTF_8));
        try {
            int status = new CommandLine(new DemoCommand()).execute(arguments);
            return new Printed(status, printed.toString(StandardCharsets.UTF_8), told.toString(StandardCharsets.UTF_8));
        } finally {
            System.setOut(out);
            System.setErr(err);
            System.clearProperty("autonet.terminal.level");
        }
    }

    /** The object with which a command that succeeds ends under {@code --json}. */
    JsonNode object() throws IOException {
        assertThat(status).as(err).isZero();
        // What other tests left running in this JVM may log to stdout meanwhile.
        return new ObjectMapper().readTree(out.substring(out.lastIndexOf("\n{") + 1));
    }
}
