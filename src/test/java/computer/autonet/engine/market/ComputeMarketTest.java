package computer.autonet.engine.market;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.app.demo.LocalMarket;
import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.client.Freshness;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.NetworkInfo;
import computer.autonet.client.Verification;
import computer.autonet.client.market.LoggedRequest;
import computer.autonet.client.market.MarketBuyer;
import computer.autonet.client.market.MarketClient;
import computer.autonet.client.market.MarketDirectory;
import computer.autonet.client.market.PaidAnswer;
import computer.autonet.codec.KnownVersions;
import computer.autonet.engine.challenge.ChallengeFiler;
import computer.autonet.engine.challenge.ComputingJuror;
import computer.autonet.engine.work.SoftmaxTrainer;
import computer.autonet.engine.work.Town;
import computer.autonet.engine.work.WorkEngine;
import computer.autonet.engine.work.training.WorkListener;
import computer.autonet.ml.grammar.ContentFormat;
import computer.autonet.ml.grammar.ReplyGrammar;
import computer.autonet.ml.inference.BaseFunctions;
import computer.autonet.ml.inference.GenerationJson;
import computer.autonet.ml.inference.MarketJson;
import computer.autonet.ml.inference.ModelLoader;
import computer.autonet.ml.inference.PackedFunctions;
import computer.autonet.ml.model.bert.ByteLevelBert;
import computer.autonet.ml.model.bert.TinyHeads;
import computer.autonet.ml.tensor.kernel.CpuFeatures;
import computer.autonet.port.Evaluators;
import computer.autonet.port.language.GenerationSettings;
import computer.autonet.port.market.AnswerRows;
import computer.autonet.port.market.FunctionRuntime;
import computer.autonet.port.market.LocalFunction;
import computer.autonet.port.market.MarketFunction;
import computer.autonet.port.market.MarketModel;
import computer.autonet.port.market.PieceRows;
import computer.autonet.port.market.Pieces;
import computer.autonet.port.market.ProgramLogs;
import computer.autonet.port.market.TokenRows;
import computer.autonet.port.training.BlobSource;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.Quantization;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.challenge.ChallengeOutcome;
import computer.autonet.protocol.court.CourtCommand;
import computer.autonet.protocol.court.NetworkCourt;
import computer.autonet.protocol.crypto.HybridKey;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.market.MarketCommand;
import computer.autonet.protocol.market.MarketState;
import computer.autonet.protocol.market.RequestSecret;
import computer.autonet.protocol.market.RowSubject;
import computer.autonet.protocol.market.SoldFunction;
import computer.autonet.protocol.message.DataItem;
import computer.autonet.protocol.message.Tag;
import computer.autonet.protocol.program.Letter;
import computer.autonet.protocol.program.ProgramState;
import computer.autonet.protocol.trial.JurySeat;
import computer.autonet.protocol.trial.TrialState;
import computer.autonet.testkit.TinyLlama;
import computer.autonet.testkit.VirtualNetwork;
import computer.autonet.testkit.VirtualValidators;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Markets for a Lua function, a quantized model and the resolution of logs, with real providers and jurors on virtual time. */
@org.junit.jupiter.api.Tag("faults")
class ComputeMarketTest {
    private static final SigningKey BUYER = LocalMarket.key("buyer");
    private static final SigningKey CHEAP = LocalMarket.key("cheap");
    private static final SigningKey DEAR = LocalMarket.key("dear");
    private static final List<SigningKey> JURORS =
            Stream.of("a", "b", "c").<SigningKey>map(LocalMarket::key).toList();
    private static final Amount STAKE = Amount.ofTokens(200);
    private static final int UNITS = 100;
    private static final String COUNTER = """
            Count = 0
            Handlers.add('add', 'Add', function() Count = Count + 1; print('count ' .. Count) end)
            Handlers.add('spin', 'Spin', function() while true do end end)
            """;

    private final VirtualNetwork network = new VirtualNetwork(genesis());
    private final NetworkClient client = network.client();
    private final ProcessId court = NetworkCourt.of(genesis()).orElseThrow();
    private final ProgramLogs logs = new GatewayProgramLogs(client);
    private int sent;
    private final List<ProcessId> trials = new ArrayList<>();
    private MarketModel.Loader loader = (definition, parameters, blobs) -> {
        throw new AssertionError("no model is sold");
    };

    private static Genesis genesis() {
        SortedMap<Identity, Amount> funds = new TreeMap<>();
        Stream.concat(Stream.of(BUYER, CHEAP, DEAR), JURORS.stream())
                .forEach(key -> funds.put(key.identity(), Amount.ofTokens(20_000)));
        return new Genesis(
                "compute",
                KnownVersions.latest(),
                10_080,
                funds,
                Tables.empty(),
                LocalMarket.key("treasury").identity(),
                List.of(BUYER.identity()));
    }

    private PublishedModels models() {
        return new PublishedModels(loader);
    }

    private MarketClient market(LocalFunction local) {
        List<BlobId> files = local.function().blobs().stream()
                .map(blob -> network.result(
                        client.putBlob(BUYER, network.result(local.blobs().read(blob)))))
                .toList();
        var sold = SoldFunction.of(
                network.result(client.putBlob(BUYER, local.function().toBytes())), files);
        return MarketClient.create(
                client,
                BUYER,
                new MarketDirectory(client, court)
                        .defaultTerms(sold, BUYER.identity().address()));
    }

    private static LocalFunction square() {
        return LocalFunction.of(FunctionRuntime.installed().lua("function map(x) return x * x end"), 2_000_000);
    }

    private InferenceProvider serve(MarketClient market, SigningKey key, String price) {
        return new InferenceProvider(
                        market,
                        key,
                        new InferenceProvider.Listing(Amount.parseTokens(price), STAKE, 2, 0),
                        models(),
                        network.clock,
                        line -> {})
                .start();
    }

    private ProcessId send(Optional<Hash> target, String data, Tag... own) {
        List<Tag> tags =
                new ArrayList<>(List.of(new Tag("Data-Protocol", "ao"), new Tag("Number", Integer.toString(sent++))));
        tags.addAll(List.of(own));
        ProcessId program = network.result(
                        client.submit(DataItem.sign(BUYER, target, Optional.empty(), tags, PieceRows.text(data))))
                .process();
        network.runDue();
        return program;
    }

    private ProcessId spawn(String source) {
        String lua = ProgramState.text(Evaluators.library("lua").orElseThrow().hash());
        return send(
                Optional.empty(),
                source,
                new Tag("Type", "Process"),
                new Tag("On-Boot", "Data"),
                new Tag("Module", lua));
    }

    private ProgramState add(ProcessId program) {
        return (ProgramState) network.state(send(Optional.of(program.hash()), "", new Tag("Action", "Add")));
    }

    private static ObjectNode request(ProgramState state) {
        return MarketJson.object()
                .put("program", ProgramState.text(state.self()))
                .put("message", state.next() - 1)
                .put("chain", ProgramState.text(state.chain()))
                .put("gas", UNITS * MarketFunction.GAS_PER_UNIT);
    }

    @ParameterizedTest
    @CsvSource({"map, output", "map, gas", "log, output", "log, gas"})
    void func04Func05TheCheaperProviderAnswersAndIsSlashedOnlyForALie(String function, String lie) {
        enlistJurors();
        boolean maps = function.equals("map");
        MarketClient market = market(
                maps ? square() : new LocalFunction(new MarketFunction.LogResolution(), BlobSource.of(List.of())));
        Bytes piece =
                Pieces.request(List.of(maps ? PieceRows.text("12") : MarketJson.write(request(add(spawn(COUNTER))))));
        serve(market, DEAR, "0.002");
        InferenceProvider cheap = serve(market, CHEAP, "0.001");
        MarketBuyer buyer = MarketBuyer.open(market, BUYER, Amount.ofTokens(1));

        PaidAnswer honest = buyer.ask(piece.toArray(), UNITS);
        assertThat(honest.provider()).isEqualTo(CHEAP.identity().address());
        assertThat(Pieces.results(honest.output(), 1).orElseThrow().get(0).text())
                .contains(maps ? "144" : "count 1");
        assertThat(stakeAfterTrial(market, honest.request())).isEqualTo(STAKE);

        cheap.close();
        var pending = buyer.send(
                honest.provider(),
                Tables.at(market.state().providers(), honest.provider()).offer(),
                piece,
                UNITS,
                salt -> {});
        network.await(
                "the request",
                () -> !((MarketState) network.state(market.id())).pending().isEmpty());
        long number = market.state().pending().firstKey();
        MarketCommand.Ask ask = LoggedRequest.read(market, number).ask().orElseThrow();
        var secret = RequestSecret.of(
                HybridKey.ofSeed(CHEAP.salt(market.id(), 0, "market-provider").toArray())
                        .decapsulate(ask.envelope()),
                ask.tab());
        boolean inflates = lie.equals("gas");
        Bytes output = inflates ? honest.output() : Pieces.answer(List.of(Pieces.Row.error("OUT_OF_GAS")));
        market.submit(
                CHEAP,
                new MarketCommand.Answer(
                        number,
                        honest.units() + (inflates ? 1 : 0),
                        secret.seal(RequestSecret.Part.OUTPUT, output),
                        Optional.empty(),
                        Optional.of(AnswerRows.root(AnswerRows.tree(AnswerRows.of(
                                RowSubject.of(market.terms(), 1),
                                secret.rowSeed(),
                                secret.open(
                                                RequestSecret.Part.INPUT,
                                                market.await(LoggedRequest.read(market, number)
                                                                .payload()
                                                                .fetch(market.client()))
                                                        .orElseThrow())
                                        .orElseThrow(),
                                output))))));
        market.await(pending);

        assertThat(stakeAfterTrial(market, number)).isLessThan(Amount.ofTokens(181));
    }

    @ParameterizedTest
    @CsvSource({"INT8, INT8", "INT8, NONE", "INT4, INT4", "INT4, INT8"})
    void llama10Func08JurorsOnJavaKernelsConfirmANativeProviderOnlyIfItQuantizesAsSold(
            Quantization sold, Quantization used, @TempDir Path folder) throws IOException {
        // The log probabilities reveal any difference in the logits.
        List<Bytes> rows = List.of(
                MarketJson.write(MarketJson.object()
                        .put("prompt", "To be, or not to be")
                        .put("max_tokens", 8)
                        .put("logprobs", 3)),
                MarketJson.write(MarketJson.object()
                        .put("prompt", "Hi")
                        .put("max_tokens", 40)
                        .put("temperature", 1)));

        judgeOnJavaKernels(TinyLlama.write(folder, 96, 200), sold, used, rows);
    }

    @ParameterizedTest
    @CsvSource({"vectors, INT8", "vectors, NONE", "reranker, INT8"})
    void func08JurorsOnJavaKernelsConfirmANativeEncoderOnlyIfItQuantizes(
            String kind, Quantization used, @TempDir Path folder) throws IOException {
        if (kind.equals("vectors")) {
            List<Bytes> texts = Stream.of("good", "a longer text, with many more tokens")
                    .map(PieceRows::text)
                    .toList();
            judgeOnJavaKernels(ByteLevelBert.write(folder.resolve("bert"), 1), Quantization.INT8, used, texts);
        } else {
            Bytes pair = new TokenRows.Input(new int[] {2, 4, 3, 5, 6, 3}, 3).toBytes();
            judgeOnJavaKernels(TinyHeads.reranker(folder), Quantization.INT8, used, List.of(pair));
        }
    }

    private static LocalFunction sold(Path base, Quantization quantization) {
        return PackedFunctions.sold(BaseFunctions.of(base.toString(), quantization, note -> {}), 1);
    }

    /** A provider that has {@code used} another quantization takes its weights from elsewhere. */
    private void judgeOnJavaKernels(Path base, Quantization sold, Quantization used, List<Bytes> rows) {
        assumeTrue(CpuFeatures.kernelDescription().startsWith("native"), "the native kernels are not in use");
        enlistJurors();
        MarketClient market = market(sold(base, sold));
        LocalFunction other = sold(base, used);
        loader = (manifest, parameters, blobs) -> used == sold
                ? ModelLoader.cpu(2).sold((ModelManifest) manifest, parameters, blobs)
                : ModelLoader.cpu(2)
                        .sold(((MarketFunction.Model) other.function()).manifest(), parameters, other.blobs());
        serve(market, CHEAP, "0.001");
        PaidAnswer answer = MarketBuyer.open(market, BUYER, Amount.ofTokens(1))
                .ask(Pieces.request(rows).toArray(), UNITS);
        assertThat(Pieces.results(answer.output(), rows.size()).orElseThrow()).noneMatch(Pieces.Row::failed);

        loader = (manifest, parameters, blobs) -> new JavaKernelModel(base, (ModelManifest) manifest, blobs);
        requireRuling(market, answer, used == sold);
    }

    private void requireRuling(MarketClient market, PaidAnswer answer, boolean stands) {
        assertThat(stakeAfterTrial(market, answer.request()).equals(STAKE)).isEqualTo(stands);
        assertThat(((TrialState.Opened) network.state(trials.get(0))).ruling())
                .isEqualTo((stands ? ChallengeOutcome.STANDS : ChallengeOutcome.FALSE).ruling());
    }

    @Test
    void llama22AProviderThatChangesOneTokenIsConvicted(@TempDir Path folder) throws IOException {
        enlistJurors();
        MarketClient market = market(sold(TinyLlama.write(folder), Quantization.INT4));
        MarketModel.Loader honest =
                (sold, parameters, blobs) -> ModelLoader.cpu(1).sold((ModelManifest) sold, parameters, blobs);
        loader = (sold, parameters, blobs) -> (request, units, cancelled) -> {
            try (MarketModel model = honest.load(sold, parameters, blobs)) {
                MarketModel.Output right = model.answer(request, units, cancelled);
                JsonNode reply = MarketJson.read(right.bytes());
                reply.withArrayProperty("ids").set(20, reply.at("/ids/20").asInt() ^ 1);
                return new MarketModel.Output(MarketJson.write(reply), right.units());
            }
        };
        serve(market, CHEAP, "0.001");
        Bytes request = MarketJson.write(MarketJson.object().put("prompt", "Hi").put("max_tokens", 40));
        PaidAnswer answer = MarketBuyer.open(market, BUYER, Amount.ofTokens(1)).ask(request.toArray(), UNITS);

        loader = honest;
        requireRuling(market, answer, false);
    }

    @ParameterizedTest
    @CsvSource({"0, false", "1, true"})
    void func07AProviderThatChangesTheLastBitOfAScoreIsConvicted(
            int flippedBits, boolean convicted, @TempDir Path folder) throws IOException {
        enlistJurors();
        MarketClient market = market(BaseFunctions.of(TinyHeads.reranker(folder).toString(), note -> {}));
        MarketModel.Loader honest =
                (sold, parameters, blobs) -> ModelLoader.cpu(1).sold((ModelManifest) sold, parameters, blobs);
        loader = (sold, parameters, blobs) -> {
            MarketModel model = honest.load(sold, parameters, blobs);
            return (request, units, cancelled) -> {
                byte[] bytes = model.answer(request, units, cancelled).bytes().toArray();
                bytes[bytes.length - 1] ^= (byte) flippedBits;
                return new MarketModel.Output(Bytes.of(bytes), units);
            };
        };
        serve(market, CHEAP, "0.001");
        Bytes piece = Pieces.request(List.of(new TokenRows.Input(new int[] {2, 4, 3, 5, 6, 3}, 3).toBytes()));
        PaidAnswer answer = MarketBuyer.open(market, BUYER, Amount.ofTokens(1)).ask(piece.toArray(), 1);
        assertThat(PieceRows.floats(Pieces.results(answer.output(), 1)
                                .orElseThrow()
                                .get(0)
                                .bytes())
                        .orElseThrow())
                .hasSize(1);

        loader = honest;
        Amount stake = stakeAfterTrial(market, answer.request());

        assertThat(stake.covers(STAKE)).isEqualTo(!convicted);
        assertThat(((TrialState.Opened) network.state(trials.get(0))).ruling())
                .isEqualTo((convicted ? ChallengeOutcome.FALSE : ChallengeOutcome.STANDS).ruling());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void llama21AProviderIsSlashedOnlyIfItGivesTheOtherChoice(boolean lies, @TempDir Path folder) throws IOException {
        enlistJurors();
        LocalFunction base = BaseFunctions.of(TinyLlama.write(folder).toString(), note -> {});
        ModelManifest manifest = GenerationJson.extended(((MarketFunction.Model) base.function()).manifest());
        MarketClient market = market(new LocalFunction(new MarketFunction.Model(manifest), base.blobs()));
        MarketModel.Loader honest =
                (sold, parameters, blobs) -> ModelLoader.cpu(1).sold((ModelManifest) sold, parameters, blobs);
        loader = !lies
                ? honest
                : (sold, parameters, blobs) -> (request, units, cancelled) -> {
                    try (MarketModel model = honest.load(sold, parameters, blobs)) {
                        MarketModel.Output right = model.answer(request, units, cancelled);
                        var answer = (ObjectNode) MarketJson.read(Pieces.results(right.bytes(), 1)
                                .orElseThrow()
                                .get(0)
                                .bytes());
                        answer.put("text", answer.get("text").asText().equals("up") ? "no" : "up");
                        return new MarketModel.Output(
                                Pieces.answer(List.of(Pieces.Row.of(MarketJson.write(answer)))), right.units());
                    }
                };
        serve(market, CHEAP, "0.001");
        ContentFormat choices = ContentFormat.choices(
                        MarketJson.object().arrayNode().add("up").add("no"))
                .orElseThrow();
        Bytes piece = Pieces.request(List.of(MarketJson.write(GenerationJson.generation(
                GenerationJson.text("Hi"),
                GenerationSettings.greedy(4),
                false,
                Optional.of(ReplyGrammar.of(choices))))));
        PaidAnswer answer = MarketBuyer.open(market, BUYER, Amount.ofTokens(1)).ask(piece.toArray(), UNITS);
        assertThat(Pieces.results(answer.output(), 1).orElseThrow().get(0).text())
                .containsPattern("\"text\":\"(up|no)\"");

        loader = honest;
        assertThat(stakeAfterTrial(market, answer.request()).equals(STAKE)).isNotEqualTo(lies);
        assertThat(((TrialState.Opened) network.state(trials.get(0))).ruling())
                .isEqualTo((lies ? ChallengeOutcome.FALSE : ChallengeOutcome.STANDS).ruling());
    }

    private void enlistJurors() {
        var validators = new WorkEngine(
                client,
                new SoftmaxTrainer(network.clock),
                new Town.Folder(),
                network.clock,
                () -> true,
                WorkListener.NONE);
        for (SigningKey juror : JURORS) {
            NetworkInfo info = network.result(client.network());
            validators.validator(juror, ProcessId.committee(info.id()));
            network.result(client.submit(
                    juror,
                    info.owned(Kind.ACCOUNT, juror.identity().address()),
                    CourtCommand.lock(
                            court, CourtCommand.Enlist.PURPOSE, STAKE, info.nowMillis(), new CourtCommand.Enlist(""))));
        }
        network.elapse(10_000);
    }

    @Test
    void market24Market25AVerifyingBuyerNeedsCheckpointsForNewOffersAndNotForAnswers() {
        var validators = new VirtualValidators(network, JURORS);
        enlistJurors();
        MarketClient market = market(square());
        serve(verifying(validators, market), DEAR, "0.002");
        MarketClient verified = verifying(validators, market);
        validators.pause(true);
        MarketBuyer buyer = MarketBuyer.open(verified, BUYER, Amount.ofTokens(1));
        byte[] piece = Pieces.request(List.of(PieceRows.text("12"))).toArray();
        assertThat(buyer.ask(piece, UNITS).provider()).isEqualTo(DEAR.identity().address());

        serve(market, CHEAP, "0.001");
        assertThat(buyer.ranking(verified.observe(0))).hasSize(1);
        assertThat(buyer.ask(piece, UNITS).provider()).isEqualTo(DEAR.identity().address());

        validators.pause(false);
        network.elapse(30_000);
        assertThat(buyer.ask(piece, UNITS).provider())
                .isEqualTo(CHEAP.identity().address());
    }

    @Test
    void work35VerifyingJurorsRevealOnlyOnceACheckpointShowsThePhase() {
        var validators = new VirtualValidators(network, JURORS);
        enlistJurors();
        MarketClient market = verifying(validators, market(square()));
        serve(market, CHEAP, "0.001");
        MarketBuyer buyer = MarketBuyer.open(market, BUYER, Amount.ofTokens(1));
        PaidAnswer answer =
                buyer.ask(Pieces.request(List.of(PieceRows.text("12"))).toArray(), UNITS);
        ProcessId id = new ChallengeFiler(market.client(), BUYER)
                .file(court, market.id(), buyer.challenge(answer.request()))
                .trial();
        Supplier<TrialState.Opened> trial = () -> (TrialState.Opened) network.state(id);
        var examiner = new AnswerExaminer(market.client().at(Freshness.FIXED), models(), Duration.ofHours(1));
        Runnable turn = () -> JURORS.forEach(
                key -> new ComputingJuror(market.client(), key, court, List.of(examiner), line -> {}).turn());
        network.run("the draw", () -> trial.get().stage() == TrialState.Stage.SEALING);
        validators.certify();
        validators.pause(true);

        turn.run();
        turn.run();
        assertThat(trial.get().stage()).isEqualTo(TrialState.Stage.OPENING);
        assertThat(trial.get().panel().seats()).allMatch(seat -> seat.choice() == JurySeat.SILENT);

        validators.pause(false);
        network.elapse(30_000);
        turn.run();
        assertThat(trial.get().ruling()).isEqualTo(ChallengeOutcome.STANDS.ruling());
    }

    private MarketClient verifying(VirtualValidators validators, MarketClient market) {
        return new MarketClient(validators.client(network.gateway(), Verification.Listener.NONE), market.id());
    }

    private Amount stakeAfterTrial(MarketClient market, long request) {
        trials.add(new ChallengeFiler(client, BUYER)
                .file(court, market.id(), LoggedRequest.read(market, request).challenge(market, BUYER))
                .trial());
        var examiner = new AnswerExaminer(client, models(), Duration.ofHours(1));
        List<String> log = new ArrayList<>();
        List<ComputingJuror> jurors = JURORS.stream()
                .map(key -> new ComputingJuror(client, key, court, List.of(examiner), log::add))
                .toList();
        assertThat(market.state().trials()).isNotEmpty();
        for (int turn = 0; !market.state().trials().isEmpty(); turn++) {
            assertThat(turn).as("%s", log).isLessThan(1_000);
            jurors.forEach(ComputingJuror::turn);
            network.elapse(5_000);
        }
        return Tables.at(market.state().providers(), CHEAP.identity().address()).stake();
    }

    @Test
    void market10AProgramBuysACallFromTheCheaperProvider() {
        MarketClient market = market(square());
        serve(market, DEAR, "0.002");
        serve(market, CHEAP, "0.001");
        ProcessId program = spawn("");
        network.result(client.submit(
                BUYER,
                network.result(client.network())
                        .owned(Kind.ACCOUNT, BUYER.identity().address()),
                new AccountCommand.Transfer(program.hash(), Amount.ofTokens(1))));

        send(
                Optional.of(program.hash()),
                "Send({ Target = '" + ProgramState.text(market.id().hash())
                        + "', Action = 'Buy-Answer', Payment = '0.01', Data = '7' })",
                new Tag("Action", "Eval"));
        network.elapse(1_000);

        Letter answer = Tables.at(((ProgramState) network.state(program)).inbox(), 2L);
        assertThat(answer.data()).isEqualTo(PieceRows.text("{\"output\":49}"));
        assertThat(answer.tag("Cost")).contains("0.001");
    }

    private static JsonNode resolve(ProgramLogs source, JsonNode request) {
        return MarketJson.read(FunctionRuntime.installed()
                .resolver(source)
                .answer(MarketJson.write(request), UNITS, () -> false)
                .bytes());
    }

    @Test
    void func05AnAnswerIsFixedByItsMessageAndItsGasIsBounded() {
        ProcessId program = spawn(COUNTER);
        ProgramState first = add(program);
        ObjectNode query = request(first).putPOJO("tags", Map.of("Action", "Add"));
        JsonNode before = resolve(logs, query);
        add(program);

        assertThat(resolve(logs, query)).isEqualTo(before);
        assertThat(before.at("/output/root").asText()).isEqualTo(first.root().toHex());
        assertThat(before.at("/output/query").asText()).contains("count 2");
        assertThat(List.of(
                        request(first).put("gas", 1_000_000),
                        request(first).put("gas", 20_000_000).putPOJO("tags", Map.of("Action", "Spin"))))
                .map(request -> resolve(logs, request).path("error").asText())
                .containsOnly("OUT_OF_GAS");
        Map.of(
                        request(first).put("message", 2), "INPUT_INVALID",
                        request(first).put("snapshot", 1), "INPUT_INVALID",
                        request(first).put("data", 1.5), "INPUT_INVALID",
                        request(first).put("message", 3), "NO_SUCH_MESSAGE",
                        request(first).put("message", 20_000), "TOO_LARGE")
                .forEach((request, code) ->
                        assertThatThrownBy(() -> resolve(logs, request)).hasMessageStartingWith(code));
        assertThat(AnswerExaminer.REQUEST_FAULTS)
                .as("a juror's gateway may lag")
                .doesNotContain("NO_SUCH_MESSAGE");
    }

    @Test
    void func05TheChargeStartsAtTheSnapshotEvenIfThatMustBeRebuilt() {
        ProcessId program = spawn(COUNTER);
        for (int number = 1; number < 999; number++) {
            add(program);
        }
        BlobId image = add(program).image().orElseThrow().blob();
        ProgramState last = add(program);
        ObjectNode request = request(last).put("snapshot", 1_000);

        assertThat(logs.blob(image, Integer.MAX_VALUE)).isEmpty();
        JsonNode rebuilt = resolve(logs, request);
        assertThat(rebuilt.at("/output/root").asText()).isEqualTo(last.root().toHex());
        assertThat(rebuilt.at("/output/gas").asLong()).isEqualTo(last.gasSinceImage());

        // If the first message has no gas, only the stored snapshot can give the answer.
        ProgramLogs.History history = logs.read(program.hash(), 1_000, 1_000);
        Letter first = history.messages().get(0);
        history.messages()
                .set(
                        0,
                        new Letter(
                                first.id(),
                                first.from(),
                                first.assigned(),
                                first.anchor(),
                                first.tags(),
                                first.data(),
                                first.paid(),
                                first.timestampMillis(),
                                0));
        assertThat(resolve(new FixedLogs(history, Map.of(image, Bytes.of(network.computedBlob(image)))), request))
                .isEqualTo(rebuilt);
        assertThatThrownBy(() -> resolve(new FixedLogs(history, Map.of()), request))
                .hasMessageStartingWith("MODEL_UNSUPPORTED: the snapshot");
    }

    private record FixedLogs(History history, Map<BlobId, Bytes> blobs) implements ProgramLogs {
        @Override
        public History read(Hash program, long message, long answered) {
            return history;
        }

        @Override
        public Optional<Bytes> blob(BlobId id, int maxBytes) {
            return Optional.ofNullable(blobs.get(id));
        }
    }
}
