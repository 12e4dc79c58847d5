package computer.autonet.cli.mcp;

import static computer.autonet.support.JsonMappers.JSON;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.adapter.blob.Zstandard;
import computer.autonet.adapter.keystore.Pkcs12KeyFiles;
import computer.autonet.cli.ClientCommands;
import computer.autonet.ml.data.NamedImages;
import computer.autonet.ml.selection.InitialModel;
import computer.autonet.ml.training.DispatchingTrainer;
import computer.autonet.terminal.CliContext;
import computer.autonet.terminal.Connector;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import picocli.CommandLine;

/** Starts a server in this JVM for each exchange, so that nothing but its files carries over. */
record McpExchange(Connector connector, List<String> flags) {
    /** JSON with single quotes. */
    static String request(int id, String tool, String arguments) {
        return "{'jsonrpc':'2.0','id':%d,'method':'tools/call','params':{'name':'%s','arguments':%s}}"
                .formatted(id, tool, arguments)
                .replace('\'', '"');
    }

    JsonNode call(String tool, String arguments) throws IOException, InterruptedException {
        return send(List.of(request(1, tool, arguments))).get(0).requiredAt("/result/structuredContent");
    }

    /** The replies, in the order of their ids. */
    List<JsonNode> send(List<String> lines) throws IOException, InterruptedException {
        return send(new ByteArrayInputStream(String.join("\r\n", lines).getBytes(UTF_8)));
    }

    List<JsonNode> send(InputStream in) throws IOException, InterruptedException {
        var command = new McpCommand(new CliContext(
                new Pkcs12KeyFiles(),
                () -> DispatchingTrainer.withThreads(1),
                new NamedImages(),
                InitialModel::design,
                (endpoint, model, key, patience) -> (instruction, material) -> "",
                new Zstandard(),
                connector));
        ClientCommands.prepare(ClientCommands.shape(new CommandLine(command)).parseArgs(flags.toArray(String[]::new)));
        var out = new ByteArrayOutputStream();
        command.serve(in, out);
        List<JsonNode> replies = new ArrayList<>();
        for (String line : out.toString(UTF_8).lines().toList()) {
            replies.add(JSON.readTree(line));
        }
        replies.sort(Comparator.comparingInt(reply -> reply.path("id").asInt()));
        return replies;
    }
}
