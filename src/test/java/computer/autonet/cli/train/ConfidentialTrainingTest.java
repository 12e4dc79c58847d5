package computer.autonet.cli.train;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import computer.autonet.app.Main;
import computer.autonet.app.demo.TinyTask;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Durations;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.client.Subscription;
import computer.autonet.client.market.MarketClient;
import computer.autonet.codec.Ids;
import computer.autonet.codec.KnownVersions;
import computer.autonet.engine.market.PublishedModels;
import computer.autonet.engine.work.Town;
import computer.autonet.engine.work.training.replay.RoundAuditor;
import computer.autonet.ml.folder.ModelFolder;
import computer.autonet.ml.inference.MarketModelLoader;
import computer.autonet.ml.inference.ModelLoader;
import computer.autonet.ml.training.DispatchingTrainer;
import computer.autonet.port.training.SavedModel;
import computer.autonet.protocol.court.CourtEvent;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.project.ContestedWork;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.service.node.Node;
import computer.autonet.service.predict.RemoteModel;
import computer.autonet.testkit.LocalModels;
import computer.autonet.testkit.Patience;
import computer.autonet.testkit.Printed;
import computer.autonet.testkit.SingleNode;
import computer.autonet.testkit.TinyGrpo;
import computer.autonet.testkit.TinyLlama;
import computer.autonet.v1.InferRequest;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code train --confidential} against a real node, whose workers join every project of the owner. */
@Tag("faults")
@Timeout(300)
class ConfidentialTrainingTest {
    private static final int OWNER = StaffedNode.OWNER;
    private static final int STRANGER = StaffedNode.STRANGER;
    private static final List<String> PLANTED = List.of("plantedcolumn", "PlantedCategory", "PlantedClass");

    @TempDir
    Path folder;

    private String gateway = "";
    private String settings = "";

    private List<Object> as(int person) {
        return TrainRuns.identity(folder, "keys", "p" + person);
    }

    private List<Object> order(Object... options) {

        return List.of(
                List.of(options), "--budget=60", "--wait-for-workers", StaffedNode.members(), gateway, as(OWNER));
    }

    private String refused(Object... words) {
        return SingleNode.refused(TrainRuns.words(List.of(words), gateway));
    }

    private String printed(Object... words) {
        return Printed.by(TrainRuns.words(List.of(words), gateway));
    }

    private void onNode(Law law, StaffedNode.Steps steps) throws Exception {
        new StaffedNode(folder, settings, Optional.empty()).run(law, node -> {
            gateway = StaffedNode.gateway(node);
            steps.run(node);
        });
    }

    private static void awaitEvent(Node node, String process, Class<?> event) {
        var seen = new CompletableFuture<Boolean>();
        try (Subscription watch = node.client().watch(ProcessId.parse(process), 0, entry -> {
            if (entry.draft().events().stream().anyMatch(event::isInstance)) {
                seen.complete(true);
            }
        })) {
            Town.get(seen);
        }
    }

    private Path plantedTable() throws IOException {
        return Files.writeString(
                folder.resolve("planted.csv"),
                Files.readString(Path.of(TrainRuns.PENGUINS))
                        .replace("island", "plantedcolumn")
                        .replace("Biscoe", "PlantedCategory")
                        .replace("Gentoo", "PlantedClass"));
    }

    /** Those of the texts that occur in the node's journal and blobs, or in the export of this run. */
    private List<String> leaked(JsonNode run, List<String> secrets) throws IOException {
        Set<String> found = new HashSet<>();
        for (Path root :
                List.of(folder.resolve("node"), Path.of(run.get("export").asText()))) {
            try (Stream<Path> files = Files.walk(root)) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    try {
                        String content = Files.readString(file, StandardCharsets.ISO_8859_1);
                        secrets.stream().filter(content::contains).forEach(found::add);
                    } catch (NoSuchFileException replaced) {
                        // The node is running, and renames its temporary files.
                    }
                }
            }
        }
        return secrets.stream().filter(found::contains).toList();
    }

    /** The planted names, the header of any parameters, and the end of each vector of a saved model. */
    private List<String> secrets(String name) {
        SavedModel model = ModelFolder.read(folder.resolve(name));
        Stream<String> ends = Stream.concat(Stream.of(model.parameters().encode()), model.frozen().values().stream())
                .map(bytes -> new String(bytes, bytes.length - 32, 32, StandardCharsets.ISO_8859_1))
                .filter(end -> end.chars().distinct().count() > 8);
        return Stream.of(PLANTED.stream(), Stream.of("ATNP\1"), ends)
                .flatMap(Function.identity())
                .toList();
    }

    private void assertPrivateAndVerified(JsonNode run, String name) throws IOException {
        assertThat(leaked(run, secrets(name))).isEmpty();
        assertThat(Main.run("verify", run.get("export").asText())).isZero();
    }

    private void assertResumesToTheSameModel(JsonNode run, String name) throws IOException {
        new TrainRuns(folder).train("resumed", "--resume", run.get("project").asText(), gateway, as(OWNER));
        SavedModel first = ModelFolder.read(folder.resolve(name));
        SavedModel again = ModelFolder.read(folder.resolve("resumed"));
        assertThat(again.manifest()).isEqualTo(first.manifest());
        assertThat(again.id()).isEqualTo(first.id());
    }

    @Test
    void owned25OnlyTheOwnerGetsAModelThatIsAsGoodAsAPublicOne() throws Exception {
        onNode(KnownVersions.latest(), node -> {
            var runs = new TrainRuns(folder);
            List<Object> job = order(plantedTable(), "--label=species", "--rounds=2");
            JsonNode run = runs.train("model", job);
            String project = run.get("project").asText();
            assertPrivateAndVerified(run, "model");
            new TrainRuns(folder).assertReproduced("model", plantedTable());
            assertResumesToTheSameModel(run, "model");
            assertThat(runs.train("again", job, "--confidential").get("project"))
                    .isEqualTo(run.get("project"));

            Path file = folder.resolve("model.bin");
            printed("model", "get", project, "--out", file, as(OWNER));
            assertThat(BlobId.of(Files.readAllBytes(file)))
                    .isEqualTo(ModelFolder.read(folder.resolve("model")).id());
            assertOthersAreRefused(node, project);

            JsonNode open = runs.train("open", job, "--publish-model");
            assertThat(leaked(open, secrets("open"))).isEqualTo(secrets("open"));
            assertThat(run.at("/metrics/accuracy").asDouble())
                    .isGreaterThan(0.9)
                    .isGreaterThan(open.at("/metrics/accuracy").asDouble() - 0.05);
        });
    }

    private void assertOthersAreRefused(Node node, String project) {
        Path out = folder.resolve("refused.safetensors");
        assertThat(List.of(
                        refused("train", "--resume", project, "--out", folder.resolve("refused")),
                        refused("train", "--resume", project, "--out", folder.resolve("refused"), as(STRANGER)),
                        refused("model", "get", project, "--out", out),
                        refused("model", "get", project, "--out", out, "--layer=output", as(OWNER)),
                        refused("infer", "--project", project, "--input", TrainRuns.PENGUINS),
                        refused("market", "create", "--project", project, "--court=12345678", as(STRANGER))))
                .allMatch(message -> message.contains("MODEL_CONFIDENTIAL"));
        var request = InferRequest.newBuilder()
                .setProject(Ids.toProto(ProcessId.parse(project)))
                .addInputs(RemoteModel.sample(new float[1]));
        assertThat(node.api().infer(request.build()).toCompletableFuture())
                .failsWithin(Duration.ofMinutes(1))
                .withThrowableOfType(ExecutionException.class)
                .withMessageContaining("MODEL_CONFIDENTIAL");
    }

    @Test
    void owned23ASearchOfTreesAndItsContinuationStayEncrypted() throws Exception {
        onNode(KnownVersions.latest(), node -> {
            var runs = new TrainRuns(folder);
            List<Object> job = order(plantedTable(), "--label=species", "--rounds=1", "--confidential");

            JsonNode search = runs.train("best", job, "--model=trees", "--search=2");
            JsonNode more = runs.train("more", job, "--from", folder.resolve("best"));

            assertThat(more.at("/metrics/accuracy").asDouble()).isGreaterThan(0.9);
            assertPrivateAndVerified(search, "best");
            assertPrivateAndVerified(more, "more");
            runs.assertReproduced("best", plantedTable());
            runs.assertReproduced("more", plantedTable(), "--from", folder.resolve("best"));
        });
    }

    @Test
    void owned23AnEnvironmentStaysEncrypted() throws Exception {
        onNode(KnownVersions.latest(), node -> {
            Path environment = Files.writeString(
                    folder.resolve("secret.lua"), "-- " + PLANTED.get(0) + "\n" + TinyGrpo.LARGEST_DIGIT);
            Path base = TinyTask.writeModel(folder.resolve("base"));
            List<Object> job =
                    order("--environment", environment, "--model", base, "--tasks=48", "--rounds=1", "--steps=4");

            JsonNode run = new TrainRuns(folder).train("model", job, "--confidential");

            assertThat(run.at("/rounds/0/accepted").asInt()).isEqualTo(3);
            assertPrivateAndVerified(run, "model");
            assertResumesToTheSameModel(run, "model");
        });
    }

    private void assertSoldAsSaved(Node node, JsonNode run) throws IOException {
        String id = new ObjectMapper()
                .readTree(printed(
                        "market", "create", "--project", run.get("project").asText(), "--json", as(OWNER)))
                .get("market")
                .asText();
        Bytes request = Bytes.of("{\"prompt\":\"To be\",\"max_tokens\":4}".getBytes(StandardCharsets.UTF_8));
        try (var sold = new PublishedModels(new MarketModelLoader(node.trainer(), 1), Optional.of(Town.key(1)));
                var saved = ModelLoader.cpu(1).sold(ModelFolder.read(folder.resolve("model")))) {
            assertThat(sold.answer(new MarketClient(node.client(), ProcessId.parse(id)), 1, request, 100, () -> false))
                    .isEqualTo(saved.answer(request, 100, () -> false));
        }
    }

    @Test
    void owned23FrozenWeightsStayEncryptedAndMembersStillReplay() throws Exception {
        onNode(KnownVersions.latest(), node -> {
            Path text = Files.writeString(folder.resolve("text"), "To be, or not to be. ".repeat(100));
            Path base = TinyLlama.write(folder.resolve("base"));

            JsonNode run = new TrainRuns(folder)
                    .train(
                            "model",
                            order(text, "--model", base, "--rounds=1", "--batch=1", "--steps=8"),
                            "--confidential");

            assertThat(run.at("/rounds/0/accepted").asInt()).isEqualTo(3);
            new TrainRuns(folder).assertReproduced("model", text, "--base", base);
            assertThat(secrets("model")).hasSizeGreaterThan(PLANTED.size() + 2);
            assertPrivateAndVerified(run, "model");
            assertResumesToTheSameModel(run, "model");
            assertSoldAsSaved(node, run);
            Path tensors = folder.resolve("adapter.safetensors");
            printed("model", "get", run.get("project").asText(), "--out", tensors, as(OWNER));
            assertThat(tensors).hasSameBinaryContentAs(folder.resolve("model/model.safetensors"));
            ProcessId task = Town.get(node.client()
                            .state(ProcessId.parse(run.get("project").asText()), ProjectState.Founded.class))
                    .orElseThrow()
                    .summaries()
                    .get(0)
                    .task()
                    .orElseThrow();
            Identity solver = Town.key(1).identity();
            assertThat(printed("task", "repeat", task, "--solver", solver, "--json", as(OWNER)))
                    .contains("\"repeats\":true");
            assertThat(new RoundAuditor(node.client(), DispatchingTrainer.withThreads(1), Town.key(2))
                            .findFault(ContestedWork.update(task, solver)))
                    .isEmpty();
        });
    }

    @Test
    void owned23ASelfSupervisedEncoderStaysEncryptedAndIsMeasuredInEachRound() throws Exception {
        onNode(KnownVersions.latest(), node -> {
            Path images = LocalModels.images(folder.resolve("images"));
            List<Object> job = order(images, "--model=jepa", "--image-size=10", "--rounds=1", "--steps=2", "--batch=2");

            JsonNode run = new TrainRuns(folder).train("model", job, "--confidential");

            assertThat(run.at("/rounds/0/accepted").asInt()).isEqualTo(3);
            assertThat(run.at("/rounds/0/spread").asDouble()).isPositive();
            assertPrivateAndVerified(run, "model");
        });
    }

    @Test
    void owned24ACourtWithOutsidersIsRefusedBeforeFunding() throws Exception {
        onNode(KnownVersions.latest(), node -> {
            String court = new ObjectMapper()
                    .readTree(printed("court", "create", "--name=replay", "--json", as(STRANGER)))
                    .get("court")
                    .asText();
            awaitEvent(node, court, CourtEvent.Begun.class);
            printed("court", "enlist", court, 500, as(STRANGER));
            awaitEvent(node, court, CourtEvent.Enlisted.class);

            assertThat(SingleNode.refused(new TrainRuns(folder)
                            .command(
                                    "model",
                                    order(TrainRuns.PENGUINS, "--label=species", "--confidential", "--court", court))))
                    .contains("COURT_UNFIT", Town.key(STRANGER).identity().brief());
            assertThat(printed("project", "list")).doesNotContain("project:");
        });
    }

    @Test
    void anOrderWithAPublicModelIsAnotherThanAnEncryptedOneAndNeitherIsPaidTwice() throws Exception {
        onNode(KnownVersions.latest(), node -> {
            var runs = new TrainRuns(folder);
            List<Object> job = order(TrainRuns.PENGUINS, "--label=species", "--rounds=1", "--detach");
            JsonNode open = runs.train("model", job, "--publish-model").get("project");
            JsonNode encrypted = runs.train("model", job, "--confidential").get("project");

            assertThat(encrypted).isNotEqualTo(open);
            assertThat(runs.train("model", job, "--publish-model").get("project"))
                    .isEqualTo(open);
            assertThat(runs.train("model", job).get("project")).isEqualTo(encrypted);
        });
    }

    @Test
    void owned21TheOptionNeedsMembers() {
        assertThat(SingleNode.refused("train", TrainRuns.PENGUINS, "--confidential"))
                .contains("add --member");
    }

    /** The size of each file under a folder whose name matches. Unlike a walk, this tolerates concurrent deletions. */
    private static Map<String, Long> sizes(File root, String pattern) {
        Map<String, Long> sizes = new HashMap<>();
        for (File file : Objects.requireNonNullElse(root.listFiles(), new File[0])) {
            if (file.isDirectory()) {
                sizes.putAll(sizes(file, pattern));
            } else if (file.getName().matches(pattern)) {
                sizes.put(file.getName(), file.length());
            }
        }
        return sizes;
    }

    private static long total(Map<String, Long> sizes) {
        return sizes.values().stream().mapToLong(Long::longValue).sum();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void retain08AfterTheAnnouncedTimeUnderAThirdIsKeptAndTheProjectStillVerifies(boolean confidential)
            throws Exception {
        settings = "autonet { blobs.retention = 3s, overlay.sweep-every = 1s }";
        onNode(KnownVersions.latest(), node -> {
            var runs = new TrainRuns(folder);
            List<Object> access = confidential
                    ? order("--confidential")
                    : List.of("--budget=60", "--publish-data", "--wait-for-workers", gateway, as(OWNER));
            String launch = Printed.by(
                    runs.command("launch", TrainRuns.PENGUINS, "--label=species", "--model=auto", "--detach", access));
            assertThat(launch).contains("are deleted " + Durations.format(3_000) + " after the project is settled");
            String project =
                    Town.get(node.client().processes(Kind.PROJECT)).get(0).toString();
            File blobs = folder.resolve("node/blobs").toFile();
            Map<String, Long> written = new HashMap<>();
            Patience.await("pruning", 120, () -> {
                sizes(blobs, "[0-9a-f]{64}").forEach((id, size) -> written.merge(id, size, Math::max));
                return !node.metrics().scrape().contains("outcome=\"pruned\"} 0.0");
            });
            long kept = total(sizes(blobs, "[0-9a-f]{64}"));
            System.out.printf("confidential %s: %,d of %,d blob bytes are kept%n", confidential, kept, total(written));
            assertThat(3 * kept).isLessThan(total(written));

            JsonNode run = runs.train("model", "--resume", project, gateway, as(OWNER));
            assertThat(Main.run("verify", run.get("export").asText())).isZero();
            assertThat(Printed.by("predict", folder.resolve("model").toString(), TrainRuns.PENGUINS))
                    .contains("Gentoo");
            printed("export", "--out", folder.resolve("all"));
            assertThat(Main.run("verify", folder.resolve("all").toString())).isZero();
            assertThat(node.metrics().scrape()).contains("autonet_blobs_lost 0.0");
            String lost = sizes(blobs, "[0-9a-f]{64}").keySet().iterator().next();
            Files.delete(blobs.toPath().resolve(lost.substring(0, 2)).resolve(lost));
            Patience.await("the scrub", 30, () -> node.metrics().scrape().contains("autonet_blobs_lost 1.0"));
            if (confidential) {
                Patience.await(
                        "erasure",
                        90,
                        () -> sizes(folder.resolve("work").toFile(), ".*").isEmpty());
            }
        });
    }

    @Test
    void retain08ARepeatedTrainingKeepsTheExportedBlobsThatTheNetworkNoLongerHas() throws Exception {
        onNode(KnownVersions.latest(), node -> {
            var runs = new TrainRuns(folder);
            List<Object> job = order(TrainRuns.PENGUINS, "--label=species", "--rounds=1");
            JsonNode run = runs.train("model", job);
            var state = (ProjectState.Founded) Town.get(node.client()
                            .project(ProcessId.parse(run.get("project").asText())))
                    .state();
            String shard =
                    state.terms().ownerData().orElseThrow().shards().get(0).toString();
            Files.delete(
                    folder.resolve("node/blobs").resolve(shard.substring(0, 2)).resolve(shard));

            String export = runs.train("model", job).get("export").asText();

            assertThat(Path.of(export, "blobs", shard)).isNotEmptyFile();
            assertThat(Main.run("verify", export)).isZero();
        });
    }
}
