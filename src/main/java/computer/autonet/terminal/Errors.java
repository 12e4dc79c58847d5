package computer.autonet.terminal;

import computer.autonet.base.Causes;
import computer.autonet.base.TerminalText;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.IExecutionExceptionHandler;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/** Maps any failure to one line {@code CODE: cause; remedy} on stderr and an exit status (CLI-02). */
public final class Errors implements IExecutionExceptionHandler, IParameterExceptionHandler {
    @Override
    public int handleExecutionException(Exception failure, CommandLine command, ParseResult parsed) {
        if (failure instanceof ParameterException misuse) {
            return handleParseException(misuse, new String[0]);
        }
        Throwable cause = Causes.of(failure);
        PrintWriter err = command.getErr();
        Optional<CliException> expected = ExpectedFailures.of(cause);
        if (expected.isPresent()) {
            err.println(expected.get().getMessage());
            return expected.get().exit();
        }
        err.println(TerminalText.escape("INTERNAL: " + cause + "; this is a bug, please report it with this trace"));
        var trace = new StringWriter();
        cause.printStackTrace(new PrintWriter(trace));
        trace.toString().lines().map(TerminalText::escape).forEach(err::println);
        return CliException.OURS;
    }

    @Override
    public int handleParseException(ParameterException misuse, String[] arguments) {
        CommandLine command = misuse.getCommandLine();
        String what = String.valueOf(misuse.getMessage())
                .replaceAll("is not an? (int|long|Integer|Long)$", "is not a whole number")
                .replaceAll("is not a (double|float)$", "is not a number")
                .replaceAll("(?s)cannot convert ('.*') to [\\w. ]+ \\(java\\..*", "$1 is not valid here");
        if (misuse instanceof UnmatchedArgumentException unmatched
                && !unmatched.isUnknownOption()
                && !command.getSubcommands().isEmpty()) {
            what = "there is no command '" + unmatched.getUnmatched().get(0) + "'"
                    + unmatched.getSuggestions().stream()
                            .findFirst()
                            .map(like -> ", but " + like)
                            .orElse("");
        }
        if (misuse instanceof UnmatchedArgumentException unmatched
                && unmatched.isUnknownOption()
                && !unmatched.getSuggestions().isEmpty()) {
            what += " (did you mean " + String.join(" or ", unmatched.getSuggestions()) + "?)";
        }
        command.getErr().println("USAGE: " + TerminalText.escape(what) + "; see " + called(command) + " --help");
        return CliException.USERS;
    }

    /** The command as the user would type it again. */
    private static String called(CommandLine command) {
        String name = command.getCommandSpec().qualifiedName();
        int space = name.indexOf(' ');
        return Program.called() + (space < 0 ? "" : name.substring(space));
    }
}
