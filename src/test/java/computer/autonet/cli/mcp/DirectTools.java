package computer.autonet.cli.mcp;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.agent.AgentRoot;
import computer.autonet.agent.SecretFiles;
import computer.autonet.cli.ClientCommands;
import computer.autonet.client.market.AvoidedProviders;
import computer.autonet.support.JsonMappers;
import computer.autonet.terminal.CliContext;
import computer.autonet.terminal.profile.ProfileStore;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import picocli.CommandLine;

/** An agent's tools for tests in other packages. */
public final class DirectTools {
    private DirectTools() {}

    /** The tools that the server announces as using the network. */
    public static List<String> networkTools(CliContext context, Path root) throws IOException, InterruptedException {
        Path password = Files.writeString(root.resolve("password"), "a long password");
        Path keystore = Files.createFile(root.resolve("keys.p12"));
        var out = new ByteArrayOutputStream();
        parse(
                        context,
                        Files.createDirectory(root.resolve("agent")),
                        List.of(
                                "--gateway=127.0.0.1:1",
                                "--as=bot",
                                "--keystore=" + keystore,
                                "--password-file=" + password))
                .serve(
                        new ByteArrayInputStream(
                                "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"tools/list\"}".getBytes(UTF_8)),
                        out);
        return StreamSupport.stream(
                        JsonMappers.JSON
                                .readTree(out.toByteArray())
                                .requiredAt("/result/tools")
                                .spliterator(),
                        false)
                .filter(tool -> tool.requiredAt("/annotations/openWorldHint").asBoolean())
                .map(tool -> tool.required("name").asText())
                .toList();
    }

    /** Calls a trading, voting or cancelling tool on this thread. The arguments are JSON with single quotes. */
    public static JsonNode call(CliContext context, Path root, List<String> flags, String name, String arguments)
            throws IOException, InterruptedException {
        McpCommand command = parse(context, root, flags);
        var folder = new AgentRoot(root, new SecretFiles(ProfileStore.ofUser(), List.of()));
        var network = new AgentConnection(command, context.connector(), command.signer.key(context.keyFiles()), folder);
        return Stream.of(
                        new TradeTools(folder, network, new AvoidedProviders()).tools(),
                        new VotingTools(network).tools(),
                        List.of(new CancelTool(folder, network).tool()))
                .flatMap(List::stream)
                .filter(tool -> tool.name().equals(name))
                .findFirst()
                .orElseThrow()
                .handler()
                .call(new ToolArguments(name, JsonMappers.JSON.readTree(arguments.replace('\'', '"'))));
    }

    private static McpCommand parse(CliContext context, Path root, List<String> flags) {
        var command = new McpCommand(context);
        ClientCommands.prepare(ClientCommands.shape(new CommandLine(command))
                .parseArgs(Stream.concat(Stream.of("--root=" + root), flags.stream())
                        .toArray(String[]::new)));
        return command;
    }
}
