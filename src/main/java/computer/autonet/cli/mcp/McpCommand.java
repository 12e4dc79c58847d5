package computer.autonet.cli.mcp;

import computer.autonet.agent.AgentRoot;
import computer.autonet.agent.AgentTrainings;
import computer.autonet.agent.SecretFiles;
import computer.autonet.client.market.AvoidedProviders;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.terminal.CliContext;
import computer.autonet.terminal.GatewayOptions;
import computer.autonet.terminal.GivenFlags;
import computer.autonet.terminal.LocalByDefault;
import computer.autonet.terminal.SignerOptions;
import computer.autonet.terminal.profile.ProfileOption;
import computer.autonet.terminal.profile.ProfileStore;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code autonet mcp}: a Model Context Protocol server on standard input and output. */
@Command(
        name = "mcp",
        mixinStandardHelpOptions = true,
        description = {
            "Give a language-model agent tools, over the Model Context Protocol.",
            "With --profile or --gateway it can also buy, pay and vote, within its allowance."
        },
        footer = {"Example: autonet mcp --root work", "         autonet mcp --root work --profile bot --send-data"})
public final class McpCommand implements Callable<Integer>, LocalByDefault {
    private final CliContext context;

    @Spec
    CommandSpec spec = CommandSpec.create();

    @Mixin
    GatewayOptions gateway = new GatewayOptions();

    @Mixin
    SignerOptions signer = new SignerOptions();

    @Option(
            names = "--root",
            required = true,
            paramLabel = "DIR",
            description = "The only folder that the agent reads and writes.")
    Path root = Path.of("");

    @Option(names = "--id", paramLabel = "ID", description = "The agent's Auto ID. Default: the only one with its key.")
    @Nullable
    String id;

    @Option(
            names = "--send-data",
            description = "Let the agent buy answers. A market's provider reads its prompts and rows.")
    boolean sendData;

    @Option(
            names = "--publish-data",
            description = "Let the agent train on the network. Anyone there can read the data that it uploads.")
    boolean publishData;

    @Option(
            names = "--publish-model",
            description = "Let such a training start from a pretrained model in the root. Anyone can then download it.")
    boolean publishModel;

    @Option(
            names = "--whole-results",
            description = "Do not cut the text of results to 40,000 characters. Their structured content is never cut.")
    boolean wholeResults;

    public McpCommand(CliContext context) {
        this.context = context;
    }

    /** The current profile is usually the owner's, so only a typed one counts. */
    @Override
    public boolean usesNetwork() {
        return ProfileOption.isNamed(spec) || new GivenFlags(spec).has("--gateway");
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        System.setProperty("autonet.terminal.level", "ERROR");
        InputStream in = System.in;
        PrintStream out = System.out;
        System.setIn(InputStream.nullInputStream());
        System.setOut(System.err);
        try {
            serve(in, out);
        } finally {
            System.setIn(in);
            System.setOut(out);
        }
        return 0;
    }

    /** Returns at the end of the input. */
    void serve(InputStream in, OutputStream out) throws IOException, InterruptedException {
        var folder = new AgentRoot(root, new SecretFiles(ProfileStore.ofUser(), signer.keystore.files()));
        Optional<AgentConnection> network = network(folder);
        try (var trainings = new AgentTrainings(folder)) {
            List<AgentTool> tools = new ArrayList<>(new DataTools(folder).tools());
            tools.addAll(new TrainingTools(folder, trainings, network).tools());
            tools.replaceAll(tool -> ResultLimit.applyTo(tool, wholeResults));
            network.ifPresent(connection -> {
                tools.addAll(new TradeTools(folder, connection, new AvoidedProviders()).tools());
                tools.addAll(new VotingTools(connection).tools());
                tools.add(new CancelTool(folder, connection).tool());
            });
            ToolServer.serve(tools, in, out);
        }
    }

    private Optional<AgentConnection> network(AgentRoot folder) {
        var given = new GivenFlags(spec);
        if (!usesNetwork()) {
            for (String flag : List.of("--as", "--id", "--send-data", "--publish-data", "--publish-model")) {
                if (given.has(flag)) {
                    throw new ParameterException(spec.commandLine(), flag + " needs --profile or --gateway");
                }
            }
            return Optional.empty();
        }
        SigningKey key = signer.key(context.keyFiles());
        signer.keystore.forgetKeys();
        return Optional.of(new AgentConnection(this, context.connector(), key, folder));
    }
}
