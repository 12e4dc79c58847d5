package computer.autonet.cli.mcp;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.adapter.keystore.Pkcs12Keys;
import computer.autonet.app.demo.LocalMarket;
import computer.autonet.ml.data.dataset.ReadOptions;
import computer.autonet.port.training.SavedModel;
import computer.autonet.support.JsonMappers;
import computer.autonet.testkit.LocalModels;
import computer.autonet.testkit.Printed;
import computer.autonet.testkit.TestMarket;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A real node with a market, whose provider has an Auto ID, and an owner who runs commands over gRPC. */
final class AgentMarket implements AutoCloseable {
    static final String ROW =
            "{'island':'Biscoe','bill_length_mm':46.1,'bill_depth_mm':13.2,'flipper_length_mm':211,'body_mass_g':4500,'sex':'female','year':2007}";
    private static final String PASSWORD = "a long password";

    final TestMarket network;
    final Path root;
    final String seller;
    private final Path folder;
    private final Pkcs12Keys keys;

    AgentMarket(Path folder) throws IOException {
        this(folder, LocalModels.train(LocalModels.PENGUINS, ReadOptions.labelled("species"), Optional.empty()));
    }

    AgentMarket(Path folder, SavedModel model) throws IOException {
        this.folder = folder;
        root = Files.createDirectory(folder.resolve("root"));
        Files.writeString(folder.resolve("password"), PASSWORD);
        keys = Pkcs12Keys.create(folder.resolve("keys.p12"), PASSWORD.toCharArray());
        Stream.of("buyer", "rival", "provider").forEach(name -> keys.add(name, LocalMarket.key(name)));
        network = TestMarket.start(folder.resolve("node"), model);
        run("id create alice --kind human --as buyer");
        run("id create shop --kind organisation --as rival");
        seller = run("id issue shop/seller --key provider --as rival --out " + root.resolve("seller"))
                .get("id")
                .asText();
    }

    /** Issues an agent that has no money of its own, and returns its server's flags. */
    List<String> issue(String name, String allowance) throws IOException {
        keys.add(name, LocalMarket.key(name));
        run("id issue alice/" + name + " --key " + name + " --spend " + allowance + " --as buyer");
        return words("--root " + root + " --as " + name + " --send-data");
    }

    List<String> words(String command) {
        String keystore = command.contains("--as")
                ? " --keystore " + folder.resolve("keys.p12") + " --password-file " + folder.resolve("password")
                : "";
        return List.of((command + keystore + " --gateway 127.0.0.1:"
                        + network.node().gateway().orElseThrow().getPort())
                .split(" ", -1));
    }

    JsonNode run(String command) throws IOException {
        return JsonMappers.JSON.readTree(Printed.by(words(command + " --json").toArray(String[]::new)));
    }

    @Override
    public void close() {
        network.close();
    }
}
