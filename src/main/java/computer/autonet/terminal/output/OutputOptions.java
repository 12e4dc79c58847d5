package computer.autonet.terminal.output;

import computer.autonet.base.TerminalText;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.HelpLayout;
import computer.autonet.terminal.OutputFile;
import computer.autonet.terminal.Topic;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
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

    public Runnable beforeOutput = () -> {};

    /** Prints the notes about the gateway, which wait for the command's first output. */
    public void printNotes() {
        beforeOutput.run();
    }

    public void print(Report report) {
        printNotes();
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
            report.text().lines().forEach(this::progress);
        } else {
            print(report);
        }
    }

    /** The same if a file may have been written. */
    public void print(Report report, Optional<Path> written) {
        if (written.isEmpty()) {
            print(report);
            return;
        }
        try {
            print(report, written.get());
        } catch (IOException e) {
            throw CliException.io("FILE_NOT_WRITTEN", written.get(), e);
        }
    }

    /** Whether the result is JSON. */
    public boolean json() {
        return json;
    }

    /** One line of a stream: a report per line in JSON. */
    public void line(String text, Report report) {
        lines(List.of(text), report);
    }

    /** One event of a stream that takes several lines of text. */
    public void lines(List<String> text, Report report) {
        printNotes();
        PrintWriter out = command.commandLine().getOut();
        (json ? List.of(report.json()) : text).forEach(line -> out.println(TerminalText.escape(line)));
        out.flush();
    }

    /** The reader of the output has ended, as with {@code | head}. */
    public boolean unread() {
        // System.out hides its errors from the writer that wraps it.
        return command.commandLine().getOut().checkError() || System.out.checkError();
    }

    /** What has a form of its own, such as a script. */
    public void raw(String text) {
        printNotes();
        PrintWriter out = command.commandLine().getOut();
        out.print(text);
        out.flush();
    }

    public void progress(String line) {
        printNotes();
        PrintWriter err = command.commandLine().getErr();
        err.println(PhaseLine.clearing() + TerminalText.escape(line));
        err.flush();
    }
}
