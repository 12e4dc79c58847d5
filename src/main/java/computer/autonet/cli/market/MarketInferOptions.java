package computer.autonet.cli.market;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.TerminalText;
import computer.autonet.cli.project.InferenceSource;
import computer.autonet.client.market.MarketClient;
import computer.autonet.client.market.PaidAnswer;
import computer.autonet.codec.Ids;
import computer.autonet.ml.inference.MarketJson;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.market.MarketCommand;
import computer.autonet.protocol.market.MarketRules;
import computer.autonet.protocol.market.MarketState;
import computer.autonet.protocol.market.MarketTab;
import computer.autonet.service.serve.RemoteModel;
import computer.autonet.service.serve.RequestImages;
import computer.autonet.terminal.CliContext;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.GivenFlags;
import computer.autonet.terminal.KeystoreOptions;
import computer.autonet.terminal.MandateOptions;
import computer.autonet.terminal.OutputOptions;
import computer.autonet.terminal.Parse;
import computer.autonet.terminal.Report;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.TextFile;
import computer.autonet.terminal.Topic;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** The flags and the work of {@code infer --market}. */
@Topic("Market")
public final class MarketInferOptions implements InferenceSource {

    private final CliContext context;

    @Mixin
    KeystoreOptions keystore = new KeystoreOptions();

    @Mixin
    MandateOptions mandate = new MandateOptions();

    @Option(names = "--market", paramLabel = "ID", description = "Buy the answers at this market.")
    @Nullable
    String market;

    @Option(names = "--as", paramLabel = "NAME", description = "Keystore name of the buyer.")
    @Nullable
    String name;

    @Option(
            names = "--budget",
            paramLabel = "ATN",
            description =
                    "The budget to lock, unless you have an open tab; also the most that this command spends. The tab lasts until market close.")
    @Nullable
    String budget;

    @Option(names = "--max-price", paramLabel = "ATN", description = "The most to pay per input or token.")
    @Nullable
    String maxPrice;

    @Option(
            names = "--provider",
            paramLabel = "ADDRESS",
            split = ",",
            description = "Send requests only to these providers. Default: any that the gateway lists.")
    List<String> providers = new ArrayList<>();

    @Option(
            names = "--check",
            paramLabel = "SHARE",
            description =
                    "Recompute this share of the requests here, such as 10%% but at least one, and challenge a difference.")
    String check = "0%";

    @Option(
            names = "--prompt",
            paramLabel = "TEXT",
            description = "Instead of --input: a chat message for a language model.")
    @Nullable
    String prompt;

    @Option(
            names = "--max-tokens",
            paramLabel = "N",
            description = "With --prompt: the longest reply (default: ${DEFAULT-VALUE}).")
    int maxTokens = MarketRequests.DEFAULT_MAX_TOKENS;

    @Option(
            names = "--request",
            paramLabel = "FILE",
            description = "Instead of --input: a JSON request (docs/market.md), such as for text embeddings.")
    @Nullable
    Path requestFile;

    public MarketInferOptions(CliContext context) {
        this.context = context;
    }

    @Override
    public OptionalInt run(Invocation call) {
        var flags = new GivenFlags(call.output().command);
        flags.onlyWith(
                "--market",
                "--as",
                "--budget",
                "--max-price",
                "--provider",
                "--check",
                "--prompt",
                "--request",
                "--for",
                "--mandate");
        flags.onlyWith("--prompt", "--max-tokens");
        flags.onlyWith("--input", "--out", "--text", "--decimal");
        if (market == null) {
            return OptionalInt.empty();
        }
        CommandLine line = call.output().command.commandLine();
        String signer = keystore.identity(name).orElse("");
        if (signer.isEmpty()
                || line.getParseResult().hasMatchedOption("--project")
                || Stream.of("--input", "--prompt", "--request")
                                .filter(line.getParseResult()::hasMatchedOption)
                                .count()
                        != 1) {
            throw new ParameterException(
                    line, "--market needs --as and one of --input, --prompt and --request, and replaces --project");
        }
        Set<Hash> allowed = providers.stream()
                .map(text -> keystore.owner(context.keyFiles(), text))
                .collect(Collectors.toSet());
        var limits = new CheckedPurchases.Limits(
                Optional.ofNullable(budget).map(Parse::amount),
                Optional.ofNullable(maxPrice).map(Parse::amount),
                MarketCommands.share("--check", check),
                allowed);
        Optional<JsonNode> request = call.file().isPresent() ? Optional.empty() : Optional.of(request());
        SigningKey key = keystore.signer(context.keyFiles(), signer);
        Hash owner = mandate.owner(keystore, context.keyFiles())
                .orElse(key.identity().address());
        try (Session session = call.gateway().open(context.connector())) {
            MarketClient client = MarketCommands.find(session, market);
            int round = call.round() == 0 ? client.servedRound(allowed) : call.round();
            RemoteModel published =
                    RemoteModel.find(session, client.terms().project().toString(), round);
            if (RemoteModel.definition(published.model()) instanceof ModelManifest manifest
                    && manifest.schema().input() instanceof ExampleSchema.Pixels
                    && !manifest.preprocessing().isEmpty()) {
                request = request.map(json ->
                        RequestImages.encode(json, () -> published.preprocessing(manifest), call.output()::progress));
            }
            Report report = new Report()
                    .with("market", client.id())
                    .with("round", round)
                    .with("model", Ids.hash(published.model().getId()));
            try (var purchases = new CheckedPurchases(
                    client,
                    key,
                    round,
                    limits,
                    () -> tab(session, client, key, owner, limits.budget(), call.output()),
                    MarketCommands.models(context, 1),
                    report)) {
                var seller = new MarketSeller(
                        RemoteModel.definition(published.model()),
                        purchases,
                        () -> openTab(session, client, key, owner)
                                .map(row -> row.getValue().available()));
                call.file().ifPresent(file -> file.run(published, seller, report));
                request.ifPresent(json -> print(purchases, json, report, call.output()));
            }
        }
        return OptionalInt.of(0);
    }

    private JsonNode request() {
        if (requestFile == null) {
            return MarketRequests.chat(Objects.requireNonNull(prompt), maxTokens);
        }
        try {
            JsonNode request = MarketJson.read(
                    Bytes.of(TextFile.readJson(requestFile, 4L * MarketRules.MAX_PAYLOAD_BYTES, "a request")
                            .getBytes(UTF_8)));
            if (!request.isObject()) {
                throw CliException.users(
                        "INPUT_INVALID",
                        requestFile + " is not one JSON object with unique keys",
                        "see the request format in docs/market.md");
            }
            return request;
        } catch (IOException e) {
            throw CliException.io("FILE_UNREADABLE", requestFile, e);
        }
    }

    private void print(CheckedPurchases purchases, JsonNode request, Report report, OutputOptions output) {
        PaidAnswer paid = purchases.ask(MarketJson.write(request).toArray(), MarketRequests.maxUnits(request));
        JsonNode answer = MarketRequests.answer(paid)
                .orElseThrow(() -> purchases.buyer().reject(paid.provider(), paid.request()));
        if (output.json()) {
            var whole = (ObjectNode) MarketJson.read(Bytes.of(report.json().getBytes(UTF_8)));
            output.raw(TerminalText.escape(whole.set("answer", answer).toString()) + "\n");
        } else {
            report.text().lines().forEach(output::progress);
            output.lines(
                    (prompt == null ? answer.toString() : answer.path("text").asText())
                            .lines()
                            .toList(),
                    report);
        }
    }

    private static Optional<Map.Entry<Long, MarketTab>> openTab(
            Session session, MarketClient client, SigningKey key, Hash owner) {
        MarketState state = client.state();
        long neededUntil = session.nowMillis() + state.terms().orElseThrow().lockMillis();
        return state.tabs().entrySet().stream()
                .filter(row -> {
                    MarketTab tab = row.getValue();
                    return !tab.closing()
                            && tab.buyer().equals(owner)
                            && tab.agent().equals(key.identity().address())
                            && tab.untilMillis() > neededUntil;
                })
                .findFirst();
    }

    private long tab(
            Session session,
            MarketClient client,
            SigningKey key,
            Hash owner,
            Optional<Amount> wanted,
            OutputOptions output) {
        var open = openTab(session, client, key, owner);
        if (open.isPresent()) {
            output.progress("using tab " + open.get().getKey() + ", which has "
                    + open.get().getValue().available().brief()
                    + " ATN left; for a new budget, run market close first");
            return open.get().getKey();
        }
        long now = session.nowMillis();
        Hash agent = key.identity().address();
        Amount amount = wanted.orElseThrow(
                () -> CliException.users("BUDGET_MISSING", "you have no open tab at this market", "give --budget"));
        long tab = client.lock(
                key, owner, mandate.lock(MarketCommand.OpenTab.lock(client.id(), amount, agent, now), session, owner));
        output.progress(
                "locked " + amount.brief() + " ATN; market close " + client.id().brief() + " returns what is left");
        return tab;
    }
}
