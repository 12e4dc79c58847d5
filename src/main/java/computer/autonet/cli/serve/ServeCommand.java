package computer.autonet.cli.serve;

import computer.autonet.adapter.keystore.Pkcs12KeyFiles;
import computer.autonet.cli.device.EngineOption;
import computer.autonet.ml.inference.ModelLoader;
import computer.autonet.ml.training.EngineChoice;
import computer.autonet.port.file.OptionalLibrary;
import computer.autonet.port.file.PathNames;
import computer.autonet.port.training.Quantization;
import computer.autonet.service.buying.ServerPurchase;
import computer.autonet.service.predict.RemoteModel;
import computer.autonet.service.serve.ModelServer;
import computer.autonet.service.serve.ServedModel;
import computer.autonet.service.serve.ServedModels;
import computer.autonet.service.serve.ServedTexts;
import computer.autonet.service.stored.BatchEngine;
import computer.autonet.service.stored.BuyingBatchEngine;
import computer.autonet.service.stored.LocalBatchEngine;
import computer.autonet.service.stored.ServerBatches;
import computer.autonet.service.stored.StoreSettings;
import computer.autonet.service.train.Preloader;
import computer.autonet.support.Cores;
import computer.autonet.support.UserError;
import computer.autonet.terminal.GatewayOptions;
import computer.autonet.terminal.GivenFlags;
import computer.autonet.terminal.GrpcConnector;
import computer.autonet.terminal.LocalByDefault;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.terminal.output.Report;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code autonet serve}: serves models over HTTP until it is stopped. */
@Command(
        name = "serve",
        mixinStandardHelpOptions = true,
        description = "Serve models over an OpenAI-compatible HTTP API.",
        footer = {
            "Example: autonet serve model --port 8000",
            "         autonet serve --project HEX",
            "         autonet serve OWNER/NAME --budget 5 --alias gpt-4o-mini"
        })
public final class ServeCommand implements Callable<Integer>, LocalByDefault {
    private static final int MAX_THREADS = 64;

    @Mixin
    OutputOptions output = new OutputOptions();

    @Mixin
    ListenOptions listen = new ListenOptions();

    @Mixin
    GatewayOptions gateway = new GatewayOptions();

    @Mixin
    ServeMarketOptions market = new ServeMarketOptions();

    @Mixin
    StoreOptions store = new StoreOptions();

    @Mixin
    EngineOption compute = new EngineOption();

    @Parameters(
            paramLabel = "MODEL",
            arity = "0..*",
            description = "A folder that train wrote, or a Hugging Face model by folder or name.")
    List<String> sources = new ArrayList<>();

    @Option(names = "--project", paramLabel = "ID", description = "Download a project's model and serve it.")
    @Nullable
    String project;

    @Option(
            names = "--round",
            paramLabel = "N",
            description = "The model's round; 0, the default, is the project's result.")
    int round;

    @Option(
            names = "--name",
            paramLabel = "NAME",
            description = "The model's name in requests. Default: the folder's name, or the name or id as given.")
    @Nullable
    String name;

    @Option(
            names = "--alias",
            paramLabel = "NAME[=MODEL]",
            description =
                    "Also answer requests for this name; with several models, say which. Answers name the true model.")
    List<String> aliases = new ArrayList<>();

    @Option(
            names = "--ignore-optional-tools",
            description = "Let a model without tool calls answer chats that offer tools, as Open WebUI's do.")
    boolean ignoreOptionalTools;

    @Option(
            names = "--truncate",
            description = "Embed or rerank the start of a text that is too long, instead of refusing it.")
    boolean truncate;

    @Option(names = "--no-query", description = "Score each text alone, with a model that is no reranker.")
    boolean alone;

    @Option(
            names = "--quantize",
            paramLabel = "TYPE",
            description =
                    "Round the weights: int8 halves a language model's memory, and int4 cuts it to a third. Both are faster, and change the text a little. Text encoders take only int8 (default: ${DEFAULT-VALUE}).")
    Quantization quantization = Quantization.NONE;

    @Option(
            names = "--threads",
            paramLabel = "N",
            description = "Threads for each model; answers do not depend on them (default: the cores, up to 8).")
    int threads = Cores.DEFAULT_THREADS;

    private final List<ServedModel> models = new ArrayList<>();

    @Override
    public Integer call() {
        // Otherwise the first upload would find it missing.
        OptionalLibrary.require("serve", OptionalLibrary.PEKKO_ROUTES);
        // The budget is locked before the server listens.
        var stop = new AtomicReference<Runnable>(market::close);
        Runtime.getRuntime()
                .addShutdownHook(
                        new Thread(() -> Objects.requireNonNull(stop.get()).run(), "autonet-stopping"));
        ModelServer server = start();
        stop.set(server::close);
        for (ServedModel model : models) {
            output.line(
                    "model      " + model.name() + ": " + String.join(", ", model.endpoints()),
                    new Report().with("model", model.name()).with("endpoints", (Object) model.endpoints()));
        }
        output.line("listening  " + server.url(), new Report().with("listening", server.url()));
        server.awaitTermination();
        return 0;
    }

    @Override
    public boolean usesNetwork() {
        return project != null || market.buys();
    }

    public ModelServer start() {
        var flags = new GivenFlags(output.command).onlyWith(market.id == null ? "--project" : "--market", "--round");
        market.requireEffective(flags);
        if (market.buys()) {
            flags.onlyWith("a model that runs here", "--engine", "--device");
        }
        if (market.id != null) {
            flags.onlyWith("MODEL or --project", "--quantize");
        }
        ListenOptions.requireRange("--threads", threads, 1, MAX_THREADS);
        if (Stream.of(!sources.isEmpty(), project != null, market.id != null)
                        .filter(given -> given)
                        .count()
                != 1) {
            throw new UserError(
                    "OPTIONS_INVALID",
                    "serve needs exactly one source of models",
                    "give model folders, --project or --market");
        }
        if (sources.stream().map(this::nameOf).distinct().count() < sources.size()) {
            throw new UserError(
                    "OPTIONS_INVALID",
                    "two models would have the same name",
                    "use folders with different names, and no --name");
        }
        var known = new ModelAliases(named().stream().map(this::nameOf).toList(), aliases);
        Preloader.startForInference();
        try {
            ModelServer server = listen.start(
                    key -> content(known, key), compute.choice().engine().usesDevice());
            server.afterClose(market::close);
            return server;
        } catch (RuntimeException e) {
            market.close();
            throw e;
        }
    }

    /** The models as the user has named them. */
    private List<String> named() {
        return sources.isEmpty() ? List.of(Objects.requireNonNullElse(project, market.id)) : sources;
    }

    private ModelServer.Content content(ModelAliases known, Optional<String> key) {
        StoreSettings settings = store.settings(identity(key));
        List<ServedModel> loaded = load(known);
        BatchEngine engine =
                market.purchase().<BatchEngine>map(BuyingBatchEngine::new).orElseGet(LocalBatchEngine::new);
        return new ModelServer.Content(
                loaded, Optional.of(ServerBatches.start(settings, loaded, engine, output::progress)));
    }

    /** FILES-01: what a restart keeps. The port and the budget may change. */
    private List<String> identity(Optional<String> key) {
        Stream<String> sorted = named().stream()
                .map(source -> nameOf(source) + "="
                        + (PathNames.isFolder(source)
                                ? Path.of(source).toAbsolutePath().normalize()
                                : source))
                .sorted();
        return Stream.concat(
                        Stream.of(key.orElse(""), market.buys() ? "bought" : "local", quantization.toString()), sorted)
                .toList();
    }

    private List<ServedModel> load(ModelAliases known) {
        var texts = new ServedTexts(truncate, alone);
        if (market.buys()) {
            buy(texts);
        } else {
            loadHere(texts);
        }
        models.replaceAll(model -> model.withAliases(known.of(model.name())));
        if (ignoreOptionalTools) {
            models.replaceAll(ServedModel::ignoringOptionalTools);
        }
        return models;
    }

    private void buy(ServedTexts texts) {
        var served = new ServedModels(ModelLoader.cpu(threads), quantization, texts, output::progress);
        List<ServerPurchase.Wanted> wanted = named().stream()
                .map(source -> market.wanted(
                        nameOf(source),
                        project == null || source.contains(":") ? source : "project:" + source,
                        round,
                        served.among(named(), source).quantization()))
                .toList();
        models.addAll(market.open(
                        gateway,
                        new Pkcs12KeyFiles(),
                        () -> gateway.open(new GrpcConnector()),
                        threads,
                        output::progress)
                .open(wanted, texts));
    }

    private void loadHere(ServedTexts texts) {
        EngineChoice engine = compute.exactChoice();
        sources.forEach(source -> ServedModels.requireSupport(engine, source, output::progress));
        var served = new ServedModels(
                ModelLoader.on(engine, threads, output::progress), quantization, texts, output::progress);
        sources.forEach(source -> models.add(served.among(sources, source).local(nameOf(source), source)));
        if (project != null) {
            try (Session session = gateway.openPatiently(new GrpcConnector())) {
                models.add(served.published(nameOf(project), RemoteModel.find(session, project, round)));
            }
        }
    }

    private String nameOf(String source) {
        // An id such as project:1234abcd is no valid path on Windows.
        String own = PathNames.isFolder(source)
                ? Objects.toString(Path.of(source).toAbsolutePath().normalize().getFileName(), source)
                : source;
        return Objects.requireNonNullElse(name, own);
    }
}
