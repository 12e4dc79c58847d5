package computer.autonet.cli.bridge;

import computer.autonet.adapter.chain.ProjectContracts;
import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.base.Kind;
import computer.autonet.protocol.bridge.EvmWords;
import computer.autonet.service.bridge.ProjectPublisher;
import computer.autonet.terminal.CliContext;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.Parse;
import computer.autonet.terminal.output.Report;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The bridge commands that act on a project. */
final class BridgeProjectCommands {
    private BridgeProjectCommands() {}

    /** Their common flags and connections. */
    abstract static class OnProject implements Callable<Integer> {
        private final CliContext context;

        @Mixin
        BridgeOptions common = new BridgeOptions();

        @Mixin
        ChainOptions chain = new ChainOptions();

        @Option(names = "--project", required = true, paramLabel = "ID", description = "The project in the cluster.")
        String project = "";

        OnProject(CliContext context) {
            this.context = context;
        }

        abstract Report act(ProjectPublisher publisher, ProjectContracts contracts);

        @Override
        public Integer call() {
            return common.run(
                    context,
                    (session, log) -> chain.transact(
                            log,
                            link -> act(
                                    new ProjectPublisher(
                                            session, log, link, session.process(Kind.PROJECT, project), chain.dataDir),
                                    new ProjectContracts(link))));
        }

        static Report describe(ProjectContracts contracts, Bytes contract) {
            return new Report()
                    .with("contract", EvmWords.hex(contract))
                    .with("token", EvmWords.hex(contracts.token(contract)))
                    .with("advance", contracts.advance(contract))
                    .with("risk", "investors trust the project's owner with one advance per challenge window");
        }
    }

    @Command(
            name = "offer",
            mixinStandardHelpOptions = true,
            description = "Deploy a project's contract, which sells project tokens for one ATN each.",
            footer = "Example: autonet bridge offer --project ID --advance 100 --wallet w.json")
    static final class Offer extends OnProject {
        @Option(
                names = "--symbol",
                paramLabel = "TEXT",
                description = "The token's symbol (default: ${DEFAULT-VALUE}).")
        String symbol = ProjectPublisher.SYMBOL;

        @Option(
                names = "--cap",
                paramLabel = "AMOUNT",
                description = "Tokens for sale (default: the rewards of the remaining rounds).")
        @Nullable
        String cap;

        @Option(
                names = "--advance",
                paramLabel = "AMOUNT",
                description =
                        "ATN that may reach the escrow ahead of recorded pay, and per challenge window (default: one round's reward).")
        @Nullable
        String advance;

        Offer(CliContext context) {
            super(context);
        }

        @Override
        Report act(ProjectPublisher publisher, ProjectContracts contracts) {
            publisher.knownContract().ifPresent(known -> {
                throw CliException.users(
                        "ALREADY_DONE",
                        "the project has the contract " + EvmWords.hex(known),
                        "use it, or deploy another from a new --data-dir");
            });
            return describe(
                    contracts,
                    publisher.offer(
                            symbol,
                            Optional.ofNullable(cap).map(Parse::amount),
                            Optional.ofNullable(advance).map(ChainOptions::positive)));
        }
    }

    @Command(
            name = "invest",
            mixinStandardHelpOptions = true,
            description = "Buy project tokens. The ATN reach the project's escrow as recorded rounds spend it.",
            footer = "Example: autonet bridge invest 300 --project ID --contract 0xADDRESS")
    static final class Invest extends OnProject {
        @Option(
                names = "--contract",
                required = true,
                paramLabel = "ADDRESS",
                description = "The contract that bridge offer printed.")
        String contract = "";

        @Parameters(paramLabel = "AMOUNT", description = "Amount in ATN.")
        String amount = "";

        Invest(CliContext context) {
            super(context);
        }

        @Override
        Report act(ProjectPublisher publisher, ProjectContracts contracts) {
            Bytes address = ChainOptions.address(contract);
            Amount sum = ChainOptions.positive(amount);
            Amount forwarded = publisher.invest(address, sum);
            return describe(contracts, address).with("invested", sum).with("forwarded", forwarded);
        }
    }

    @Command(
            name = "record",
            mixinStandardHelpOptions = true,
            description = "Prove a project's best anchored round on the chain, and register its model's shards. "
                    + "The wallet that owns the project's contract also sets the mature model.",
            footer = "Example: autonet bridge record --project ID --wallet w.json")
    static final class RecordRounds extends OnProject {
        @Option(
                names = "--contract",
                paramLabel = "ADDRESS",
                description = "The project's contract (default: the one deployed from --data-dir, else a new one).")
        @Nullable
        String contract;

        @Option(names = "--all", description = "Record the earlier rounds too, so that their pay releases investments.")
        boolean all;

        RecordRounds(CliContext context) {
            super(context);
        }

        @Override
        Report act(ProjectPublisher publisher, ProjectContracts contracts) {
            ProjectPublisher.Publication done =
                    publisher.record(Optional.ofNullable(contract).map(ChainOptions::address), all);
            return new Report()
                    .with("round", done.round().round())
                    .with("result round", publisher.resultRound())
                    .with("model", done.round().model())
                    .with("rounds recorded", done.proved())
                    .with("contract", EvmWords.hex(done.contract()))
                    .with("mature", done.mature())
                    .with("shards", done.shards())
                    .with("forwarded", done.forwarded());
        }
    }
}
