package computer.autonet.cli.mcp;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.agent.ActingAgent;
import computer.autonet.agent.AgentRoot;
import computer.autonet.agent.OwnerActionException;
import computer.autonet.agent.PaidRequest;
import computer.autonet.api.Keyring;
import computer.autonet.api.TrainOptions;
import computer.autonet.cli.train.TrainCommand;
import computer.autonet.client.UnreachableException;
import computer.autonet.protocol.autoid.AutoId;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.support.JsonMappers;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.Connector;
import computer.autonet.terminal.ExpectedFailures;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.output.Report;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The server's access to its network. Each call connects anew, so the server outlasts a gateway's restart. */
final class AgentConnection {
    static final ToolParameter REQUEST_ID = ToolParameter.matching(
            "request_id",
            "^.{1,200}$",
            "Your own unique name for this payment. After an error or timeout, repeat the call with the same one: it pays only once.");

    private final McpCommand flags;
    private final Connector connector;
    private final SigningKey key;
    private final AgentRoot root;
    private volatile @Nullable AutoId id;

    AgentConnection(McpCommand flags, Connector connector, SigningKey key, AgentRoot root) {
        this.flags = flags;
        this.connector = connector;
        this.key = key;
        this.root = root;
    }

    Session open() {
        return flags.gateway.open(connector);
    }

    ActingAgent agent(Session session) {
        AutoId known = id;
        ActingAgent agent = known == null
                ? ActingAgent.find(session, key, Optional.ofNullable(flags.id))
                : new ActingAgent(session, key, known);
        id = agent.id();
        return agent;
    }

    JsonNode report(Function<Session, Report> query) throws IOException {
        try (Session session = open()) {
            return JsonMappers.JSON.readTree(query.apply(session).json());
        }
    }

    ObjectNode payOnce(ToolArguments arguments, BiFunction<Session, PaidRequest, ObjectNode> steps)
            throws IOException, InterruptedException {
        try (Session session = open()) {
            return PaidRequest.once(
                    root,
                    agent(session),
                    arguments.text(REQUEST_ID),
                    arguments.hash(),
                    request -> steps.apply(session, request));
        } catch (RuntimeException e) {
            Optional<CliException> unknown = ExpectedFailures.of(e)
                    .filter(failure -> failure.isUnanswered()
                            || e instanceof UnreachableException
                            || failure.code().equals("OUTCOME_UNKNOWN"));
            throw unknown.isEmpty()
                    ? e
                    : CliException.ours(
                            "OUTCOME_UNKNOWN", unknown.get().problem(), "repeat the call with the same request_id");
        }
    }

    void requireSending() {
        require(flags.sendData, "--send-data", "a purchase sends its input to a provider");
    }

    boolean publishesModels() {
        return flags.publishModel;
    }

    void requirePublishing() {
        require(flags.publishData, "--publish-data", "a training on the network publishes its data");
    }

    private void require(boolean allowed, String flag, String why) {
        if (!allowed) {
            List<String> words = new ArrayList<>(
                    flags.spec.root().commandLine().getParseResult().originalArgs());
            words.add(flag);
            throw new OwnerActionException(
                    "DATA_NOT_ALLOWED", why + ", and the server was started without " + flag, words);
        }
    }

    TrainOptions withGateway(TrainOptions options) {
        return options.gateway(TrainCommand.network(flags.gateway));
    }

    TrainOptions withKey(TrainOptions options) {
        return options.as(flags.signer.name()).keystore(new Keyring() {
            @Override
            public Path file() {
                return flags.signer.keystore.keystore;
            }

            @Override
            public SigningKey signer(String name) {
                return key;
            }
        });
    }
}
