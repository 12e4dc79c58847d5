package computer.autonet.app;

import computer.autonet.cli.pipe.StandardContext;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.terminal.output.Report;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.UnmatchedArgumentException;

/** {@code ./autonet help}: the list of all commands, or the help of one. */
@Command(
        name = "help",
        mixinStandardHelpOptions = true,
        description = "List all commands, or describe one.",
        footer = {"Example: autonet help all", "         autonet help project create"})
final class HelpCommand implements Callable<Integer> {
    @Mixin
    private final OutputOptions output = new OutputOptions();

    @Parameters(paramLabel = "COMMAND", description = "A command's name, or all. Default: the main commands.")
    List<String> words = new ArrayList<>();

    @Override
    public Integer call() {
        String help = words.equals(List.of("all"))
                ? CommandGroups.all(Main.overview())
                : command().getUsageMessage();
        if (output.json()) {
            output.print(new Report().with("help", help));
        } else {
            output.raw(help);
        }
        return 0;
    }

    private CommandLine command() {
        CommandLine command = words.isEmpty() ? Main.overview() : Main.line(StandardContext.create(), words.get(0), "");
        for (String word : words) {
            CommandLine below = command.getSubcommands().get(word);
            if (below == null) {
                throw new UnmatchedArgumentException(
                        command.setErr(output.command.commandLine().getErr()), List.of(word));
            }
            command = below;
        }
        return command;
    }
}
