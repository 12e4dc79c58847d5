package computer.autonet.lies;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.cli.serve.ServeSteps;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.Risk;
import computer.autonet.client.market.MarketBuyer;
import computer.autonet.client.market.MarketClient;
import computer.autonet.engine.market.InferenceProvider;
import computer.autonet.engine.market.ModelPool;
import computer.autonet.engine.market.PublishedModels;
import computer.autonet.protocol.market.MarketState;
import computer.autonet.protocol.program.ProgramState;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.trial.TrialState;
import computer.autonet.service.serve.ServedPredictions;
import computer.autonet.service.work.MarketSteps;
import computer.autonet.testkit.LocalModels;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Programs, and the buyers and sellers of computation. */
final class MarketStories {
    /** A job repeats one that seems to have failed, and a request that it sent again has another number. Neither moves money. */
    private static final String ACKNOWLEDGEMENT = "market Acknowledge";

    private MarketStories() {}

    static Story programs() {
        return new Story("programs")
                .file("a.lua", "Handlers.add('get', 'Get', function(m) m.reply({Data = 'seven'}) end)")
                .given(run -> Files.copy(Path.of("src/test/resources/programs/c.wasm"), run.folder.resolve("c.wasm")))
                .commands("program publish ~/c.wasm", "program run ~/a.lua")
                .aside()
                .commands(
                        "program spawn ~/a.lua",
                        "program send #program --action Get --pay 1",
                        "program fuel $program 2")
                .given("program spawn ~/a.lua --no-wait --tag Attesters=" + ProgramState.text(Cast.address("bob")))
                .commands("program attest $program --as bob --no-follow");
    }

    static Story market() {
        return TrainingStories.trained("market")
                .file("request.json", "{\"rows\":[{\"x\":1,\"z\":2}]}")
                .given(
                        "court create --name fair",
                        "id create acme --kind organisation",
                        "id issue acme/buyer --key bot --spend 100")
                .given(GovernanceStories.each(Worker.COORDINATORS, "court enlist $court 100"))
                .commands("market create --project #project --court #court --royalty 20% --window 10m")
                .step("market serve, InferenceProvider, ReplySender", run -> {
                    try (var provider = provider(run, run.client())) {
                        MarketBuyer.open(
                                        new MarketClient(run.othersClient(), run.newest("market")),
                                        Cast.key("grace"),
                                        Amount.ofTokens(1))
                                .ask(Files.readAllBytes(run.folder.resolve("request.json")), 1);
                    }
                })
                .risking(
                        Risk.ROUND_PHASE,
                        "(log|state) of market|\\w+ for getBlob|GetBlob",
                        "market Decline: new|market Answer: .request")
                .mayLockAgain()
                .aside()
                .given(served(run -> {}))
                .step(
                        "buy_answer",
                        served(run -> run.result(
                                "answer",
                                Story.callTool(
                                                run,
                                                "buy_answer",
                                                "{'market':'#market','rows':[{'x':1,'z':2}],'request_id':'1'}")
                                        .required("answer"))))
                .drawsByBalance()
                .aside()
                .step(
                        "infer --input",
                        served(run -> buyFile(run, "infer --market $market --input ~/few.csv --budget 1 --as alice")))
                .threaded()
                .risking(Risk.RECEIPT, "", ACKNOWLEDGEMENT)
                .aside()
                .step("serve --market, ServerTabs", served(MarketStories::serve))
                .risking(Risk.RECEIPT, "", ACKNOWLEDGEMENT)
                .aside()
                .step(
                        "infer --request",
                        served(run ->
                                run.command("infer --market #market --request ~/request.json --budget 1 --as alice")))
                .step(
                        "market challenge, AnswerChallenges, JuryDisclosure",
                        run -> run.command("market challenge $market --row 0 "
                                + run.state("market", MarketState.class)
                                        .answered()
                                        .firstKey()))
                .given(run -> assertThat(
                                run.state("trial", TrialState.Opened.class).disclosures())
                        .hasSize(1))
                .commands("jury disclose $trial --as heidi")
                .aside()
                .commands("market close $market")
                // The rules close only the signer's own tabs, all of which this command is meant to close.
                .risking(Risk.RECEIPT, "state of market.tabs", "market CloseTab");
    }

    private static void serve(Run run) throws IOException {
        Path rows = Files.writeString(run.folder.resolve("few.csv"), "x,z\n1,2\n");
        ServeSteps.serve(
                new Cast(),
                run.session(),
                model -> run.result("answer", ServedPredictions.of(model, rows)),
                Stream.of(
                                "--market=#market",
                                "--budget=1",
                                "--check=0",
                                "--journal=~/journal",
                                "--as=alice",
                                "--keystore=~/keys.p12",
                                "--password-file=~/password")
                        .map(run::expand)
                        .toArray(String[]::new));
    }

    private static void buyFile(Run run, String line) throws IOException {
        Files.writeString(run.folder.resolve("few.csv"), "x,z\n1,2\n");
        run.command(line + " --journal ~/journal --out ~/out.jsonl --check 0");
        run.result("file", Files.readString(run.folder.resolve("out.jsonl")));
    }

    private static InferenceProvider provider(Run run, NetworkClient client) {
        return new InferenceProvider(
                        new MarketClient(client, run.newest("market")),
                        Cast.key("heidi"),
                        new InferenceProvider.Listing(Amount.parseTokens("0.0001"), Amount.ofTokens(1_000), 4, 0),
                        new PublishedModels(Worker.models()),
                        run.clock,
                        run::log)
                .start();
    }

    /** With an honest provider at the newest market. */
    private static Story.Action served(Story.Action buyer) {
        return run -> {
            try (var provider = provider(run, run.othersClient())) {
                buyer.run(run);
            }
        };
    }

    /** With an honest provider at the market that the buyer creates. */
    private static Story.Action servedOnDemand(Story.Action buyer) {
        return run -> {
            serveWhenPossible(run);
            buyer.run(run);
        };
    }

    private static void serveWhenPossible(Run run) {
        run.clock.after(SimulatedWorld.TICK_MILLIS).execute(() -> {
            try {
                provider(run, run.othersClient());
            } catch (RuntimeException e) {
                run.log(e.toString());
                serveWhenPossible(run);
            }
        });
    }

    static Story functions() {
        return new Story("functions")
                .file("f.lua", "function map(row) return row.x end")
                .file("a.lua", "x = 1")
                .given("court create --name fair", "program spawn ~/a.lua")
                .given(run -> LocalModels.tinyEncoder(run.folder.resolve("encoder")))
                .commands("model publish ~/encoder")
                .threaded()
                .aside()
                .step(
                        "program resolve",
                        servedOnDemand(run -> run.command(
                                "program resolve $program 0 --court $court --budget 1 --journal ~/journal --as alice")))
                .threaded()
                .risking(Risk.RECEIPT, "", ACKNOWLEDGEMENT)
                .aside()
                .step(
                        "program map",
                        servedOnDemand(
                                run -> buyFile(
                                        run,
                                        "program map ~/f.lua --input ~/few.csv --publish-program --court $court --budget 1 --as alice")))
                .threaded()
                .risking(Risk.RECEIPT, "", ACKNOWLEDGEMENT)
                .given(run -> MarketBuyer.open(
                        new MarketClient(run.othersClient(), run.newest("market")),
                        Cast.key("grace"),
                        Amount.ofTokens(10)))
                .step("worker --court, AutoJury, JurorKeys, AutoSeller", run -> {
                    NetworkClient client = run.client();
                    try (var worker = new Worker(run, client, List.of(Worker.job(Role.SOLVER, "bob")))) {
                        run.turns(
                                4,
                                MarketSteps.of(
                                        client,
                                        worker.joiner.orElseThrow(),
                                        worker.work,
                                        run.newest("court"),
                                        new ModelPool(Worker.models(), 1L << 30, Runnable::run),
                                        worker.console));
                    }
                })
                .mayLockAgain()
                // A seller that seems to have failed to join takes its stake back.
                .risking(Risk.RECEIPT, "SubmitResponse|refusal|receipt", "market Leave: new")
                // So does a seller that cannot follow its market's log.
                .risking(Risk.OMISSION, "UNIMPLEMENTED for watch", "market Leave: new")
                // The juror stakes from what the seller leaves, and any delay changes that.
                .risking(Risk.RECEIPT, "", "account Lock for court: .amount");
    }
}
