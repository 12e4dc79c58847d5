package computer.autonet.toy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.typesafe.config.ConfigValueFactory;
import computer.autonet.app.Main;
import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.Ids;
import computer.autonet.ml.training.cpu1.PyTorchTrainer;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.message.DataItem;
import computer.autonet.protocol.message.Message;
import computer.autonet.protocol.message.Tag;
import computer.autonet.service.node.Node;
import computer.autonet.service.node.NodeConfig;
import computer.autonet.testkit.FirstGenesis;
import computer.autonet.toy.notebook.NotebookKind;
import computer.autonet.toy.postbox.PostboxKind;
import computer.autonet.toy.v1.NotebookCommand;
import computer.autonet.v1.AccountCommand;
import computer.autonet.v1.AnyCommand;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A kind of process that the program does not have lives in it like its own: its package, its protobuf file and one line in
 * {@code META-INF/services} are all that it needs.
 */
@Timeout(240)
class ToyKindTest {
    private static final SigningKey STRANGER =
            Ed25519Key.ofSeed(Hash.digest("stranger").toArray());

    private static final ObjectMapper JSON = new ObjectMapper();

    private static final HttpClient CLIENT = HttpClient.newHttpClient();

    @TempDir
    private static Path folder;

    private static Genesis genesis;
    private static Node node;

    @BeforeAll
    static void start() throws IOException {
        var owner = Ed25519Key.ofSeed(Hash.digest("owner").toArray()).identity();
        genesis = FirstGenesis.of("toy", 1, new TreeMap<>(Map.of(owner, Amount.ofTokens(1))), owner, List.of());
        node = Node.start(
                NodeConfig.embedded(folder.resolve("node"), 0)
                        .withValue("autonet.http.port", ConfigValueFactory.fromAnyRef(0)),
                genesis,
                new PyTorchTrainer(PyTorchTrainer.defaultCache()));
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    /** What the program prints, one JSON object a line. */
    private List<JsonNode> run(String... arguments) throws IOException {
        List<String> all = new ArrayList<>(List.of(arguments));
        all.add("--json");
        if (all.contains("--as") || all.contains("key")) {
            all.add("--keystore=" + folder.resolve("keys.p12"));
            all.add("--password-file=" + folder.resolve("password"));
        }
        if (!all.contains("key") && !all.contains("verify")) {
            all.add("--gateway=127.0.0.1:" + node.gateway().orElseThrow().getPort());
            all.add("--timeout=60");
        }
        PrintStream before = System.out;
        var bytes = new ByteArrayOutputStream();
        System.setOut(new PrintStream(bytes, true, StandardCharsets.UTF_8));
        int exit;
        try {
            exit = Main.run(all.toArray(String[]::new));
        } finally {
            System.setOut(before);
        }
        String out = bytes.toString(StandardCharsets.UTF_8);
        assertThat(exit).as(String.join(" ", arguments) + "\n" + out).isZero();
        List<JsonNode> lines = new ArrayList<>();
        for (String line : out.lines().filter(l -> l.startsWith("{")).toList()) {
            lines.add(JSON.readTree(line));
        }
        return lines;
    }

    @Test
    void aNewKindIsFoundedActedOnShownWatchedExportedAndVerifiedWithNothingElseChanged() throws Exception {
        Files.writeString(folder.resolve("password"), "a long password\n");
        String alice = run("key", "create", "alice").get(0).get("address").asText();
        String founding = "{'kind': 'notebook', 'action': 'Found', 'body': {'owner': '0x" + alice + "'}}";
        String create = ("{'founding': " + founding + ", 'amount': '0'}").replace('\'', '"');
        String notebook = run("process", "act", "--as", "alice", "account", "Create", create)
                .get(0)
                .get("created")
                .get(0)
                .asText();
        assertThat(notebook).startsWith("notebook:");
        run("process", "act", "--as", "alice", notebook, "Write", "{\"text\": \"first\"}");
        run("process", "act", "--as", "alice", notebook, "Write", "{\"text\": \"second\"}");
        run("process", "act", "--as", "alice", notebook, "Tear", "{\"page\": 1}");

        JsonNode shown = run("process", "show", notebook).get(0);
        assertThat(shown.get("entries").asInt()).isEqualTo(4);
        assertThat(shown.get("pages").toString()).isEqualTo("[{\"key\":2,\"value\":\"second\"}]");

        assertThat(run("process", "watch", "--no-follow", notebook))
                .extracting(entry -> entry.get("events").get(0).asText())
                .containsExactly("Founded", "Written", "Written", "Torn");

        verifyExport("by-command-line");
    }

    private void verifyExport(String name) throws IOException {
        run("export", "--out", folder.resolve(name).toString());
        assertThat(run("verify", folder.resolve(name).toString())
                        .get(0)
                        .path("entries")
                        .asInt())
                .isGreaterThan(1);
    }

    private static JsonNode asked(String path) throws Exception {
        return answered(HttpRequest.newBuilder(url(path)));
    }

    private static URI url(String path) {
        return URI.create("http://127.0.0.1:" + node.http().orElseThrow().getPort() + path);
    }

    private static JsonNode answered(HttpRequest.Builder request) throws Exception {
        HttpResponse<String> response = CLIENT.send(request.build(), BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return JSON.readTree(response.body());
    }

    private static JsonNode submitted(Bytes item) throws Exception {
        return answered(HttpRequest.newBuilder(url("/v1/Submit"))
                        .header("Content-Type", "application/octet-stream")
                        .POST(BodyPublishers.ofByteArray(item.toArray())))
                .path("receipt");
    }

    /** Signs as any library of ANS-104 and protobuf does it, which knows the kind by its protobuf file alone. */
    private static JsonNode act(ProcessId target, String action, com.google.protobuf.Message body, long nonce)
            throws Exception {
        return submitted(Message.sign(
                        STRANGER,
                        genesis.networkId(),
                        target,
                        action,
                        nonce,
                        System.currentTimeMillis() + 60_000,
                        Bytes.of(body.toByteArray()),
                        Optional.empty())
                .raw());
    }

    @Test
    void overHttpItIsFoundedActedOnAtOnceAskedAndWatched() throws Exception {
        var found = NotebookCommand.Found.newBuilder()
                .setOwner(Ids.bytes(STRANGER.identity().address()));
        var create = AccountCommand.Create.newBuilder()
                .setFounding(AnyCommand.newBuilder()
                        .setKind(NotebookKind.NOTEBOOK.number())
                        .setAction("Found")
                        .setBody(found.build().toByteString()))
                .setAmount("0");
        var account = ProcessId.owned(
                Kind.ACCOUNT, genesis.networkId(), STRANGER.identity().address());
        JsonNode created =
                act(account, "Create", create.build(), 1).path("created").path(0);
        var notebook = new ProcessId(
                NotebookKind.NOTEBOOK, Hash.of(created.path("hash").binaryValue()));
        act(
                notebook,
                "Write",
                NotebookCommand.Write.newBuilder().setText("by hand").build(),
                1);

        JsonNode state = asked("/v1/GetProcess?process=" + notebook);
        assertThat(state.path("type").asText()).isEqualTo("autonet.toy.NotebookState");
        assertThat(state.path("decoded").path("pages").path(0).path("value").asText())
                .isEqualTo("by hand");
        var watch = CLIENT.send(
                HttpRequest.newBuilder(url("/v1/Watch?process=" + notebook)).build(), BodyHandlers.ofLines());
        try (Stream<String> lines = watch.body()) {
            assertThat(lines.filter(line -> line.startsWith("data:{"))
                            .limit(2)
                            .toList()
                            .get(1))
                    .contains("\"name\":\"Written\"")
                    .contains("\"text\":\"by hand\"");
        }
        verifyExport("by-http");
    }

    @Test
    void anItemOfAnotherProtocolIsAppliedOnceAndItsReceiptComesAgain() throws Exception {
        var postbox = ProcessId.owned(PostboxKind.POSTBOX, genesis.networkId(), genesis.networkId());
        List<Bytes> letters = Stream.of("one", "two")
                .map(letter -> DataItem.sign(
                                STRANGER,
                                Optional.of(postbox.hash()),
                                Optional.empty(),
                                List.of(new Tag("Data-Protocol", PostboxKind.PROTOCOL)),
                                Bytes.of(letter.getBytes(StandardCharsets.UTF_8)))
                        .raw())
                .toList();
        JsonNode first = submitted(letters.get(0));
        assertThat(submitted(letters.get(1)).path("slot").asText()).isEqualTo("1");
        assertThat(submitted(letters.get(0))).isEqualTo(first);
        assertThat(asked("/v1/GetProcess?process=" + postbox).path("decoded").asText())
                .isEqualTo(Base64.getEncoder().encodeToString("onetwo".getBytes(StandardCharsets.UTF_8)));
        verifyExport("of-items");
    }
}
