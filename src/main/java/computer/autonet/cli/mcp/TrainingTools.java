package computer.autonet.cli.mcp;

import static computer.autonet.cli.mcp.DataTools.DATA;
import static computer.autonet.cli.mcp.DataTools.FILES;
import static computer.autonet.cli.mcp.ToolParameter.integer;
import static computer.autonet.cli.mcp.ToolParameter.text;
import static computer.autonet.support.JsonMappers.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.agent.AgentRoot;
import computer.autonet.agent.AgentTrainings;
import computer.autonet.api.Autonet;
import computer.autonet.api.TrainOptions;
import computer.autonet.cli.train.TrainCommand;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.support.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The tools that estimate, start, follow and stop a training. */
record TrainingTools(AgentRoot root, AgentTrainings trainings, Optional<AgentConnection> network) {
    /** Clients give up on a call after as little as five seconds, and usually after sixty. */
    private static final int USUAL_WAIT_SECONDS = 3;

    private static final int MAX_WAIT_SECONDS = 50;

    private static final ToolParameter OUT = text("out", "Path of the new model's folder. It also names the training.");
    private static final ToolParameter TEST = text("test", "Path of data on which to measure the final model.");
    private static final ToolParameter MODEL =
            ToolParameter.choice("model", "The model family. Default: auto.", "auto", "trees", "mlp", "cnn");
    private static final ToolParameter PRETRAINED =
            text("pretrained", "Instead of model: path of a Hugging Face model's folder to fine-tune.");
    private static final ToolParameter WAIT = integer(
            "wait_seconds", 0, MAX_WAIT_SECONDS, "How long to wait for the end. Default: " + USUAL_WAIT_SECONDS + ".");
    private static final ToolParameter BUDGET = ToolParameter.amount(
            "budget", "Train on the network, which publishes the data, for at most this much of your allowance.");
    private static final List<ToolParameter> FLAGS = Stream.concat(
                    DataTools.READING.stream(),
                    Stream.of(
                            integer("rounds", 1, ProjectTerms.MAX_ROUNDS, "Default: until the model stops improving."),
                            integer("solvers", 1, Integer.MAX_VALUE, "Workers that train in each round."),
                            ToolParameter.of(
                                    "refit",
                                    "Afterwards also learn the validation rows. Not with budget.",
                                    Map.of("type", "boolean")),
                            integer("seed", 0, Integer.MAX_VALUE, "Seeds the weights and the split.")))
            .toList();

    List<AgentTool> tools() {
        return List.of(
                new AgentTool(
                        "estimate_training",
                        "Estimate a training's time and cost. It spends and uploads nothing.",
                        network.isPresent() ? AgentTool.Effect.READS_NETWORK : AgentTool.Effect.READS_FILES,
                        FILES,
                        List.of(DATA),
                        optional(BUDGET),
                        this::estimate),
                new AgentTool(
                        "start_training",
                        "Start training a model, by default on this machine and for free. Follow it with training_status. The same call continues an interrupted training.",
                        network.isPresent() ? AgentTool.Effect.SIGNS : AgentTool.Effect.WRITES_FILES,
                        FILES,
                        List.of(DATA, OUT),
                        optional(BUDGET, AgentConnection.REQUEST_ID),
                        this::start),
                new AgentTool(
                        "training_status",
                        "Show a training's progress, or its metrics once its state is done.",
                        AgentTool.Effect.READS_FILES,
                        FILES,
                        List.of(OUT),
                        List.of(WAIT),
                        this::status),
                new AgentTool(
                        "stop_training",
                        "Interrupt a training. A funded project keeps running on the network, until cancel_training.",
                        AgentTool.Effect.WRITES_FILES,
                        FILES,
                        List.of(OUT),
                        List.of(),
                        arguments -> trainings.stop(arguments.text(OUT))));
    }

    private List<ToolParameter> optional(ToolParameter... withNetwork) {
        List<ToolParameter> parameters = new ArrayList<>(FLAGS);
        parameters.addAll(List.of(MODEL, PRETRAINED, TEST));
        network.ifPresent(present -> parameters.addAll(List.of(withNetwork)));
        return parameters;
    }

    private TrainOptions options(ToolArguments arguments) throws IOException {
        List<String> words =
                new ArrayList<>(List.of(root.readable(arguments.text(DATA)).toString(), "--model=" + model(arguments)));
        words.addAll(arguments.flags(FLAGS));
        var command = new TrainCommand();
        LocalCommands.parse(command, words, List.of());
        TrainOptions options = withTest(command.options(), arguments);
        return arguments
                .find(BUDGET)
                .map(budget -> network.orElseThrow()
                        .withGateway(options)
                        .budget(budget)
                        .publishData(true)
                        .publishModel(network.orElseThrow().publishesModels()))
                .orElse(options);
    }

    private TrainOptions withTest(TrainOptions options, ToolArguments arguments) throws IOException {
        return arguments.json(TEST).isPresent() ? options.test(root.readable(arguments.text(TEST))) : options;
    }

    /** No name of the Hub, whose download would tell it a text of the agent's choice; no ONNX file, whose reader opens its neighbours. */
    private String model(ToolArguments arguments) throws IOException {
        if (arguments.json(PRETRAINED).isEmpty()) {
            return arguments.find(MODEL).orElse("auto");
        }
        arguments.requireOneOf(MODEL, PRETRAINED);
        Path folder = root.readable(arguments.text(PRETRAINED));
        if (!Files.isDirectory(folder)) {
            throw new UserError("INVALID_ARGUMENT", "pretrained is a file", "give the model's folder");
        }
        return folder.toString();
    }

    private JsonNode estimate(ToolArguments arguments) throws IOException {
        return JSON.readTree(Autonet.estimate(options(arguments), event -> {}).json());
    }

    private JsonNode start(ToolArguments arguments) throws IOException, InterruptedException {
        TrainOptions options = options(arguments);
        List<Path> inputs = new ArrayList<>();
        for (ToolParameter input : List.of(DATA, TEST, PRETRAINED)) {
            if (arguments.json(input).isPresent()) {
                inputs.add(root.readable(arguments.text(input)));
            }
        }
        var order = AgentTrainings.Order.of(arguments.hash(), inputs);
        trainings.start(
                arguments.text(OUT),
                order,
                arguments.json(BUDGET).isPresent()
                        ? onNetwork(order, options, arguments)
                        : (placed, listener) -> Autonet.train(placed.apply(options), listener));
        return status(arguments);
    }

    private AgentTrainings.Work onNetwork(AgentTrainings.Order order, TrainOptions options, ToolArguments arguments) {
        AgentConnection connection = network.orElseThrow();
        connection.requirePublishing();
        return (placed, listener) -> {
            ObjectNode funded = connection.payOnce(
                    arguments,
                    (session, request) -> JSON.createObjectNode()
                            .put(
                                    "project",
                                    trainings.fund(
                                            request, order, connection.withKey(placed.apply(options)), listener)));
            TrainOptions follow =
                    TrainOptions.withoutData().resume(funded.required("project").asText());
            return Autonet.train(placed.apply(connection.withGateway(withTest(follow, arguments))), listener);
        };
    }

    private JsonNode status(ToolArguments arguments) throws IOException, InterruptedException {
        return trainings.status(
                arguments.text(OUT),
                Duration.ofSeconds(arguments.json(WAIT).map(JsonNode::asInt).orElse(USUAL_WAIT_SECONDS)));
    }
}
