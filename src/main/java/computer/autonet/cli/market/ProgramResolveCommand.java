package computer.autonet.cli.market;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.api.report.JobReports;
import computer.autonet.base.Hash;
import computer.autonet.cli.program.MessageOptions;
import computer.autonet.cli.program.RemoteProgram;
import computer.autonet.port.market.ProgramLogs;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.program.ProgramState;
import computer.autonet.service.batch.BatchOrder;
import computer.autonet.service.batch.BatchPurchase;
import computer.autonet.service.batch.LogPurchase;
import computer.autonet.terminal.CliContext;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.GatewayOptions;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.output.OutputOptions;
import java.security.SecureRandom;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code autonet program resolve}: buys a second opinion on a program's result. */
@Command(
        name = "resolve",
        mixinStandardHelpOptions = true,
        description = {
            "Have the cheapest staked provider recompute a program's reply and memory from its log.",
            "With --action, --tag or --data it also answers that query. A unit is a million gas.",
            "--check is the probability that this machine recomputes the answer."
        },
        footer = {
            "Example: autonet program resolve ID 7 --as alice --budget 1",
            "Exit 1: the result differs from the host's."
        })
public final class ProgramResolveCommand implements Callable<Integer> {
    private static final long DEFAULT_CHECK = Law.WHOLE / 20;

    private final CliContext context;

    @Mixin
    OutputOptions output = new OutputOptions();

    @Mixin
    GatewayOptions gateway = new GatewayOptions();

    @Mixin
    BatchFlags batch = new BatchFlags();

    @Mixin
    MessageOptions query = new MessageOptions();

    @Parameters(index = "0", paramLabel = "ID", description = "The program.")
    String program = "";

    @Parameters(index = "1", arity = "0..1", paramLabel = "NUMBER", description = "The message. Default: the latest.")
    @Nullable
    Long number;

    @Option(
            names = "--from-start",
            description = "Pay for the whole log, instead of trusting the host's latest snapshot.")
    boolean fromStart;

    @Option(names = "--gas", paramLabel = "N", description = "The most gas to pay for (default: ${DEFAULT-VALUE}).")
    long gas = 3_000_000_000L;

    public ProgramResolveCommand(CliContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        ProgramMapCommand.requireGas(gas, ProgramLogs.MAX_GAS);
        // A job always recomputes one row, and this job has no other. So the share becomes a probability.
        long share = batch.check == null ? DEFAULT_CHECK : MarketCommands.share("--check", batch.check);
        batch.check = new SecureRandom().nextLong(Law.WHOLE) < share ? "100%" : "0%";
        BatchOrder order = batch.order(context, gateway);
        try (Session session = gateway.open(context.connector())) {
            var remote = new RemoteProgram(session, session.program(program));
            ProgramState state = remote.state();
            long message = number == null ? state.next() - 1 : number;
            if (message < 0 || message >= state.next()) {
                throw CliException.users(
                        "NO_SUCH_MESSAGE", "the program has no message " + message, "give 0 to " + (state.next() - 1));
            }
            Optional<String> recorded =
                    message < state.answered() ? Optional.of(remote.reply(message)) : Optional.empty();
            LogPurchase.Resolved resolved = new LogPurchase(
                            state.self(), message, state.answered(), fromStart, gas, query.tags(), query.dataAsText())
                    .buy(new BatchPurchase(session, order, output::progress));
            JsonNode result = resolved.output();
            Hash root = Hash.ofHex(result.path("root").asText());
            Optional<Boolean> agrees =
                    recorded.map(reply -> reply.equals(result.path("reply").asText())
                            && (message + 1 < state.answered() || root.equals(state.root())));
            output.print(JobReports.of(resolved.purchase())
                    .with("number", message)
                    .with("computed from", resolved.snapshot())
                    .with("gas", result.path("gas").asLong())
                    .with("root", root)
                    .with("reply", result.path("reply").asText())
                    .with("query", Optional.ofNullable(result.path("query").textValue()))
                    .with("agrees with host", agrees));
            return agrees.orElse(true) ? 0 : 1;
        }
    }
}
