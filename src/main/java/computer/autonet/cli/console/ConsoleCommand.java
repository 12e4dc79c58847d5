package computer.autonet.cli.console;

import computer.autonet.cli.governance.ProposalAssistant;
import computer.autonet.cli.governance.WriterOptions;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.service.console.ConsoleServer;
import computer.autonet.terminal.CliContext;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.GatewayOptions;
import computer.autonet.terminal.SignerOptions;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.terminal.output.Report;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code autonet console}: the web console on the user's machine, with the user's key. */
@Command(
        name = "console",
        mixinStandardHelpOptions = true,
        description = {
            "Vote, rule as a juror, see earnings and cancel projects in your browser.",
            "Prints a link that works once and only on this machine, and runs until Ctrl-C."
        },
        footer = "Example: autonet console --profile bob")
public final class ConsoleCommand implements Callable<Integer> {
    private static final int MIN_PORT = 1_024;
    private static final int MAX_PORT = 65_535;
    private static final long TURN_MILLIS = 2_000;
    private static final int TURNS_PER_UPGRADE = 5;

    private final CliContext context;
    private String lastWarning = "";

    @Mixin
    OutputOptions output = new OutputOptions();

    @Mixin
    GatewayOptions gateway = new GatewayOptions();

    @Mixin
    SignerOptions signer = new SignerOptions();

    @ArgGroup(exclusive = false, heading = "%nAssistant that summarises proposals and answers questions:%n")
    @Nullable
    WriterOptions writer;

    @Option(names = "--port", paramLabel = "PORT", description = "Port on 127.0.0.1 (default: a free one).")
    int port;

    public ConsoleCommand(CliContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        if (port != 0 && (port < MIN_PORT || port > MAX_PORT)) {
            throw CliException.users("FLAG_INVALID", "--port is " + port, "give " + MIN_PORT + " to " + MAX_PORT);
        }
        SigningKey key = signer.key(context.keyFiles());
        Optional<ProposalAssistant> assistant =
                Optional.ofNullable(writer).map(options -> options.assistant(context.writers(), output::progress));
        try (var connection = new UpgradingConnection(() -> gateway.open(context.connector()))) {
            var actions = new ConsoleActions(connection, signer.name(), key, assistant);
            try (var server = new ConsoleServer(
                    port,
                    connection,
                    (call, fields) -> actions.answer(call, fields).json())) {
                output.print(new Report().with("open", server.link()).with("signs as", signer.name()));
                output.progress("The link works once. Keep this command running, and stop it with Ctrl-C.");
                serve(connection, actions);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return 0;
    }

    private void serve(UpgradingConnection connection, ConsoleActions actions) throws InterruptedException {
        for (long turn = 1; ; turn++) {
            Thread.sleep(TURN_MILLIS);
            actions.followUp(failure -> warn("your vote is not revealed yet", failure));
            if (turn % TURNS_PER_UPGRADE == 0) {
                try {
                    connection.tryUpgrade();
                } catch (RuntimeException e) {
                    warn("answers stay unverified", e);
                }
            }
        }
    }

    private void warn(String what, RuntimeException failure) {
        String warning = "warning: " + what + ": " + failure.getMessage();
        if (!warning.equals(lastWarning)) {
            lastWarning = warning;
            output.progress(warning);
        }
    }
}
