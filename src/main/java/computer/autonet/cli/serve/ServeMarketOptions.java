package computer.autonet.cli.serve;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.cli.market.MarketCommands;
import computer.autonet.client.RefusedException;
import computer.autonet.client.UnreachableException;
import computer.autonet.client.market.MarketBuyer;
import computer.autonet.port.keys.KeyFiles;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.service.predict.RemoteModel;
import computer.autonet.service.serve.MarketBackend;
import computer.autonet.service.serve.ServedModel;
import computer.autonet.service.serve.ServedTexts;
import computer.autonet.support.UserError;
import computer.autonet.terminal.KeystoreOptions;
import computer.autonet.terminal.Parse;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.Topic;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The flags of {@code serve --market}, and the tab that they open. */
@Topic("Market")
final class ServeMarketOptions {
    @Mixin
    KeystoreOptions keystore = new KeystoreOptions();

    @Option(names = "--market", paramLabel = "ID", description = "Buy the answers at this market.")
    @Nullable
    String id;

    @Option(names = "--as", paramLabel = "NAME", description = "Keystore name of the buyer.")
    @Nullable
    String buyerName;

    @Option(
            names = "--budget",
            paramLabel = "ATN",
            description = "The most to spend. The rest returns when the server stops.")
    String budget = "";

    @Option(names = "--max-price", paramLabel = "ATN", description = "The most to pay per input or token.")
    @Nullable
    String maxPrice;

    @Option(
            names = "--provider",
            paramLabel = "ADDRESS",
            split = ",",
            description = "Send requests only to these providers. Default: any that the gateway lists.")
    List<String> providers = new ArrayList<>();

    private @Nullable Session session;
    private @Nullable MarketBuyer buyer;

    /** Locks the budget. Call {@link #close} afterwards, also if this fails. */
    ServedModel open(
            String name,
            int round,
            ServedTexts texts,
            KeyFiles keys,
            Supplier<Session> connect,
            Consumer<String> progress) {
        String signer = keystore.identity(buyerName).orElse("");
        if (signer.isEmpty() || budget.isEmpty()) {
            throw new UserError("OPTIONS_INVALID", "--market needs a buyer and a budget", "give --as and --budget");
        }
        Amount amount = Parse.amount(budget);
        Optional<Amount> priceLimit = Optional.ofNullable(maxPrice).map(Parse::amount);
        Set<Hash> allowed =
                providers.stream().map(text -> keystore.owner(keys, text)).collect(Collectors.toSet());
        SigningKey key = keystore.signer(keys, signer);
        session = connect.get();
        var market = MarketCommands.find(session, Objects.requireNonNull(id));
        RemoteModel published = RemoteModel.find(
                session, market.projectId().toString(), round == 0 ? market.servedRound(allowed) : round);
        buyer = MarketBuyer.open(market, key, amount);
        buyer.restrictTo(allowed);
        progress.accept("locked " + amount + " ATN; if the server is killed, market close "
                + market.id().brief() + " returns what is left");
        return new MarketBackend(buyer, round, priceLimit).model(name, published, texts);
    }

    void close(Consumer<String> progress) {
        try {
            Optional.ofNullable(buyer).ifPresent(MarketBuyer::close);
        } catch (RefusedException | UnreachableException e) {
            progress.accept("the budget is still locked (" + e.getMessage() + "); run market close " + id);
        } finally {
            Optional.ofNullable(session).ifPresent(Session::close);
        }
    }
}
