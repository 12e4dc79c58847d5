package computer.autonet.cli;

import computer.autonet.cli.account.AccountCommands;
import computer.autonet.cli.account.KeyCommands;
import computer.autonet.cli.account.MandateCommands;
import computer.autonet.cli.audit.BackupCommand;
import computer.autonet.cli.audit.CommitteeCommands;
import computer.autonet.cli.audit.ExportCommand;
import computer.autonet.cli.audit.ProcessCommands;
import computer.autonet.cli.audit.SporeCommands;
import computer.autonet.cli.audit.StatusCommand;
import computer.autonet.cli.audit.VerifyCommand;
import computer.autonet.cli.audit.VerifyProofCommand;
import computer.autonet.cli.governance.CharterCommands;
import computer.autonet.cli.governance.CircleCommands;
import computer.autonet.cli.governance.CourtCommands;
import computer.autonet.cli.governance.DaoCommands;
import computer.autonet.cli.governance.DelegateCommands;
import computer.autonet.cli.governance.JudgeCommands;
import computer.autonet.cli.governance.JuryCommands;
import computer.autonet.cli.governance.LawCommands;
import computer.autonet.cli.governance.ProblemCommands;
import computer.autonet.cli.governance.ProposalCommands;
import computer.autonet.cli.program.ProgramCommands;
import computer.autonet.cli.project.ModelCommands;
import computer.autonet.cli.project.ProjectCommands;
import computer.autonet.cli.project.TaskCommands;
import computer.autonet.cli.storage.BlobCommands;
import computer.autonet.cli.storage.OverlayCommands;
import computer.autonet.cli.storage.ProviderCommands;
import computer.autonet.support.ProgressScope;
import computer.autonet.terminal.AttachedValues;
import computer.autonet.terminal.CliContext;
import computer.autonet.terminal.Errors;
import computer.autonet.terminal.GivenFlags;
import computer.autonet.terminal.HelpLayout;
import computer.autonet.terminal.HyphenatedIds;
import computer.autonet.terminal.output.PhaseLine;
import computer.autonet.terminal.output.StandardOutput;
import computer.autonet.terminal.profile.ProfileOption;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.RunLast;
import picocli.CommandLine.UnmatchedArgumentException;

/** All commands of a client, for the program that adds them to its own. */
public final class ClientCommands {

    private ClientCommands() {}

    /** What makes each command, by its name, in the order of help. */
    public static Map<String, Supplier<Object>> commands(CliContext equipment) {
        Map<String, Supplier<Object>> commands = new LinkedHashMap<>();
        commands.put("status", () -> new StatusCommand(equipment));
        commands.put("key", () -> new KeyCommands(equipment));
        commands.put("account", () -> new AccountCommands(equipment));
        commands.put("mandate", () -> new MandateCommands(equipment));
        commands.put("law", () -> new LawCommands(equipment));
        commands.put("dao", () -> new DaoCommands(equipment));
        commands.put("proposal", () -> new ProposalCommands(equipment));
        commands.put("circle", () -> new CircleCommands(equipment));
        commands.put("delegate", () -> new DelegateCommands(equipment));
        commands.put("charter", CharterCommands::new);
        commands.put("problem", () -> new ProblemCommands(equipment));
        commands.put("court", () -> new CourtCommands(equipment));
        commands.put("judge", () -> new JudgeCommands(equipment));
        commands.put("jury", () -> new JuryCommands(equipment));
        commands.put("committee", () -> new CommitteeCommands(equipment));
        commands.put("process", () -> new ProcessCommands(equipment));
        commands.put("project", () -> new ProjectCommands(equipment));
        commands.put("task", () -> new TaskCommands(equipment));
        commands.put("model", () -> new ModelCommands(equipment));
        commands.put("program", () -> new ProgramCommands(equipment));
        commands.put("blob", () -> new BlobCommands(equipment));
        commands.put("provider", () -> new ProviderCommands(equipment));
        commands.put("overlay", () -> new OverlayCommands(equipment));
        commands.put("export", () -> new ExportCommand(equipment));
        commands.put("backup", () -> new BackupCommand(equipment));
        commands.put("spore", () -> new SporeCommands(equipment));
        commands.put("verify", VerifyCommand::new);
        commands.put("verify-proof", VerifyProofCommand::new);
        return commands;
    }

    /**
     * A command with those below it. To read the annotations of a group's methods takes longer than most commands do, so groups say
     * {@code addMethodSubcommands = false} and get them here.
     *
     * @param command an annotated object, or a line that is complete
     * @param next the word that follows the command's name; if it names one of the methods, the others are left out
     */
    public static CommandLine line(Object command, String next) {
        if (command instanceof CommandLine complete) {
            return complete;
        }
        var line = new CommandLine(command);
        if (!line.getCommandSpec().isAddMethodSubcommands()) {
            CommandLine.getCommandMethods(command.getClass(), null).stream()
                    .filter(method -> method.getAnnotation(Command.class).name().equals(next))
                    .findFirst()
                    .ifPresentOrElse(line::addSubcommand, line.getCommandSpec()::addMethodSubcommands);
        }
        return line;
    }

    /**
     * Mounts them below {@code root}.
     *
     * @return root
     */
    public static CommandLine mount(CommandLine root, CliContext equipment) {
        commands(equipment).values().forEach(command -> root.addSubcommand(line(command.get(), "")));
        return shape(root);
    }

    private static int run(ParseResult parsed) {
        prepare(parsed);
        // A demo has its own status line, and a benchmark's many short phases mean nothing to its reader.
        if (parsed.hasSubcommand()
                && List.of("demo", "bench")
                        .contains(parsed.subcommand().commandSpec().name())) {
            return new RunLast().execute(parsed);
        }
        try (var scope = ProgressScope.open(
                new PhaseLine(parsed.commandSpec().commandLine().getErr()))) {
            return new RunLast().execute(parsed);
        }
    }

    /** Checks a parsed line and applies the profile. Returns false if the line only asks for help or the version. */
    public static boolean prepare(ParseResult parsed) {
        CommandLine last =
                parsed.asCommandLineList().get(parsed.asCommandLineList().size() - 1);
        // With --help, picocli itself accepts a command that is not there, and shows the help of another.
        if (!last.getUnmatchedArguments().isEmpty()) {
            throw new UnmatchedArgumentException(last, last.getUnmatchedArguments());
        }
        new GivenFlags(last.getCommandSpec()).requireNoConflicts();
        if (parsed.asCommandLineList().stream()
                .noneMatch(command -> command.isUsageHelpRequested() || command.isVersionHelpRequested())) {
            ProfileOption.apply(last);
            return true;
        }
        return false;
    }

    /**
     * Gives all that stands below {@code root} one shape of help, our errors and exit codes (CLI-01, CLI-02).
     *
     * @return root
     */
    public static CommandLine shape(CommandLine root) {
        ProfileOption.addTo(root);
        HelpLayout.apply(root);
        var errors = new Errors();
        return root.setExecutionStrategy(ClientCommands::run)
                .setExecutionExceptionHandler(errors)
                .setParameterExceptionHandler(errors)

                // CLI-07: picocli would read @FILE as further arguments.
                .setExpandAtFiles(false)
                .setCaseInsensitiveEnumValuesAllowed(true);
    }

    /** Runs a line that a user has typed. */
    public static int execute(CommandLine command, String... arguments) {
        AttachedValues.allow(command, arguments);
        return StandardOutput.checked(command, command.execute(HyphenatedIds.protect(command, arguments)));
    }
}
