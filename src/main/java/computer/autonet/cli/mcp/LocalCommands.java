package computer.autonet.cli.mcp;

import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.cli.ClientCommands;
import computer.autonet.support.JsonMappers;
import computer.autonet.support.Notice;
import computer.autonet.support.UserError;
import computer.autonet.terminal.AttachedValues;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletionException;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/** Runs the local commands for a tool, so that both have the same checks and results. No profile applies. */
final class LocalCommands {
    private LocalCommands() {}

    /** @param paths files that the words name, which may be in memory */
    static ParseResult parse(Object command, List<String> words, List<Path> paths) {
        CommandLine line = ClientCommands.shape(new CommandLine(command))
                .registerConverter(
                        Path.class,
                        word -> paths.stream()
                                .filter(path -> path.toString().equals(word))
                                .findFirst()
                                .orElseGet(() -> Path.of(word)));
        String[] arguments = words.toArray(String[]::new);
        try {
            AttachedValues.allow(line, arguments);
            return line.parseArgs(arguments);
        } catch (ParameterException e) {
            throw invalid(e);
        }
    }

    /** The command's JSON result, with the notes and warnings that it printed. */
    static ObjectNode run(ParseResult parsed) throws IOException {
        var out = new StringWriter();
        var err = new StringWriter();
        parsed.commandSpec().commandLine().setOut(new PrintWriter(out)).setErr(new PrintWriter(err));
        try {
            new CommandLine.RunLast().execute(parsed);
        } catch (ParameterException e) {
            throw invalid(e);
        } catch (CommandLine.ExecutionException e) {
            throw new CompletionException(e.getCause());
        }
        var result = (ObjectNode) JsonMappers.JSON.readTree(out.toString());
        if (!result.has("notes")) {
            err.toString().lines().filter(line -> Notice.in(line).isPresent()).forEach(result.putArray("notes")::add);
        }
        return result;
    }

    private static UserError invalid(ParameterException failure) {
        return new UserError(
                "INVALID_ARGUMENT", String.valueOf(failure.getMessage()), "correct the argument with that flag's name");
    }
}
