package computer.autonet.cli.market;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.adapter.blob.Zstandard;
import computer.autonet.adapter.keystore.Pkcs12KeyFiles;
import computer.autonet.adapter.keystore.Pkcs12Keys;
import computer.autonet.app.demo.LocalMarket;
import computer.autonet.cli.ClientCommands;
import computer.autonet.cli.Shell;
import computer.autonet.cli.bridge.BridgeCommands;
import computer.autonet.cli.infer.InferCommand;
import computer.autonet.cli.project.ModelCommands;
import computer.autonet.ml.data.NamedImages;
import computer.autonet.ml.selection.InitialModel;
import computer.autonet.service.node.Node;
import computer.autonet.terminal.CliContext;
import computer.autonet.terminal.Session;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Runs {@code market}, {@code model} and {@code infer} in this JVM, with the keys of {@link LocalMarket}. */
final class MarketTerminal {
    private static final String PASSWORD = "a long password";

    private final Path folder;
    private final CliContext context;

    MarketTerminal(Path folder, Node node) throws IOException {
        this.folder = folder;
        Files.writeString(folder.resolve("password"), PASSWORD);
        Pkcs12Keys.create(folder.resolve("keys.p12"), PASSWORD.toCharArray())
                .addAll(Map.of("buyer", LocalMarket.key("buyer"), "rival", LocalMarket.key("rival")));
        context = new CliContext(
                new Pkcs12KeyFiles(),
                node::trainer,
                new NamedImages(),
                InitialModel::design,
                (endpoint, model, key, patience) -> (instruction, material) -> "",
                new Zstandard(),
                (place, timeout) -> new Session(node.api(), Shell.NOWHERE, timeout, () -> {}));
    }

    Shell.Ran run(String text) {
        String keys = text.contains("--as")
                ? " --keystore " + folder.resolve("keys.p12") + " --password-file " + folder.resolve("password")
                : "";
        String journal =
                text.contains("--as") && text.contains("--input") ? " --journal " + folder.resolve("jobs") : "";
        var out = new StringWriter();
        var err = new StringWriter();
        CommandLine root = new CommandLine(CommandSpec.create().name("autonet"))
                .addSubcommand(new MarketCommands(context).line(""))
                .addSubcommand(new BridgeCommands(context).line(""))
                .addSubcommand(ClientCommands.line(new ModelCommands(context), ""))
                .addSubcommand(new InferCommand(context));
        int exit = ClientCommands.shape(root)
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute((text + keys + journal + " --json").split(" ", -1));
        return new Shell.Ran(exit, out.toString(), err.toString());
    }

    JsonNode ok(String text) {
        Shell.Ran ran = run(text);
        assertThat(ran.exit()).as("%s: %s", text, ran).isZero();
        return ran.json();
    }
}
