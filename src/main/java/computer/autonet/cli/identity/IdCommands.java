package computer.autonet.cli.identity;

import computer.autonet.cli.ClientCommands;
import computer.autonet.terminal.CliContext;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Function;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code autonet id}: Auto IDs. */
@Command(
        name = "id",
        mixinStandardHelpOptions = true,
        description = "Auto IDs: stable identities that say for whom an agent acts.")
public final class IdCommands implements Runnable {
    private static final Map<String, Function<CliContext, Callable<Integer>>> SUBCOMMANDS = Map.ofEntries(
            Map.entry("create", IdIssueCommands.Create::new),
            Map.entry("issue", IdIssueCommands.Issue::new),
            Map.entry("request", IdIssueCommands.Request::new),
            Map.entry("renew", IdIssueCommands.Renew::new),
            Map.entry("show", IdQueryCommands.Show::new),
            Map.entry("list", IdQueryCommands.ListRoots::new),
            Map.entry("export", IdQueryCommands.Export::new),
            Map.entry("rotate", IdKeyCommands.Rotate::new),
            Map.entry("recover", IdKeyCommands.Recover::new),
            Map.entry("revoke", IdKeyCommands.Revoke::new),
            Map.entry("allow", IdPaymentCommands.Allow::new),
            Map.entry("authorize", IdPaymentCommands.Authorize::new),
            Map.entry("pay", IdPaymentCommands.Pay::new),
            Map.entry("verify", IdVerifyCommand::new));

    private final CliContext context;

    @Spec
    CommandSpec spec = CommandSpec.create();

    public IdCommands(CliContext context) {
        this.context = context;
    }

    /** With its subcommands; {@code next} as in {@link ClientCommands#line}. */
    public CommandLine line(String next) {
        var line = new CommandLine(this);
        new TreeMap<>(SUBCOMMANDS).forEach((name, command) -> {
            if (name.equals(next) || !SUBCOMMANDS.containsKey(next)) {
                line.addSubcommand(command.apply(context));
            }
        });
        return line;
    }

    @Override
    public void run() {
        throw new ParameterException(
                spec.commandLine(),
                "give a command: create, issue, request, show, list, export, renew, rotate, revoke, recover, allow, authorize, pay or verify");
    }
}
