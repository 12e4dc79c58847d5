package computer.autonet.app.demo;

import static computer.autonet.support.JsonMappers.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.audit.AuditReport;
import computer.autonet.audit.ExportFolder;
import computer.autonet.audit.Exporter;
import computer.autonet.audit.Verifier;
import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.cli.progress.Screen;
import computer.autonet.client.GatewayApi;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.market.MarketClient;
import computer.autonet.codec.Ids;
import computer.autonet.codec.KnownVersions;
import computer.autonet.engine.market.InferenceProvider;
import computer.autonet.engine.market.PublishedModels;
import computer.autonet.ml.inference.MarketModelLoader;
import computer.autonet.port.Evaluators;
import computer.autonet.port.training.GreyImages;
import computer.autonet.port.training.ModelSpec;
import computer.autonet.port.training.Trainer;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.Mandate;
import computer.autonet.protocol.account.Right;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.message.DataItem;
import computer.autonet.protocol.message.Tag;
import computer.autonet.protocol.program.ProgramRules;
import computer.autonet.protocol.program.ProgramState;
import computer.autonet.protocol.program.TrainedModel;
import computer.autonet.service.node.Node;
import computer.autonet.service.node.NodeConfig;
import computer.autonet.terminal.GatewayLogSource;
import computer.autonet.terminal.Program;
import computer.autonet.v1.TryMessageRequest;
import io.grpc.Status;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ForkJoinPool;
import java.util.stream.Stream;

/**
 * {@code demo --programs}: a currency, an order book, two traders, and one that asks a model which participants have trained, each a
 * program in Lua. The traders are woken by their clocks, and the node that hosts them all is killed half-way. A last program
 * buys answers at a market.
 */
final class ProgramsDemo {
    /** Of each trader. */
    static final int ORDERS = 16;

    /** That the reader is shown before its node is killed, and once more after that. */
    static final int IMAGES = 10;

    /** Answers that the shopper's mandate covers; it tries to buy two more. */
    static final int PURCHASES = 8;

    private static final int ORDERS_BEFORE_THE_KILL = 5;
    private static final long AWAY_MILLIS = 3_000;
    private static final long LOOK_MILLIS = 500;
    private static final long PATIENCE_MILLIS = 120_000;

    private final long seed;
    private final DemoParticipants cast;
    private final Ed25519Key owner;
    private final Genesis genesis;
    private final Path folder;
    private final Trainer trainer;
    private final Screen screen;
    private final Map<String, ProcessId> programs = new LinkedHashMap<>();

    ProgramsDemo(long seed, Path folder, Trainer trainer, Screen screen) {
        this.seed = seed;
        this.cast = OneRound.cast(seed);
        this.owner = cast.owner();
        this.genesis = new Genesis(
                "programs",
                KnownVersions.latest(),
                1,
                cast.allocations(),
                Tables.empty(),
                owner.identity(),
                List.of(owner.identity()));
        this.folder = folder;
        this.trainer = trainer;
        this.screen = screen;
    }

    /** What there is at the end, by program. */
    record Row(String name, String id, long messages, long gas, long balance) {}

    /** What became of the images that were shown to the reader. */
    record Readings(int shown, int right) {}

    /** What became of the shopper's requests to the market. */
    record Purchases(int bought, int right, int refused) {}

    record Result(
            List<Row> programs,
            long trades,
            long supply,
            Readings digits,
            Purchases market,
            String log,
            boolean holds) {}

    Result run() throws IOException, InterruptedException {
        GreyImages images;
        TrainedModel model;
        ProcessId project;
        try (Node node = start()) {
            var round = new OneRound(node, cast, folder, seed);
            images = round.lesson().partition().test();
            project = round.found();
            model = train(round, project);
        }
        try (HostProcess host = HostProcess.start(folder, seed)) {
            found(host.gateway(), model);
            show(host.gateway(), program("reader"), images, 0);
            await(host.gateway(), ORDERS_BEFORE_THE_KILL, 0, false);
        }
        say("the node is killed and stays down for %d s; the traders' timers keep running", AWAY_MILLIS / 1_000);
        Thread.sleep(AWAY_MILLIS);
        try (Node node = start()) {
            say("the node has restarted");
            show(node.api(), program("reader"), images, IMAGES);
            await(node.api(), ORDERS, 2 * IMAGES, true);
            return finish(node.api(), shop(node, project, images));
        }
    }

    private Purchases shop(Node node, ProcessId project, GreyImages images) throws IOException, InterruptedException {
        Amount price = Amount.parseTokens("0.01");
        say("a provider sells the model at %s ATN per image; a program may buy %d answers", price, PURCHASES);
        MarketClient market = LocalMarket.create(
                node.client(), owner, project, Duration.ofMillis(PATIENCE_MILLIS), Duration.ofMinutes(10));
        ProcessId shopper = spawn(node.api(), "shopper", "shopper.lua");
        var mandate = new Mandate(
                new Identity(shopper.hash()),
                List.of(Right.TRANSFER),
                Optional.of(market.id().hash()),
                price.share(PURCHASES, 1),
                0,
                Long.MAX_VALUE,
                0,
                Asset.ATN);
        market.await(node.client()
                .submit(
                        owner,
                        ProcessId.owned(
                                Kind.ACCOUNT,
                                genesis.networkId(),
                                owner.identity().address()),
                        new AccountCommand.GrantMandate(mandate, 0)));
        SigningKey seller = cast.players().get(cast.players().size() - 1).key();
        try (var models = new PublishedModels(new MarketModelLoader(trainer, 1));
                var provider = new InferenceProvider(
                        market,
                        seller,
                        new InferenceProvider.Listing(price, Amount.ofTokens(100), IMAGES, 0),
                        models,
                        ForkJoinPool.commonPool(),
                        line -> {})) {
            provider.start();
            show(
                    node.api(),
                    shopper,
                    images,
                    0,
                    new Tag("Market", ProgramState.text(market.id().hash())));
            for (long waited = 0; waited < PATIENCE_MILLIS; waited += LOOK_MILLIS) {
                Thread.sleep(LOOK_MILLIS);
                Purchases done =
                        JSON.readValue(ask(node.api(), shopper, "Purchases").asText("{}"), Purchases.class);
                if (done.bought() + done.refused() == IMAGES) {
                    return done;
                }
            }
        }
        throw new IllegalStateException("the shopper did not get its answers: see node.log in " + folder);
    }

    Node start() {
        return Node.start(NodeConfig.embedded(folder, 0), genesis, trainer);
    }

    private void say(String format, Object... values) {
        screen.line(format, values);
    }

    private TrainedModel train(OneRound round, ProcessId project) throws InterruptedException {
        say("%d solvers train a digit classifier", OneRound.PARTICIPANTS);
        OneRound.Trained trained = round.train(project, () -> {});
        say("  test accuracy: %.1f%%", 100 * trained.accuracy());
        ModelSpec shape = round.lesson().model();
        return new TrainedModel(
                trained.model(), shape.architecture().label(), shape.rows(), shape.cols(), shape.classes());
    }

    // Programs

    private void found(GatewayApi node, TrainedModel model) {
        say("five programs in Lua, in %s", folder);
        ProcessId token = spawn(node, "token", "token.lua");
        ProcessId book = spawn(node, "book", "book.lua");
        spawn(node, "reader", "reader.lua", new Tag(TrainedModel.TAG, model.toString()));
        for (String side : List.of("buy", "sell")) {
            ProcessId agent = spawn(
                    node,
                    side + "er",
                    "agent.lua",
                    new Tag("Side", side),
                    new Tag("Book", ProgramState.text(book.hash())),
                    new Tag("Token", ProgramState.text(token.hash())),
                    new Tag("Orders", Integer.toString(ORDERS)),
                    new Tag("Cron-Interval", "1-second"),
                    new Tag("Cron-Tag-Action", "Tick"));
            submit(
                    node,
                    Optional.of(token.hash()),
                    "",
                    new Tag("Type", "Message"),
                    new Tag("Action", "Transfer"),
                    new Tag("Recipient", ProgramState.text(agent.hash())),
                    new Tag("Quantity", "100000"));
        }
    }

    private void show(GatewayApi node, ProcessId program, GreyImages images, int from, Tag... more) {
        float[] image = new float[images.rows() * images.cols()];
        for (int i = from; i < from + IMAGES; i++) {
            images.copyImage(i, image, 0);
            submit(
                    node,
                    Optional.of(program.hash()),
                    Arrays.toString(image),
                    Stream.concat(
                                    Stream.of(
                                            new Tag("Type", "Message"),
                                            new Tag("Action", "Image"),
                                            new Tag("Digit", Integer.toString(images.label(i)))),
                                    Stream.of(more))
                            .toArray(Tag[]::new));
        }
    }

    private ProcessId spawn(GatewayApi node, String name, String source, Tag... own) {
        List<Tag> tags = new ArrayList<>(List.of(
                new Tag("Type", "Process"),
                new Tag("On-Boot", "Data"),
                new Tag(
                        "Module",
                        ProgramState.text(
                                Evaluators.library("lua").orElseThrow().hash()))));
        tags.addAll(List.of(own));
        ProcessId program = submit(node, Optional.empty(), text(source), tags.toArray(Tag[]::new));
        programs.put(name, program);
        say("  %-8s %s", name, ProgramState.text(program.hash()));
        return program;
    }

    private static String text(String source) {
        try (InputStream content = ProgramsDemo.class.getResourceAsStream(source)) {
            if (content == null) {
                throw new IllegalStateException("this build lacks " + source + ": build it again");
            }
            return new String(content.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new IllegalStateException(source + " cannot be read", e);
        }
    }

    private ProcessId submit(GatewayApi node, Optional<Hash> target, String data, Tag... own) {
        List<Tag> tags = new ArrayList<>(List.of(new Tag("Data-Protocol", "ao"), new Tag("Variant", "ao.TN.1")));
        tags.addAll(List.of(own));
        DataItem item =
                DataItem.sign(owner, target, Optional.empty(), tags, Bytes.of(data.getBytes(StandardCharsets.UTF_8)));
        return new NetworkClient(node).submit(item).toCompletableFuture().join().process();
    }

    // What they say

    private static JsonNode ask(GatewayApi node, ProcessId program, String action) throws IOException {
        var question = JSON.createObjectNode().put("Data", "");
        question.putArray("Tags").addObject().put("name", "Action").put("value", action);
        var request = TryMessageRequest.newBuilder()
                .setProgram(Ids.toProto(program))
                .setMessage(question.toString())
                .build();
        long end = System.nanoTime() + PATIENCE_MILLIS * 1_000_000;
        while (true) {
            try {
                String reply =
                        node.tryMessage(request).toCompletableFuture().join().getReply();
                return JSON.readTree(reply).at("/Messages/0/Data");
            } catch (CompletionException e) {
                // A node that has just started, on a busy machine, is still reading the program.
                if (System.nanoTime() > end || Status.fromThrowable(e).getCode() != Status.Code.UNAVAILABLE) {
                    throw e;
                }
            }
        }
    }

    private static Readings readings(GatewayApi node, ProcessId reader) throws IOException {
        JsonNode told = ask(node, reader, "Readings");
        // It has no answer yet if it was founded just now.
        return told.isMissingNode() ? new Readings(0, 0) : JSON.readValue(told.asText(), Readings.class);
    }

    /**
     * Until both traders have placed so many orders, and so many images are read.
     *
     * @param quiet whether to wait until nothing follows from them any more, too
     */
    private void await(GatewayApi node, int orders, int images, boolean quiet)
            throws IOException, InterruptedException {
        long end = System.nanoTime() + PATIENCE_MILLIS * 1_000_000;
        String before = "";
        while (System.nanoTime() < end) {
            int buyer = ask(node, program("buyer"), "Orders").asInt();
            int seller = ask(node, program("seller"), "Orders").asInt();
            int read = readings(node, program("reader")).shown();
            String now = String.format(
                    Locale.ROOT,
                    "  %2d orders to buy, %2d to sell, %2d trades, %2d digits read",
                    buyer,
                    seller,
                    ask(node, program("book"), "Trades").asInt(),
                    read);
            boolean same = now.equals(before);
            if (!same) {
                say("%s", now);
            }
            if (Math.min(buyer, seller) >= orders && read >= images && (same || !quiet)) {
                return;
            }
            before = now;
            Thread.sleep(LOOK_MILLIS);
        }
        throw new IllegalStateException("the traders did not place " + orders + " orders, or " + images
                + " images were not read, in " + PATIENCE_MILLIS / 1_000
                + " s: see node.log in " + folder);
    }

    private ProcessId program(String name) {
        return Tables.at(programs, name);
    }

    private Result finish(GatewayApi node, Purchases purchases) throws IOException {
        JsonNode balances =
                JSON.readTree(ask(node, program("token"), "Balances").asText());
        List<Row> rows = new ArrayList<>();
        programs.forEach((name, id) -> {
            var state = (ProgramState) computer.autonet.codec.KindCodec.of(ProgramRules.KIND)
                    .stateFromProto(new NetworkClient(node)
                            .process(id, 0, 1)
                            .toCompletableFuture()
                            .join()
                            .state());
            String text = ProgramState.text(id.hash());
            rows.add(new Row(
                    name,
                    text,
                    state.next(),
                    state.gasSinceImage(),
                    balances.path(text).asLong()));
        });
        long supply = 0;
        for (JsonNode balance : balances) {
            supply += balance.asLong();
        }
        Path export = folder.resolve("export");
        new Exporter(GatewayLogSource.of(node), note -> {}).write(export);
        AuditReport verdict = new Verifier(new ExportFolder(export)).verify();
        return new Result(
                rows,
                ask(node, program("book"), "Trades").asLong(),
                supply,
                readings(node, program("reader")),
                purchases,
                export.toString(),
                verdict.holds());
    }

    void print(Result result) {
        say("");
        say("%-8s %9s %12s %9s  %s", "program", "messages", "gas", "balance", "id");
        for (Row row : result.programs()) {
            say("%-8s %9d %12d %9d  %s", row.name(), row.messages(), row.gas(), row.balance(), row.id());
        }
        say("");
        say("trades    %d; the balances add up to %d, as at the beginning", result.trades(), result.supply());
        say(
                "digits    the model read %d of %d correctly",
                result.digits().right(), result.digits().shown());
        say(
                "market    %d answers bought, %d of them correct; %d refused at the mandate's cap",
                result.market().bought(),
                result.market().right(),
                result.market().refused());
        say(
                "log       every answer computed again and found %s: %s verify %s",
                result.holds() ? "right" : "WRONG", Program.called(), Program.word(result.log()));
    }
}
