package computer.autonet.cli.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.base.BlobId;
import computer.autonet.client.GatewayApi;
import computer.autonet.engine.work.Town;
import computer.autonet.ml.weights.Safetensors;
import computer.autonet.port.training.TrainableModel;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.terminal.Connector;
import computer.autonet.terminal.GatewayAddress;
import computer.autonet.terminal.GatewayOptions;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.terminal.profile.ProfileStore;
import computer.autonet.testkit.VirtualValidators;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

@org.junit.jupiter.api.Tag("faults")
class VerifiedLayerTest {
    @Test
    void aVerifyingClientCutsALayerFromTheWholeModel(@TempDir Path profiles, @TempDir Path out) throws IOException {
        try (var town = new Town(1, 2, 3)) {
            new VirtualValidators(town.network, List.of(Town.key(13), Town.key(14))).certify();
            var store = new ProfileStore(profiles);
            Files.writeString(store.createFolder("lab").resolve("profile.json"), "{\"gateway\":\"a.test:1\"}");
            GatewayAddress place = GatewayAddress.of(store, store.read("lab"));
            var serving = (GatewayApi) Proxy.newProxyInstance(
                    getClass().getClassLoader(),
                    new Class<?>[] {GatewayApi.class},
                    (proxy, method, arguments) -> method.getName().equals("serves")
                            ? CompletableFuture.completedFuture(true)
                            : method.invoke(town.network.gateway(), arguments));
            Connector connector = (unused, timeout) -> place.session(serving, timeout, town.network.clock, () -> {});
            byte[] model = Parameters.of(new float[] {1, 2, 3, 4, 5}).encode();
            BlobId id = town.network.result(town.client.putBlob(Town.key(0), model));
            var output = new OutputOptions();
            output.command = new CommandLine(CommandLine.Model.CommandSpec.create()).getCommandSpec();
            Path file = out.resolve("layer");

            long fetched = FileTransfer.run(new GatewayOptions(), connector, output, (session, transfer) -> {
                transfer.tensors(id, layout(2), "head", file);
                return transfer.movedBytes();
            });

            assertThat(fetched).isEqualTo(model.length);
            assertThat(Safetensors.read(ByteBuffer.wrap(Files.readAllBytes(file)))
                            .tensor("head.bias", 2)
                            .values())
                    .containsExactly(4, 5);
            assertThatThrownBy(() -> FileTransfer.run(
                            new GatewayOptions(),
                            connector,
                            output,
                            (session, transfer) -> transfer.tensors(id, layout(3), "head", file)))
                    .hasMessageContaining("BLOB_TOO_SHORT");
            assertThat(out.toFile().list()).containsExactly("layer");
        }
    }

    private static List<TrainableModel.TensorShape> layout(int outputs) {
        return List.of(
                new TrainableModel.TensorShape("hidden.bias", List.of(3)),
                new TrainableModel.TensorShape("head.bias", List.of(outputs)));
    }
}
