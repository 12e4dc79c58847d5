package computer.autonet.cli.common;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Flags and streams for output: results go to stdout, everything else to stderr (CLI-01). */
@Topic(HelpLayout.LAST)
public final class OutputOptions {
    /** The exit status that a shell expects if the reader of the output has ended (SIGPIPE). */
    public static final int UNREAD = 141;

    @Option(names = "--json", description = "Write the result as JSON.")
    public boolean json;

    @Spec(Spec.Target.MIXEE)
    public CommandSpec command = CommandSpec.create();

    public void print(Report report) {
        PrintWriter out = command.commandLine().getOut();
        if (json) {
            out.println(report.json());
        } else {
            out.print(report.text());
        }
        out.flush();
    }

    /** The same after a file was written. If that is stdout, it has the content only. */
    public void print(Report report, Path written) throws IOException {
        if (OutputFile.isStdout(written)) {
            progress(report.text());
        } else {
            print(report);
        }
    }

    /** Whether the result is JSON. */
    public boolean json() {
        return json;
    }

    /** One line of a stream: a report per line in JSON. */
    public void line(String text, Report report) {
        PrintWriter out = command.commandLine().getOut();
        out.println(json ? report.json() : text);
        out.flush();
    }

    /** The reader of the output has ended, as with {@code | head}. */
    public boolean unread() {
        return command.commandLine().getOut().checkError();
    }

    /** What has a form of its own, such as a script. */
    public void raw(String text) {
        PrintWriter out = command.commandLine().getOut();
        out.print(text);
        out.flush();
    }

    public void progress(String line) {
        PrintWriter err = command.commandLine().getErr();
        err.println(line);
        err.flush();
    }
}
