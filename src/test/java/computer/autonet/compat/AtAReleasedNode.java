package computer.autonet.compat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.typesafe.config.Config;
import computer.autonet.codec.GenesisCodec;
import computer.autonet.ml.training.DispatchingTrainer;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.service.node.Node;
import computer.autonet.service.settings.Settings;
import computer.autonet.testkit.Local;
import computer.autonet.testkit.Printed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;

/** A test that starts a node from a release's data folder, and runs commands as the network's owner. */
abstract class AtAReleasedNode {
    @TempDir
    Path folder;

    /** Returns the node's settings. The files of {@code network create --host} move to where the other recordings have them. */
    final Path unpackNode(Released release) throws IOException, InterruptedException {
        release.unpack("node", folder);
        if (Files.exists(folder.resolve("network"))) {
            Path network = Files.move(folder.resolve("network"), folder.resolve("net"));
            Files.move(network.resolve("a.data"), folder.resolve("data"));
            Path owner = folder.resolve("op/.autonet/profiles/owner");
            JsonNode profile =
                    new ObjectMapper().readTree(owner.resolve("profile.json").toFile());
            Files.move(owner.resolve(profile.required("keystore").asText()), network.resolve("owner.p12"));
            Files.move(owner.resolve(profile.required("passwordFile").asText()), network.resolve("owner.password"));
        }
        return settings("net");
    }

    /** The recorded settings have relative paths and default ports. */
    final Path settings(String genesisFolder) throws IOException {
        return Files.writeString(folder.resolve("node.conf"), """
                autonet {
                  genesis = "%s"
                  data-dir = "%s"
                  gateway.port = 0, operator.port = -1, http.port = 0, metrics.port = 0, cluster.port = 0
                }
                """.formatted(
                        folder.resolve(genesisFolder).resolve("genesis.json"), folder.resolve("data")));
    }

    static Node start(Path settings) throws IOException {
        Config config = Settings.load(Settings.parseFile(settings), Map.of(), Map.of());
        Genesis genesis = GenesisCodec.fromJson(Files.readString(Path.of(config.getString("autonet.genesis"))));
        Node node = Node.start(config, genesis, DispatchingTrainer.withThreads(1));
        Local.await(node.joined(), 120);
        return node;
    }

    static int port(Node node) {
        return node.gateway().orElseThrow().getPort();
    }

    final JsonNode asOwner(int port, String command) throws IOException {
        Stream<String> options = Stream.of(
                "--as=owner",
                "--keystore=" + folder.resolve("net/owner.p12"),
                "--password-file=" + folder.resolve("net/owner.password"),
                "--gateway=127.0.0.1:" + port,
                "--timeout=120",
                "--json");
        return new ObjectMapper()
                .readTree(Printed.by(Stream.concat(Stream.of(command.split(" ", -1)), options)
                        .toArray(String[]::new)));
    }
}
