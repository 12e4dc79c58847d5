package computer.autonet.gateway.http;

import static computer.autonet.gateway.Settlers.ADA;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.client.NetworkClient;
import computer.autonet.codec.Ids;
import computer.autonet.codec.KnownVersions;
import computer.autonet.gateway.Settlers;
import computer.autonet.ml.training.DispatchingTrainer;
import computer.autonet.port.training.BlobRef;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.project.PhaseTimes;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.service.node.Node;
import computer.autonet.service.settings.Settings;
import computer.autonet.testkit.FirstGenesis;
import computer.autonet.testkit.Local;
import computer.autonet.testkit.Patience;
import computer.autonet.v1.InferRowRequest;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a node does not give away or open. */
@Tag("integration")
class ModelRefusalsTest {
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private static ProcessId foundTableModel(NetworkClient client, int parameters, int frozenBlobs) {
        Map<String, BlobRef> frozen = IntStream.range(0, frozenBlobs)
                .boxed()
                .collect(Collectors.toMap(
                        i -> "base-" + i, i -> new BlobRef(new BlobId(Hash.digest("" + i)), 32 << 20)));
        var schema = new ExampleSchema(new ExampleSchema.Features(2, List.of()), new ExampleSchema.Classes(2));
        var manifest = new ModelManifest("mlp", schema, Map.of(), frozen, Map.of(), parameters, 10);
        var terms = new ProjectTerms(
                "table",
                new TrainingPlan(manifest, 1, 10, 16, 3_000).toRecipe(),
                BlobId.of(new byte[] {1}),
                3,
                Amount.ofTokens(10),
                2,
                3,
                3,
                List.of(),
                2,
                PhaseTimes.each(600_000),
                false);
        var create = new AccountCommand.Create(
                new ProjectCommand.Found(ADA.identity(), terms), Amount.ofTokens(1), Asset.ATN);
        ProcessId account = Local.await(client.network(), 60)
                .owned(Kind.ACCOUNT, ADA.identity().address());
        ProcessId project =
                Local.await(client.submit(ADA, account, create), 60).created().get(0);
        Patience.await(
                "the project",
                10,
                () -> Local.await(client.project(project).handle((state, failure) -> failure == null), 60));
        return project;
    }

    private String answer(HttpRequest.Builder request) throws IOException, InterruptedException {
        return http.send(request.build(), HttpResponse.BodyHandlers.ofString()).body();
    }

    @Test
    void http17ANodeWithoutFreeInferencePredictsNoRowAndNoNodeOpensALargeModel(@TempDir Path folder) throws Exception {
        var settings = Settings.load(
                ConfigFactory.parseString("autonet.http.port = 0, autonet.gateway.free-inference = false"),
                Map.of("data-dir", folder.toString(), "gateway.port", 0, "operator.port", -1),
                Map.of());
        var genesis = FirstGenesis.of(
                "models",
                KnownVersions.latest(),
                1,
                Tables.copyOf(Map.of(ADA.identity(), Amount.ofTokens(100))),
                Tables.empty(),
                Settlers.BOB.identity(),
                List.of());
        try (Node node = Node.start(settings, genesis, DispatchingTrainer.withThreads(1))) {
            node.joined().toCompletableFuture().join();
            ProcessId small = foundTableModel(node.client(), 10, 0);
            ProcessId fineTuned = foundTableModel(node.client(), 11_000_000, 0);
            ProcessId large = foundTableModel(node.client(), 10, 5);
            String api = "http://127.0.0.1:" + node.http().orElseThrow().getPort() + "/v1/";
            Function<String, HttpRequest.Builder> to = path -> HttpRequest.newBuilder(URI.create(api + path));
            String row = HttpJson.write(
                    InferRowRequest.newBuilder().setProject(Ids.toProto(small)).build());

            assertThat(answer(to.apply("GetModelAccess?project=" + small)))
                    .contains("does not run models for free")
                    .doesNotContain("too large");
            assertThat(answer(to.apply("InferRow")
                            .header("Content-Type", "application/json")
                            .POST(HttpRequest.BodyPublishers.ofString(row))))
                    .contains("NOT_AUTHORISED");
            assertThat(answer(to.apply("models/" + small.hash().toHex()))).contains("NO_SUCH_MODEL");
            assertThat(answer(to.apply("GetModelAccess?project=" + fineTuned))).doesNotContain("too large");
            assertThat(answer(to.apply("GetModelAccess?project=" + large))).contains("too large");
            assertThat(answer(to.apply("models/" + large.hash().toHex()))).contains("too large");
        }
    }
}
