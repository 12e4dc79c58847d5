package computer.autonet.cli.train;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.HostPort;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.NetworkInfo;
import computer.autonet.client.RemoteGateway;
import computer.autonet.gateway.http.Browser;
import computer.autonet.ml.folder.ModelFolder;
import computer.autonet.ml.folder.ModelStatement;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.solver.SolverCommand;
import computer.autonet.service.node.NodeKeystore;
import computer.autonet.testkit.Forked;
import computer.autonet.testkit.Local;
import computer.autonet.testkit.Patience;
import computer.autonet.testkit.Printed;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** An owner names trainings on a node in another JVM, and follows, tries and downloads them in the console. */
@Tag("faults")
@Timeout(600)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class OwnerConsoleTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String NAME = "Penguin species";
    private static final List<String> CLASSIFIER = List.of("--label=species", "--rounds=5", "--steps=3");
    private static final List<List<String>> OTHER_MODELS = List.of(
            List.of("--label=species", "--model=trees", "--rounds=1"),
            List.of("--label=body_mass_g", "--model=mlp", "--rounds=1"),
            List.of("--label=body_mass_g", "--model=trees", "--rounds=1"));
    private static final String HEADER =
            "species,island,bill_length_mm,bill_depth_mm,flipper_length_mm,body_mass_g,sex,year";

    /** Complete; with missing values; with an unknown category and NA; and empty but for both labels. */
    private static final List<String> ROWS = List.of(
            "Gentoo,Biscoe,46.1,13.2,211,4500,female,2007",
            "Adelie,Dream,46.5,,192,,,",
            "Adelie,Atlantis,39.1,NA,181,3750,MALE,2009",
            "Adelie,,,,,3750,,");

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    /** The result of {@code train} by project. */
    private final Map<String, JsonNode> trained = new LinkedHashMap<>();

    private Path folder;
    private TrainRuns runs;
    private Forked node;
    private String gateway;
    private String address;
    private String classifier;
    private String confidential;

    @BeforeAll
    void train(@TempDir Path temporary) throws Exception {
        folder = temporary;
        runs = new TrainRuns(folder);
        Printed.by(TrainRuns.words("network", "create", "--out", folder.resolve("net"), "--nodes", "a,b"));
        node = Forked.start(
                folder.resolve("node.txt"),
                List.of(),
                TrainRuns.words(
                        List.of("node", "--auto", "--config", folder.resolve("net/a.node.conf")),
                        List.of("--gateway-port=0", "--http-port=0", "--operator-port=-1")));
        node.await("joined", 90);
        gateway = "--gateway=" + node.await("gateway", 1);
        address = node.await("http", 1);

        classifier = finish(CLASSIFIER, "--name", NAME, "--publish-data");
        for (List<String> model : OTHER_MODELS) {
            finish(model, "--publish-data");
        }
        List<String> members = Stream.of(
                        "solver-1",
                        "solver-2",
                        "solver-3",
                        "coordinator-1",
                        "coordinator-2",
                        "coordinator-3",
                        "aggregator")
                .map(name -> "--member=" + identity("a", name))
                .toList();
        confidential = runs.train("secret", order(OTHER_MODELS.get(0), "--confidential", members))
                .get("project")
                .asText();
    }

    @AfterAll
    void stop() throws InterruptedException {
        if (node != null) {
            node.close();
        }
    }

    private SigningKey key(String keystore, String name) {
        Path network = folder.resolve("net");
        return NodeKeystore.existing(network.resolve(keystore + ".p12"), network.resolve(keystore + ".password"))
                .signer(name);
    }

    private String identity(String keystore, String name) {
        return key(keystore, name).identity().toString();
    }

    private List<Object> order(Object... options) {
        return List.of(
                TrainRuns.PENGUINS,
                List.of(options),
                List.of("--budget=40", "--wait-for-workers", gateway),
                TrainRuns.identity(folder.resolve("net"), "owner", "owner"));
    }

    private String finish(Object... options) throws IOException {
        JsonNode result = runs.train("model-" + trained.size(), order(options));
        trained.put(result.get("project").asText(), result);
        return result.get("project").asText();
    }

    private Path modelOf(String project) {
        return folder.resolve("model-" + List.copyOf(trained.keySet()).indexOf(project));
    }

    private JsonNode predict(Path model, List<String> rows) throws IOException {
        Path csv = Files.writeString(folder.resolve("rows.csv"), HEADER + "\n" + String.join("\n", rows) + "\n");
        return JSON.readTree(Printed.by(TrainRuns.words("predict", model, csv, "--json")))
                .get("predictions");
    }

    /** A download lacks the owner's statistics, on which a row's warning depends. */
    private JsonNode predictWithoutWarnings(Path model) throws IOException {
        JsonNode rows = predict(model, ROWS);
        rows.forEach(row -> ((ObjectNode) row).remove("warning"));
        return rows;
    }

    private HttpResponse<byte[]> get(String path) throws IOException, InterruptedException {
        return http.send(
                HttpRequest.newBuilder(URI.create(address + path)).build(), HttpResponse.BodyHandlers.ofByteArray());
    }

    private HttpResponse<byte[]> download(String project) throws IOException, InterruptedException {
        return get("/v1/models/" + ProcessId.parse(project).hash().toHex());
    }

    private JsonNode inferRow(String project, Map<String, String> cells) throws IOException, InterruptedException {
        ProcessId id = ProcessId.parse(project);
        ObjectNode request = JSON.createObjectNode();
        request.putObject("project")
                .put("kind", id.kind().number())
                .put("hash", id.hash().toArray());
        cells.forEach((column, value) ->
                request.withArray("cells").addObject().put("column", column).put("value", value));
        HttpRequest post = HttpRequest.newBuilder(URI.create(address + "/v1/InferRow"))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(request.toString()))
                .build();
        return JSON.readTree(
                http.send(post, HttpResponse.BodyHandlers.ofString()).body());
    }

    @Test
    void http17ARowIsPredictedExactlyAsPredictDoes() throws Exception {
        List<String> header = List.of(HEADER.split(",", -1));
        for (String project : trained.keySet()) {
            List<String> columns = JSON.readTree(
                            get("/v1/GetModelAccess?project=" + project).body())
                    .get("columns")
                    .findValuesAsText("name");
            assertThat(columns).hasSize(7);
            JsonNode expected = predict(modelOf(project), ROWS);
            for (int row = 0; row < ROWS.size(); row++) {
                String[] values = ROWS.get(row).split(",", -1);
                JsonNode answer = inferRow(
                        project,
                        columns.stream().collect(Collectors.toMap(name -> name, name -> values[header.indexOf(name)])));
                JsonNode local = expected.get(row);
                if (local.has("class")) {
                    assertThat(answer.path("prediction")).as("%s", answer).isEqualTo(local.get("class"));
                    assertThat(answer.get("classes").findValues("probability").stream()
                                    .map(JsonNode::floatValue))
                            .containsExactlyInAnyOrderElementsOf(local.get("probabilities")
                                    .valueStream()
                                    .map(JsonNode::floatValue)
                                    .toList());
                } else {
                    assertThat(answer.path("prediction").asDouble())
                            .as("%s", answer)
                            .isEqualTo(local.get("value").asDouble());
                }
            }
        }
    }

    @Test
    void http17BadCellsAreExplainedWithoutTheNodesPaths() throws Exception {
        JsonNode unknown = inferRow(classifier, Map.of("island", "\"Atl,an\ntis"));
        assertThat(unknown.get("notes").toString()).contains("island").doesNotContain("/", "part-");
        JsonNode text = inferRow(classifier, Map.of("bill_length_mm", "long"));
        assertThat(text.get("code").asText()).isEqualTo("INVALID_ARGUMENT");
        assertThat(text.get("detail").asText())
                .startsWith("column 'bill_length_mm': 'long'")
                .doesNotContain("/", "part-");
        assertThat(inferRow(classifier, Map.of("sex", "ustar\0")).get("detail").asText())
                .contains("NUL");
        assertThat(inferRow(classifier, Map.of("beak", "1")).get("detail").asText())
                .contains("'beak' is unknown");
        assertThat(inferRow(classifier, Map.of("sex", "x".repeat(1_001)))
                        .get("detail")
                        .asText())
                .contains("more than 1000 characters");
    }

    @Test
    void http16TheDownloadIsTheFolderThatTrainWrites() throws Exception {
        for (String project : trained.keySet()) {
            Path zip = Files.write(
                    folder.resolve("download.zip"), download(project).body());
            try (var archive = new ZipFile(zip.toFile());
                    Stream<Path> written = Files.list(modelOf(project))) {
                List<String> names = written.map(file -> file.getFileName().toString())
                        .filter(name -> !name.equals("report.html") && !name.equals(ModelFolder.STATISTICS))
                        .toList();
                assertThat(archive.stream().map(ZipEntry::getName)).containsExactlyInAnyOrderElementsOf(names);
                for (String name : names) {
                    byte[] content =
                            archive.getInputStream(archive.getEntry(name)).readAllBytes();
                    if (name.equals("README.md")) {
                        assertThat(new String(content, UTF_8)).contains(project, "on the validation set");
                    } else if (name.equals(ModelStatement.FILE)) {
                        assertThat(Printed.by("verify", zip.toString())).contains("it was downloaded");
                    } else {
                        assertThat(modelOf(project).resolve(name)).hasBinaryContent(content);
                    }
                }
            }
            assertThat(predictWithoutWarnings(zip)).isEqualTo(predictWithoutWarnings(modelOf(project)));
        }
        byte[] whole = download(classifier).body();
        Path cut = Files.write(folder.resolve("cut.zip"), Arrays.copyOf(whole, whole.length / 2));
        assertThatThrownBy(() -> ModelFolder.read(cut)).hasMessageContaining("truncated or damaged");
    }

    @Test
    void http16AbandonedDownloadsGiveTheirPlacesBack() throws Exception {
        URI model = URI.create(
                address + "/v1/models/" + ProcessId.parse(classifier).hash().toHex());
        HttpRequest head = HttpRequest.newBuilder(model)
                .method("HEAD", HttpRequest.BodyPublishers.noBody())
                .build();
        for (int i = 0; i < 3; i++) {
            try (var socket = new Socket(model.getHost(), model.getPort())) {
                String request = "GET " + model.getPath() + " HTTP/1.1\r\nHost: " + model.getAuthority() + "\r\n\r\n";
                socket.getOutputStream().write(request.getBytes(UTF_8));
            }
            awaitSuccess(head);
        }
        awaitSuccess(HttpRequest.newBuilder(model).build());
    }

    private void awaitSuccess(HttpRequest request) {
        Patience.await(
                "a free place",
                30,
                () -> http.sendAsync(request, HttpResponse.BodyHandlers.discarding())
                                .join()
                                .statusCode()
                        == 200);
    }

    @Test
    void http14AProjectWithoutANameIsListedByItsKindOfModel() {
        Patience.await(
                "the list",
                30,
                () -> http.sendAsync(
                                HttpRequest.newBuilder(URI.create(address + "/v1/ListProjects?search=regression"))
                                        .build(),
                                HttpResponse.BodyHandlers.ofString())
                        .join()
                        .body()
                        .contains("Table regression"));
    }

    @Test
    void http16AConfidentialProjectGivesNoModelColumnsOrPredictions() throws Exception {
        assertThat(JSON.readTree(download(confidential).body()).get("code").asText())
                .isEqualTo("MODEL_CONFIDENTIAL");
        assertThat(inferRow(confidential, Map.of()).get("code").asText()).isEqualTo("MODEL_CONFIDENTIAL");
        JsonNode access =
                JSON.readTree(get("/v1/GetModelAccess?project=" + confidential).body());
        assertThat(access.get("columns")).isEmpty();
        assertThat(access.get("target").asText()).isEmpty();
    }

    @Test
    void anotherNameContinuesTheSameProjectWhichKeepsItsName() {
        assertThat(Printed.by(runs.command("again", order(CLASSIFIER, "--name=Other", "--publish-data", "--detach"))))
                .contains(classifier, "--name is ignored", "name       " + NAME);
        assertThat(Printed.by("project", "list", gateway))
                .contains(NAME, "train trees ")
                .doesNotContain("Other");
        assertThat(Printed.by("project", "show", classifier, gateway)).contains(NAME + "\n");
    }

    /** Two solvers stake, and no worker trains for them. */
    private void joinIdleSolvers(String project) {
        HostPort at = HostPort.parse(gateway.replace("--gateway=", ""));
        try (RemoteGateway remote = RemoteGateway.at(at, Duration.ofMinutes(1))) {
            var client = new NetworkClient(remote);
            NetworkInfo network = Local.await(client.network(), 60);
            var stake = ProjectCommand.Join.stake(
                    ProcessId.parse(project), Role.SOLVER, Amount.ofTokens(1_000), network.nowMillis());
            var capacity = new SolverCommand.Declare(1, List.of(ProcessId.parse(project)));
            for (String name : List.of("solver-1", "solver-2")) {
                SigningKey solver = key("b", name);
                Hash owner = solver.identity().address();
                Local.await(client.submit(solver, network.owned(Kind.SOLVER, owner), capacity), 60);
                Local.await(client.submit(solver, network.owned(Kind.ACCOUNT, owner), stake), 60);
            }
        }
    }

    @Test
    void http15AnOwnerFollowsTriesAndDownloadsInABrowser() throws Exception {
        Browser.assumeInstalled();
        List<Object> unstaffed = order(
                CLASSIFIER,
                "--name=<b>Five</b> solvers",
                "--solvers=5",
                "--phase-seconds=3600",
                "--publish-data",
                "--detach");
        String waiting = runs.train("waiting", unstaffed).get("project").asText();
        Path zip = folder.resolve("browser.zip");

        String said = Browser.run(
                "/console-owner.mjs",
                () -> joinIdleSolvers(waiting),
                address,
                Browser.screenshots("owner"),
                zip.toString(),
                classifier,
                waiting,
                confidential);

        assertThat(said).endsWith("passed\n");
        JsonNode local = predict(zip, List.of(ROWS.get(1))).get(0);
        double probability = local.get("probabilities")
                .valueStream()
                .mapToDouble(JsonNode::asDouble)
                .max()
                .orElseThrow();
        JsonNode participants = Objects.requireNonNull(trained.get(classifier)).get("participants");
        BigDecimal earned = participants.findValuesAsText("earned").stream()
                .map(BigDecimal::new)
                .reduce(BigDecimal.ZERO, BigDecimal::add);
        var paid = earned.movePointRight(Amount.DECIMALS).toBigIntegerExact();
        assertThat(said.lines())
                .contains(
                        "rounds 5 of 5, spent " + paid,
                        String.format(
                                Locale.ROOT,
                                "predicted %s %.2f%%",
                                local.get("class").asText(),
                                100 * probability),
                        "error Column 'bill_length_mm': 'long' is not a finite number; write a number, or leave the cell empty.",
                        "remaining 40 ATN",
                        "owner spent " + paid,
                        "awaited "
                                + Stream.of(identity("b", "solver-1"), identity("b", "solver-2"))
                                        .sorted()
                                        .collect(Collectors.joining(",")));
    }
}
