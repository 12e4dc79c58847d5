package computer.autonet.app;

import computer.autonet.cli.ClientCommands;
import computer.autonet.cli.network.InvitationsCommand;
import computer.autonet.cli.network.InviteCommand;
import computer.autonet.cli.network.JoinCommand;
import computer.autonet.cli.network.StrikeCommand;
import computer.autonet.terminal.CliContext;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** The program's commands on a test's keys and connections. */
public final class CommandTree {
    private CommandTree() {}

    /** The commands whose lines start with these two words; all if the words are empty. */
    public static CommandLine of(CliContext context, String first, String second) {
        if (!first.equals("network")) {
            return Main.line(context, first, second);
        }
        // Picocli creates these subcommands itself, with the standard context.
        var network = new CommandLine(CommandSpec.create().name(first))
                .addSubcommand(new InviteCommand(context))
                .addSubcommand(new InvitationsCommand(context))
                .addSubcommand(new StrikeCommand(context))
                .addSubcommand(new JoinCommand(context));
        return ClientCommands.shape(new CommandLine(CommandSpec.create()).addSubcommand(network));
    }
}
