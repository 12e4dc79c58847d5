package computer.autonet.cli.market;

import computer.autonet.base.Amount;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.cli.device.EngineOption;
import computer.autonet.cli.progress.Stopping;
import computer.autonet.client.RefusedException;
import computer.autonet.client.UnreachableException;
import computer.autonet.client.market.MarketClient;
import computer.autonet.engine.market.InferenceProvider;
import computer.autonet.engine.market.PublishedModels;
import computer.autonet.ml.inference.MarketModelLoader;
import computer.autonet.ml.inference.ModelLoader;
import computer.autonet.ml.training.EngineChoice;
import computer.autonet.port.ChainException;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.market.MarketTerms;
import computer.autonet.protocol.market.SoldFunction;
import computer.autonet.support.Cores;
import computer.autonet.terminal.CliContext;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.GatewayOptions;
import computer.autonet.terminal.GivenFlags;
import computer.autonet.terminal.Parse;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.SignerOptions;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.terminal.output.Report;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code autonet market serve}: runs a provider. */
@Command(
        name = "serve",
        mixinStandardHelpOptions = true,
        description = {
            "Stake, and answer a market's requests until Ctrl-C. It needs no open port.",
            "A missed request costs a little of the stake, and a wrong answer is slashed.",
            "With --contract and --wallet it also answers requests on the chain."
        },
        footer = "Example: autonet market serve market:1234abcd --accept-court HEX --price 0.002 --as bob")
final class MarketServeCommand implements Callable<Integer> {
    private static final long REFRESH_MILLIS = 5_000;
    private static final int MAX_THREADS = 64;

    private final CliContext context;

    @Mixin
    OutputOptions output = new OutputOptions();

    @Mixin
    GatewayOptions gateway = new GatewayOptions();

    @Mixin
    SignerOptions signer = new SignerOptions();

    @Mixin
    ContractOptions chain = new ContractOptions();

    @Mixin
    EngineOption compute = new EngineOption();

    @Parameters(paramLabel = "ID", description = "The market.")
    String id = "";

    @Option(
            names = "--accept-court",
            paramLabel = "ID",
            description = "A court that you trust with your stake; it must be the market's. Default: the profile's.")
    @Nullable
    String court;

    @Option(
            names = "--price",
            required = true,
            paramLabel = "ATN",
            description = "The price of one input, or one token of a language model.")
    String price = "";

    @Option(
            names = "--stake",
            paramLabel = "ATN",
            description = "The stake to lock if you have none here. Default: the market's minimum.")
    @Nullable
    String stake;

    @Option(
            names = "--capacity",
            paramLabel = "N",
            description = "The most requests that wait for you, up to 20 (default: ${DEFAULT-VALUE}).")
    int capacity = 8;

    @Option(
            names = "--round",
            paramLabel = "N",
            description = "The round whose model to serve. Default: follow the project's result.")
    int round;

    @Option(names = "--threads", paramLabel = "N", description = "Threads for the model (default: the cores, up to 8).")
    int threads = Cores.DEFAULT_THREADS;

    MarketServeCommand(CliContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        if (threads < 1 || threads > MAX_THREADS) {
            throw CliException.users("FLAG_INVALID", "--threads is " + threads, "give 1 to " + MAX_THREADS);
        }
        new GivenFlags(output.command).onlyWith("--contract", "--wallet", "--rpc", "--bridge");
        Amount perUnit = Parse.amount(price);
        Optional<Amount> chosenStake = Optional.ofNullable(stake).map(Parse::amount);
        SigningKey key = signer.key(context.keyFiles());
        EngineChoice engine = compute.exactChoice();
        ExecutorService requests = Executors.newCachedThreadPool();
        try (Session session = gateway.open(context.connector());
                PublishedModels models = models(engine, key)) {
            MarketClient market = MarketCommands.find(session, id);
            MarketTerms terms = market.terms();
            Optional<ProcessId> accepted = Optional.ofNullable(court)
                    .map(named -> session.process(Kind.COURT, named))
                    .or(gateway.gateway::court);
            if (!accepted.equals(Optional.of(terms.court()))) {
                throw CliException.users(
                        "COURT_NOT_ACCEPTED",
                        "the jurors of " + terms.court().brief() + " can slash your stake",
                        "look at them with court show, and accept them with --accept-court " + terms.court());
            }
            if (terms.function().isPresent() && (round > SoldFunction.ROUND || chain.contract != null)) {
                throw CliException.users(
                        "FLAG_INVALID",
                        "this market sells a function, which has no rounds and no contract",
                        "leave out --round and --contract");
            }
            var listing = new InferenceProvider.Listing(
                    perUnit,
                    chosenStake.orElse(
                            terms.requiredStake(session.await(session.client().law()))),
                    capacity,
                    round);
            output.progress("loading the model");
            try (var provider = new InferenceProvider(market, key, listing, models, requests, this::print)) {
                if (chain.contract == null) {
                    serve(provider.start(), () -> {});
                } else {
                    chain.use(session, market, contract -> {
                        if (!contract.isServer()) {
                            throw CliException.users(
                                    "NOT_AUTHORISED",
                                    "this wallet may not answer on the chain",
                                    "have the contract's owner run market contract --allow");
                        }
                        serve(
                                provider.start(),
                                new ChainInferenceServer(contract, market, key, models, perUnit, this::print)::turn);
                    });
                }
            }
        } finally {
            requests.shutdownNow();
        }
        return 0;
    }

    /** A device is opened and compared for the first model that it can run, which is before the stake. */
    private PublishedModels models(EngineChoice engine, SigningKey reader) {
        var builtIn = context.trainer().get();
        return new PublishedModels(
                (definition, parameters, blobs) -> {
                    ModelLoader.requireSupport(engine, definition);
                    return new MarketModelLoader(builtIn, ModelLoader.on(engine, threads, output::progress))
                            .load(definition, parameters, blobs);
                },
                Optional.of(reader));
    }

    private void serve(InferenceProvider provider, Runnable chainTurn) {
        var stopping = new Stopping(System.err, () -> leave(provider));
        try (stopping) {
            while (!stopping.begun()) {
                refresh(provider, chainTurn);
                Thread.sleep(REFRESH_MILLIS);
            }
        } catch (InterruptedException e) {
            print("interrupted");
        } finally {
            output.progress(leave(provider));
        }
    }

    private void refresh(InferenceProvider provider, Runnable chainTurn) {
        try {
            provider.refresh();
            chainTurn.run();
        } catch (UnreachableException | ChainException e) {
            output.progress("will retry: " + e.getMessage());
        }
    }

    private static String leave(InferenceProvider provider) {
        try {
            provider.leave();
            return "left the market; the stake returns after the last challenge window and trial";
        } catch (UnreachableException | RefusedException e) {
            return "could not leave the market; run market close";
        }
    }

    private void print(String line) {
        output.line(line, new Report().with("event", line));
    }
}
