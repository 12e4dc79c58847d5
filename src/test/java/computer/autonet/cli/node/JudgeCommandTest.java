package computer.autonet.cli.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import computer.autonet.adapter.keystore.Pkcs12KeyFiles;
import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.NodeGateway;
import computer.autonet.port.llm.LocalModel;
import computer.autonet.port.training.Quantization;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.account.KeyUse;
import computer.autonet.protocol.court.CourtCommand;
import computer.autonet.protocol.court.CourtState;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.RulesFeature;
import computer.autonet.protocol.trial.CourtTerms;
import computer.autonet.service.exam.ExamRecord;
import computer.autonet.testkit.FirstGenesis;
import computer.autonet.testkit.InMemoryNetwork;
import computer.autonet.testkit.TestSystems;
import computer.autonet.testkit.TinyJudge;
import computer.autonet.testkit.VisionEndpoint;
import computer.autonet.testkit.VisionEndpoint.Sight;
import computer.autonet.v1.GatewayServiceHandlerFactory;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.http.javadsl.Http;
import org.apache.pekko.stream.SystemMaterializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** A judge that comes to a court over the wire. */
class JudgeCommandTest {
    private static final SigningKey JUDGE =
            Ed25519Key.ofSeed(Hash.digest("judge").toArray());

    private final ActorSystem system = TestSystems.classic("judge");
    private final Genesis genesis = FirstGenesis.of(
            "judge",
            Law.FIRST.with(Parameter.RULES_VERSION, RulesFeature.LATEST_VERSION),
            1_000_000,
            new TreeMap<Identity, Amount>(Map.of(JUDGE.identity(), Amount.ofTokens(100))),
            Tables.empty(),
            Ed25519Key.ofSeed(Hash.digest("treasury").toArray()).identity(),
            List.of(JUDGE.identity()));
    private final InMemoryNetwork network =
            new InMemoryNetwork(genesis, SystemMaterializer.get(system).materializer());

    @AfterEach
    void end() {
        system.terminate();
    }

    private ProcessId court(boolean images) {
        var client = new NetworkClient(
                new NodeGateway(network, SystemMaterializer.get(system).materializer()));
        var terms = new CourtTerms(
                3, Amount.ofTokens(1), Amount.ofTokens(2), 60_000, 60_000, 60_000, 60_000, 2, images, List.of(), "");
        return client.submit(
                        JUDGE,
                        account(),
                        new AccountCommand.Create(
                                new CourtCommand.Found(JUDGE.identity(), "fair", terms), Amount.ZERO, Asset.ATN))
                .toCompletableFuture()
                .join()
                .created()
                .get(0);
    }

    private ProcessId account() {
        return ProcessId.owned(
                Kind.ACCOUNT, genesis.networkId(), JUDGE.identity().address());
    }

    /** Starts a gateway, and returns the command for a model and its endpoints. */
    private BiFunction<String, List<String>, JudgeCommand> commands(ProcessId court, Path temp) throws Exception {
        Path password = Files.writeString(temp.resolve("password"), "a long password\n");
        new Pkcs12KeyFiles()
                .create(temp.resolve("keys.p12"), "a long password".toCharArray())
                .add("judge", JUDGE);
        Path key = Files.writeString(temp.resolve("key"), "secret\n");
        int port = Http.get(system)
                .newServerAt("127.0.0.1", 0)
                .bind(GatewayServiceHandlerFactory.create(network, system))
                .toCompletableFuture()
                .get(20, TimeUnit.SECONDS)
                .localAddress()
                .getPort();
        return (model, endpoints) -> {
            List<String> arguments = new ArrayList<>(List.of(
                    "--court=" + court.hash(),
                    "--as=judge",
                    "--model=" + model,
                    "--keystore=" + temp.resolve("keys.p12"),
                    "--password-file=" + password,
                    "--work-dir=" + temp.resolve("work"),
                    "--gateway=127.0.0.1:" + port));
            endpoints.forEach(endpoint -> arguments.add("--endpoint=" + endpoint));
            arguments.add(endpoints.isEmpty() ? "--threads=1" : "--key-file=" + key);
            return CommandLine.populateCommand(new JudgeCommand(), arguments.toArray(String[]::new));
        };
    }

    private CountDownLatch enlistment(ProcessId court) {
        var enlisted = new CountDownLatch(1);
        network.onEntry(() -> {
            if (!((CourtState.Founded) network.state(court)).jurors().isEmpty()) {
                enlisted.countDown();
            }
        });
        return enlisted;
    }

    @Test
    void trial15AtACourtThatAdmitsImagesItEnlistsOnlyWithAModelThatSees(@TempDir Path temp) throws Exception {
        ProcessId court = court(true);
        var commands = commands(court, temp);
        CountDownLatch enlisted = enlistment(court);
        long entries = network.entries();
        for (Sight sight : List.of(Sight.DROPS, Sight.REFUSES)) {
            try (var blind = new VisionEndpoint(sight)) {
                assertThatThrownBy(
                                commands.apply("small", List.of(blind.address().toString()))::call)
                        .as(sight.name())
                        .hasMessageStartingWith("CANNOT_SEE");
            }
        }
        assertThat(network.entries()).as("nothing is locked").isEqualTo(entries);

        try (var seeing = new VisionEndpoint(Sight.SEES)) {
            var judging = new Thread(new FutureTask<>(
                    commands.apply("small", List.of(seeing.address().toString()))));
            judging.start();
            try {
                assertThat(enlisted.await(60, TimeUnit.SECONDS)).isTrue();
            } finally {
                judging.interrupt();
                judging.join(TimeUnit.SECONDS.toMillis(20));
            }
        }
    }

    @Test
    void trial11ItEnlistsOnlyWithAModelThatAnswersAndCanReadWhatIsPrivate(@TempDir Path temp) throws Exception {
        ProcessId court = court(false);
        var commands = commands(court, temp);
        CountDownLatch enlisted = enlistment(court);
        HttpServer endpoint = endpoint();
        String address = "http://127.0.0.1:" + endpoint.getAddress().getPort();
        Function<String, JudgeCommand> serve =
                model -> commands.apply(model, List.of(address + "/v1", address + "/missing"));
        var judging = new Thread(new FutureTask<>(serve.apply("small")));
        try {
            long entries = network.entries();
            assertThatThrownBy(serve.apply("large")::call).hasMessageStartingWith("OTHER_MODEL: 'small' answered");
            assertThat(network.entries()).as("nothing is locked").isEqualTo(entries);
            judging.start();
            assertThat(enlisted.await(60, TimeUnit.SECONDS)).isTrue();
            var juror = Tables.at(((CourtState.Founded) network.state(court)).jurors(), JUDGE.identity());
            assertThat(juror.model()).isEqualTo("small");
            assertThat(juror.stake()).isEqualTo(Amount.ofTokens(10));
            assertThat(((AccountState) network.state(account()))
                            .keys(KeyUse.ENCRYPTION)
                            .now())
                    .isPresent();
            assertThatThrownBy(serve.apply("large")::call)
                    .hasMessageContainingAll("enlisted with the model 'small'", "court resign");
        } finally {
            endpoint.stop(0);
            judging.interrupt();
            judging.join(TimeUnit.SECONDS.toMillis(20));
        }
        assertThat(judging.isAlive()).isFalse();
    }

    @Test
    void trial19ALocalModelEnlistsUnderItsHashAndNoOtherTakesItsPlace(@TempDir Path temp) throws Exception {
        ProcessId court = court(false);
        var commands = commands(court, temp);
        CountDownLatch enlisted = enlistment(court);
        Path folder = TinyJudge.approving(temp.resolve("yes"));
        long entries = network.entries();
        assertThatThrownBy(commands.apply("missing", List.of())::call).hasMessageStartingWith("MODEL_NOT_FOUND");
        assertThat(network.entries()).as("nothing is locked").isEqualTo(entries);

        var judging = new Thread(new FutureTask<>(commands.apply(folder.toString(), List.of())));
        judging.start();
        try (LocalModel local = TinyJudge.open(folder);
                var endpoint = new VisionEndpoint(Sight.SEES)) {
            assertThat(enlisted.await(60, TimeUnit.SECONDS)).isTrue();
            String name = Tables.at(((CourtState.Founded) network.state(court)).jurors(), JUDGE.identity())
                    .model();
            assertThat(name).isEqualTo(local.enlistment().name());
            assertThatThrownBy(commands.apply(
                            TinyJudge.rejecting(temp.resolve("no")).toString(), List.of())::call)
                    .hasMessageContainingAll("OTHER_MODEL", "court resign");
            assertThatThrownBy(commands.apply(name, List.of(endpoint.address().toString()))::call)
                    .hasMessageContaining("an endpoint cannot");
        } finally {
            judging.interrupt();
            judging.join(TimeUnit.SECONDS.toMillis(20));
        }
    }

    @Test
    void trial19AJudgeWithFourBitsEnlistsUnderAHashOfItsOwn(@TempDir Path temp) throws Exception {
        ProcessId court = court(false);
        var commands = commands(court, temp);
        CountDownLatch enlisted = enlistment(court);
        Path folder = TinyJudge.approving(temp.resolve("yes"));
        JudgeCommand small = commands.apply(folder.toString(), List.of());
        small.quantize.type = Quantization.INT4;

        var judging = new Thread(new FutureTask<>(small));
        judging.start();
        try (LocalModel local = TinyJudge.open(folder, Quantization.INT4)) {
            assertThat(enlisted.await(60, TimeUnit.SECONDS)).isTrue();
            assertThat(((CourtState.Founded) network.state(court)).jurors().values())
                    .singleElement()
                    .matches(juror -> juror.model().equals(local.enlistment().name()));
            assertThatThrownBy(commands.apply(folder.toString(), List.of())::call)
                    .hasMessageContainingAll("OTHER_MODEL", "--quantize");
        } finally {
            judging.interrupt();
            judging.join(TimeUnit.SECONDS.toMillis(20));
        }
    }

    @Test
    void theExamTakesOnlyQuantizedWeightsAndOnlyOnThisMachine(@TempDir Path temp) throws IOException {
        String model = "--model=" + TinyJudge.approving(temp.resolve("yes"));
        var err = new StringWriter();
        Supplier<CommandLine> exam = () -> new CommandLine(new JudgeExamCommand())
                .setOut(new PrintWriter(new StringWriter()))
                .setErr(new PrintWriter(err));

        assertThat(exam.get().execute(model, "--sample=1", "--quantize=int4")).isZero();
        assertThat(exam.get().execute(model, "--quantize=none")).isEqualTo(2);
        assertThat(exam.get().execute(model, "--quantize=int4", "--endpoint=http://127.0.0.1:1"))
                .isEqualTo(2);
        assertThat(err.toString())
                .contains(TinyJudge.APPROVAL, "give int8 or int4", "--quantize has no effect with --endpoint");
    }

    @Test
    void theExamScoresALocalModelOnOwnCases(@TempDir Path temp) throws IOException {
        Path cases = Files.writeString(
                temp.resolve("ours.csv"), "ruling,title,text\nyes,Audit,Audit us.\nno,Spy,Spy on all.\n");
        var out = new StringWriter();
        var err = new StringWriter();
        int status = new CommandLine(new JudgeExamCommand())
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(err))
                .execute("--model=" + TinyJudge.approving(temp.resolve("yes")), "--cases=" + cases, "--json");
        assertThat(status).isZero();
        assertThat(out.toString()).contains("not graded", "\"right\":1,", "\"falseApprovals\":1,\"falseRejections\":0");
        assertThat(err.toString()).contains("cases 2/2: wrong: Spy: " + TinyJudge.APPROVAL);
    }

    @Test
    @Tag("faults")
    void itWarnsOfAMissingOrFailedExam(@TempDir Path temp) throws Exception {
        var commands = commands(court(true), temp);
        try (var blind = new VisionEndpoint(Sight.REFUSES)) {
            Supplier<String> warnings = () -> {
                JudgeCommand serve =
                        commands.apply("examined", List.of(blind.address().toString()));
                var err = new StringWriter();
                serve.output.command.commandLine().setErr(new PrintWriter(err));
                assertThatThrownBy(serve::call).hasMessageStartingWith("CANNOT_SEE");
                return err.toString();
            };
            var out = new StringWriter();
            CommandLine exam = new CommandLine(new JudgeExamCommand())
                    .setOut(new PrintWriter(out))
                    .setErr(new PrintWriter(new StringWriter()));
            try {
                assertThat(exam.execute("--endpoint=" + blind.address(), "--model=examined", "--sample=1"))
                        .isZero();
                assertThat(warnings.get()).contains("warning: examined at 127.0.0.1", "has not taken the exam");

                assertThat(exam.execute("--endpoint=" + blind.address(), "--model=examined", "--json"))
                        .isEqualTo(1);
                assertThat(out.toString()).contains("\"result\":\"failed\",\"cases\":48,\"right\":24,\"chance\":24.0");
                assertThat(warnings.get()).contains("has failed the exam");
            } finally {
                Files.deleteIfExists(
                        ExamRecord.ofUser(blind.address(), "examined").file());
            }
        }
    }

    private static HttpServer endpoint() throws IOException {
        byte[] answer = """
            {"model": "small", "choices": [{"message": {"content": "{\\"reason\\": \\"It came.\\", \\"ruling\\": \\"yes\\"}"}}]}
            """.getBytes(StandardCharsets.UTF_8);
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/v1", exchange -> {
            exchange.sendResponseHeaders(200, answer.length);
            exchange.getResponseBody().write(answer);
            exchange.close();
        });
        server.start();
        return server;
    }
}
