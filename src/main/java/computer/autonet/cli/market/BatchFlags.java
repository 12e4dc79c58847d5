package computer.autonet.cli.market;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.service.batch.BatchOrder;
import computer.autonet.terminal.CliContext;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.GatewayOptions;
import computer.autonet.terminal.KeystoreOptions;
import computer.autonet.terminal.MandateOptions;
import computer.autonet.terminal.Parse;
import computer.autonet.terminal.Topic;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The buyer's flags of the commands that buy at a market. */
@Topic("Market")
public final class BatchFlags {
    @Mixin
    KeystoreOptions keystore = new KeystoreOptions();

    @Mixin
    MandateOptions mandate = new MandateOptions();

    @Option(names = "--market", paramLabel = "ID", description = "Buy the answers at this market.")
    @Nullable
    String market;

    @Option(
            names = "--court",
            paramLabel = "ID",
            description =
                    "Without --market: find or create a market at this court. Default: the profile's, or the network's own.")
    @Nullable
    String court;

    @Option(names = "--as", paramLabel = "NAME", description = "Keystore name of the buyer.")
    @Nullable
    String name;

    @Option(
            names = "--budget",
            paramLabel = "ATN",
            description =
                    "The most that this command spends. At a project's market, the rest stays in your tab until market close.")
    @Nullable
    String budget;

    @Option(
            names = "--max-price",
            paramLabel = "ATN",
            description =
                    "The most to pay per unit, such as an input or a token. Default for a file: less than twice the lowest price, and without --market and --provider at most ten times the usual one.")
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
                    "Recompute this share of the rows here, and challenge a difference. Default for a file: 30 to 300 rows of each provider.")
    @Nullable
    String check;

    @Option(names = "--keep-going", description = "Give a bad row an error in its own output line, instead of failing.")
    boolean keepGoing;

    @Option(
            names = "--piece-time",
            paramLabel = "TIME",
            description = "How long a provider should work on one request (default: ${DEFAULT-VALUE}).")
    String pieceTime = "10s";

    @Option(
            names = "--journal",
            paramLabel = "FOLDER",
            description =
                    "Where to keep paid answers until the job is complete. Default: autonet/jobs in your cache folder.")
    @Nullable
    Path journal;

    public boolean namesMarket() {
        return market != null;
    }

    public boolean namesBuyer() {
        return !keystore.identity(name).orElse("").isEmpty();
    }

    public boolean keepsGoing() {
        return keepGoing;
    }

    /** Checks the flags, and opens the keystore. */
    public BatchOrder order(CliContext context, GatewayOptions gateway) {
        return order(context, gateway, BatchOrder.Consent.DEFAULT);
    }

    public BatchOrder order(CliContext context, GatewayOptions gateway, BatchOrder.Consent consent) {
        long pieceMillis = Parse.time("--piece-time", pieceTime).toMillis();
        if (market != null && court != null) {
            throw CliException.users("USAGE", "a market has its own court", "give either --market or --court");
        }
        Optional<Amount> most = Optional.ofNullable(budget).map(Parse::amount);
        Optional<Amount> limit = Optional.ofNullable(maxPrice).map(Parse::amount);
        OptionalLong share =
                check == null ? OptionalLong.empty() : OptionalLong.of(MarketCommands.share("--check", check));
        SigningKey key = keystore.signer(
                context.keyFiles(),
                keystore.identity(name)
                        .orElseThrow(() -> CliException.users("USAGE", "the buyer is not named", "give --as")));
        Hash owner = mandate.owner(keystore, context.keyFiles())
                .orElse(key.identity().address());
        return new BatchOrder(
                new BatchOrder.Payer(key, owner, (session, lock) -> mandate.lock(lock, session, owner)),
                most,
                limit,
                providers.stream()
                        .map(text -> keystore.owner(context.keyFiles(), text))
                        .collect(Collectors.toSet()),
                share,
                Optional.ofNullable(market),
                Optional.ofNullable(court).or(() -> gateway.gateway.court().map(ProcessId::toString)),
                keepGoing,
                pieceMillis,
                Optional.ofNullable(journal),
                consent);
    }
}
