package computer.autonet.cli.serve;

import computer.autonet.base.ProcessId;
import computer.autonet.cli.market.MarketCommands;
import computer.autonet.port.keys.KeyFiles;
import computer.autonet.port.training.Quantization;
import computer.autonet.service.batch.BatchOrder;
import computer.autonet.service.batch.BatchPurchase;
import computer.autonet.service.buying.ServerPurchase;
import computer.autonet.support.UserError;
import computer.autonet.terminal.GatewayOptions;
import computer.autonet.terminal.GivenFlags;
import computer.autonet.terminal.KeystoreOptions;
import computer.autonet.terminal.Parse;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.Topic;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The flags with which {@code serve} buys its answers, and the purchase that they open. */
@Topic("Market")
final class ServeMarketOptions {
    @Mixin
    KeystoreOptions keystore = new KeystoreOptions();

    @Option(
            names = "--budget",
            paramLabel = "ATN",
            description =
                    "Buy the answers from the network, and spend at most this. The rest returns when the server stops.")
    @Nullable
    String budget;

    @Option(names = "--as", paramLabel = "NAME", description = "Keystore name of the buyer.")
    @Nullable
    String buyerName;

    @Option(names = "--market", paramLabel = "ID", description = "Instead of MODEL: buy the model of this market.")
    @Nullable
    String id;

    @Option(
            names = "--court",
            paramLabel = "ID",
            description = "Find or create the markets at this court. Default: the profile's, or the network's own.")
    @Nullable
    String court;

    @Option(
            names = "--publish-model",
            description = "Upload a model that may be private, so that the providers and anyone else can download it.")
    boolean publishModel;

    @Option(
            names = "--embed",
            description = "Buy the vectors of an encoder that has a task head, instead of that head.")
    boolean embed;

    @Option(
            names = "--max-price",
            paramLabel = "ATN",
            description = "The most to pay per input or token. Default: as for infer.")
    @Nullable
    String maxPrice;

    @Option(
            names = "--provider",
            paramLabel = "ADDRESS",
            split = ",",
            description = "Send requests only to these providers. Default: any that no court has convicted.")
    List<String> providers = new ArrayList<>();

    @Option(
            names = "--check",
            paramLabel = "SHARE",
            description =
                    "Recompute this share of the rows here, and challenge a difference. Default: each provider's first ten, and later about 1%%. With 0%%, the model is not loaded.")
    @Nullable
    String check;

    @Option(
            names = "--wait",
            paramLabel = "TIME",
            description = "How long a request waits for a provider (default: ${DEFAULT-VALUE}).")
    String wait = "1m";

    @Option(
            names = "--journal",
            paramLabel = "FOLDER",
            description =
                    "Where to note open tabs, so that the next start closes those of a killed server. Default: in your cache folder.")
    @Nullable
    Path journal;

    private volatile Optional<ServerPurchase> purchase = Optional.empty();

    boolean buys() {
        return budget != null || id != null;
    }

    void requireEffective(GivenFlags flags) {
        flags.onlyWith(
                        id == null ? "--budget" : "--market",
                        "--as",
                        "--max-price",
                        "--provider",
                        "--check",
                        "--wait",
                        "--journal")
                .onlyWith(id == null ? "--budget" : "MODEL or --project", "--court", "--publish-model", "--embed");
    }

    /** {@code source} has no effect with {@code --market}. */
    ServerPurchase.Wanted wanted(String name, String source, int round, Quantization quantization) {
        Optional<String> model = Optional.of(source).filter(any -> id == null);
        return new ServerPurchase.Wanted(
                name, model, round, quantization, embed, BatchOrder.Consent.of(model, publishModel, false));
    }

    /** Checks the flags, and connects. Call {@link #close} afterwards. */
    ServerPurchase open(
            GatewayOptions gateway, KeyFiles keys, Supplier<Session> connect, int threads, Consumer<String> progress) {
        String signer = keystore.identity(buyerName).orElse("");
        if (signer.isEmpty() || budget == null || Parse.amount(budget).isZero()) {
            throw new UserError(
                    "OPTIONS_INVALID", "buying needs a buyer and a budget above 0", "give --as and --budget");
        }
        Duration patience = Parse.time("--wait", wait);
        var order = new BatchOrder(
                BatchOrder.Payer.of(keystore.signer(keys, signer)),
                Optional.of(Parse.amount(budget)),
                Optional.ofNullable(maxPrice).map(Parse::amount),
                providers.stream().map(text -> keystore.owner(keys, text)).collect(Collectors.toSet()),
                check == null ? OptionalLong.empty() : OptionalLong.of(MarketCommands.share("--check", check)),
                Optional.ofNullable(id),
                Optional.ofNullable(court).or(() -> gateway.gateway.court().map(ProcessId::toString)),
                false,
                BatchOrder.DEFAULT_PIECE_MILLIS,
                Optional.ofNullable(journal),
                BatchOrder.Consent.DEFAULT);
        var opened = new ServerPurchase(new BatchPurchase(connect.get(), order, progress), threads, patience);
        purchase = Optional.of(opened);
        return opened;
    }

    /** Empty unless the server buys. */
    Optional<ServerPurchase> purchase() {
        return purchase;
    }

    synchronized void close() {
        Optional<ServerPurchase> open = purchase;
        purchase = Optional.empty();
        if (open.isPresent()) {
            try (Session session = open.get().purchase().session()) {
                open.get().close();
            }
        }
    }
}
