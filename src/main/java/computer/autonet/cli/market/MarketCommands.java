package computer.autonet.cli.market;

import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.cli.ClientCommands;
import computer.autonet.cli.bridge.ChainOptions;
import computer.autonet.client.Risk;
import computer.autonet.client.market.LoggedRequest;
import computer.autonet.client.market.MarketClient;
import computer.autonet.engine.challenge.ChallengeFiler;
import computer.autonet.engine.market.AnswerChallenges;
import computer.autonet.protocol.bridge.BridgeState;
import computer.autonet.protocol.bridge.EvmWords;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Unit;
import computer.autonet.protocol.market.MarketCommand;
import computer.autonet.protocol.market.MarketOffer;
import computer.autonet.protocol.market.MarketRules;
import computer.autonet.protocol.market.MarketState;
import computer.autonet.protocol.market.MarketTab;
import computer.autonet.protocol.market.MarketTerms;
import computer.autonet.protocol.process.RulesFeature;
import computer.autonet.terminal.CliContext;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.GatewayOptions;
import computer.autonet.terminal.Parse;
import computer.autonet.terminal.Program;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.SignerOptions;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.terminal.output.Report;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code autonet market}: paid inference. */
@Command(
        name = "market",
        addMethodSubcommands = false,
        mixinStandardHelpOptions = true,
        description = "Sell the answers of a trained model, a base model or a program, and challenge false ones.")
public final class MarketCommands implements Runnable {
    private final CliContext context;

    @Spec
    CommandSpec spec = CommandSpec.create();

    public MarketCommands(CliContext context) {
        this.context = context;
    }

    /** With its subcommands; {@code next} as in {@link ClientCommands#line}. */
    public CommandLine line(String next) {
        return ClientCommands.line(this, next)
                .addSubcommand(new MarketCreateCommand(context))
                .addSubcommand(new MarketServeCommand(context));
    }

    @Override
    public void run() {
        throw new ParameterException(
                spec.commandLine(),
                "give a command: create, serve, list, show, challenge, close, royalty, contract or income");
    }

    /** The market with this id or short id. */
    public static MarketClient find(Session session, String id) {
        return new MarketClient(session.client(), session.process(MarketRules.KIND, id));
    }

    public static long share(String flag, String text) {
        try {
            long share = Unit.SHARE.parseUnambiguous(text);
            if (share < 0 || share > Law.WHOLE) {
                throw new IllegalArgumentException("out of range");
            }
            return share;
        } catch (IllegalArgumentException e) {
            throw CliException.users("FLAG_INVALID", flag + " is '" + text + "'", "give 0% to 100%");
        }
    }

    @Command(
            name = "list",
            mixinStandardHelpOptions = true,
            description = "List the markets with their lowest prices.",
            footer = "Example: autonet market list")
    int list(@Mixin OutputOptions output, @Mixin GatewayOptions gateway) {
        try (Session session = gateway.open(context.connector()).live().accept(Risk.DISPLAY)) {
            output.print(MarketReport.all(session));
        }
        return 0;
    }

    @Command(
            name = "show",
            mixinStandardHelpOptions = true,
            description = "Show a market's terms, providers, tabs and open challenges.",
            footer = "Example: autonet market show market:1234abcd")
    int show(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Parameters(paramLabel = "ID", description = "The market.") String id) {
        try (Session session = gateway.open(context.connector()).live().accept(Risk.DISPLAY)) {
            output.print(MarketReport.of(find(session, id)));
        }
        return 0;
    }

    @Command(
            name = "challenge",
            mixinStandardHelpOptions = true,
            description = {
                "Have jurors recompute an answer, or one row of it. You pay their fees.",
                "It waits for their draw, and shows only them that row, or else the whole request.",
                "Before rules version 7 it publishes the request's input and output."
            },
            footer = "Example: autonet market challenge market:1234abcd 17 --as alice")
    int challenge(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Mixin SignerOptions signer,
            @Option(names = "--row", paramLabel = "N", description = "The false row of a piece, counted from 0.")
                    @Nullable
                    Integer row,
            @Parameters(index = "0", paramLabel = "ID", description = "The market.") String id,
            @Parameters(index = "1", paramLabel = "REQUEST", description = "The number that infer printed.")
                    long request) {
        SigningKey key = signer.key(context.keyFiles());
        try (Session session = gateway.open(context.connector())) {
            MarketClient market = find(session, id);
            ChallengeFiler.Filed filed;
            try (var challenges = new AnswerChallenges(market, key, output::progress)) {
                filed = challenges
                        .resume(request)
                        .map(open -> new ChallengeFiler.Filed(open, Amount.ZERO))
                        .orElseGet(() -> challenges.file(
                                LoggedRequest.read(market, request).challenge(market, key),
                                row == null ? OptionalInt.empty() : OptionalInt.of(row)));
            }
            output.print(new Report()
                    .with("trial", filed.trial())
                    .with("fees", filed.fees())
                    .with(
                            "next",
                            Program.called() + " jury show " + filed.trial().brief()));
        }
        return 0;
    }

    @Command(
            name = "close",
            mixinStandardHelpOptions = true,
            description = "Get your unspent budgets back, and leave if you are a provider.",
            footer = "Example: autonet market close market:1234abcd --as alice")
    int close(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Mixin SignerOptions signer,
            @Parameters(paramLabel = "ID", description = "The market.") String id) {
        SigningKey key = signer.key(context.keyFiles());
        Hash own = key.identity().address();
        try (Session session = gateway.open(context.connector())) {
            MarketClient market = find(session, id);
            MarketState state = market.state();
            Amount returned = Amount.ZERO;
            for (Map.Entry<Long, MarketTab> tab : state.tabs().entrySet()) {
                if (tab.getValue().belongsTo(own) && !tab.getValue().closing()) {
                    returned = returned.plus(market.closeTab(key, tab.getKey()));
                }
            }
            Report report = new Report().with("returned", returned);
            if (state.providers().containsKey(own)) {
                market.submit(key, new MarketCommand.Leave());
                report.with("stake", "returns after your last challenge window and trial");
            }
            output.print(report);
        }
        return 0;
    }

    @Command(
            name = "contract",
            mixinStandardHelpOptions = true,
            description = "As the owner of the project's contract, set the price and servers of requests on the chain.",
            footer = "Example: autonet market contract market:1234abcd --contract 0xADDRESS --price 1 --allow 0xKEY")
    int contract(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Mixin ContractOptions chain,
            @Parameters(paramLabel = "ID", description = "The market, whose royalty goes to the token's holders.")
                    String id,
            @Option(names = "--price", required = true, paramLabel = "ATN", description = "The price of one request.")
                    String price,
            @Option(
                            names = "--answer-time",
                            defaultValue = "1h",
                            paramLabel = "TIME",
                            description = "When an unanswered request can be refunded (default: ${DEFAULT-VALUE}).")
                    String answerTime,
            @Option(
                            names = "--allow",
                            paramLabel = "0xKEY",
                            description = "A provider's wallet that may answer. Its answers cannot be challenged.")
                    @Nullable
                    String allow,
            @Option(names = "--revoke", paramLabel = "0xKEY", description = "A wallet that may no longer answer.")
                    @Nullable
                    String revoke) {
        Amount perRequest = Parse.amount(price);
        MarketClient.requireNone(MarketOffer.unfit(perRequest));
        Duration timeout = Parse.time("--answer-time", answerTime);
        Optional<Bytes> allowed = Optional.ofNullable(allow).map(ChainOptions::address);
        Optional<Bytes> revoked = Optional.ofNullable(revoke).map(ChainOptions::address);
        try (Session session = gateway.open(context.connector())) {
            MarketClient market = find(session, id);
            chain.use(session, market, contract -> {
                contract.setTerms(perRequest, timeout, market.terms().royalty());
                allowed.ifPresent(server -> contract.setServer(server, true));
                revoked.ifPresent(server -> contract.setServer(server, false));
            });
        }
        output.print(new Report()
                .withCost("price", perRequest)
                .with("allowed", allowed.map(EvmWords::hex))
                .with("revoked", revoked.map(EvmWords::hex)));
        return 0;
    }

    @Command(
            name = "income",
            mixinStandardHelpOptions = true,
            description = {
                "Claim a wallet's income on the chain, as a token holder or a provider.",
                "It also starts the seven-day stream of royalties that the bridge has paid."
            },
            footer = "Example: autonet market income market:1234abcd --contract 0xADDRESS --wallet me.json")
    int income(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Mixin ContractOptions chain,
            @Parameters(paramLabel = "ID", description = "The market.") String id) {
        try (Session session = gateway.open(context.connector())) {
            chain.use(
                    session,
                    find(session, id),
                    contract -> output.print(new Report()
                            .with("as holder", contract.claimIncome())
                            .with("as provider", contract.withdrawEarnings())
                            .with("new royalties", contract.streamRoyalties())));
        }
        return 0;
    }

    @Command(
            name = "royalty",
            mixinStandardHelpOptions = true,
            description = "Send the collected royalties through the bridge. Anyone can.",
            footer = "Example: autonet market royalty market:1234abcd --as alice")
    int royalty(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Mixin SignerOptions signer,
            @Parameters(paramLabel = "ID", description = "The market.") String id) {
        SigningKey key = signer.key(context.keyFiles());
        try (Session session = gateway.open(context.connector())) {
            MarketClient market = find(session, id);
            if (hasLostItsBridge(session, market.terms())) {
                session.require(RulesFeature.MARKET_REMEDIES);
                Amount collected = market.collectedRoyalty();
                market.submit(key, new MarketCommand.ForwardRoyalty(collected));
                output.print(new Report()
                        .with("forwarded", collected)
                        .with(
                                "next",
                                "the bridge is closed or abandoned, so the royalties go to the account of "
                                        + market.terms().beneficiary()));
                return 0;
            }
            Amount sent = market.forwardRoyalty(key);
            output.print(
                    new Report()
                            .with("forwarded", sent)
                            .with(
                                    "next",
                                    sent.isZero()
                                            ? Optional.empty()
                                            : Optional.of(
                                                    "bridge show lists the withdrawal; once it is final, run bridge claim and market income")));
        }
        return 0;
    }

    private static boolean hasLostItsBridge(Session session, MarketTerms terms) {
        return terms.chain()
                .filter(to -> session.created(to.bridge(), BridgeState.class)
                        .map(state -> state.isLost(session.nowMillis()))
                        .orElse(true))
                .isPresent();
    }
}
