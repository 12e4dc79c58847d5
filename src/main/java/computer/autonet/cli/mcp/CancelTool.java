package computer.autonet.cli.mcp;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.agent.ActingAgent;
import computer.autonet.agent.AgentRoot;
import computer.autonet.agent.PaidRequest;
import computer.autonet.support.JsonMappers;
import computer.autonet.support.UserError;
import computer.autonet.terminal.ProjectClosing;
import computer.autonet.terminal.Session;
import java.io.IOException;
import java.util.List;

/** The tool that cancels a project which the agent has funded. It spends nothing, so it needs no allowance. */
record CancelTool(AgentRoot root, AgentConnection network) {
    private static final ToolParameter REQUEST_ID =
            ToolParameter.text("request_id", "The one that start_training was given.");

    AgentTool tool() {
        return new AgentTool(
                "cancel_training",
                "Cancel a training on the network for good. The round under way is paid, and the rest of the budget returns to your account. The training then ends with its best model, if it has one.",
                AgentTool.Effect.SIGNS,
                "",
                List.of(REQUEST_ID),
                List.of(),
                this::cancel);
    }

    private JsonNode cancel(ToolArguments arguments) throws IOException {
        try (Session session = network.open()) {
            ActingAgent agent = network.agent(session);
            String project = PaidRequest.result(root, agent, arguments.text(REQUEST_ID))
                    .map(result -> result.path("project").textValue())
                    .orElseThrow(
                            () -> new UserError(
                                    "NO_SUCH_TRAINING",
                                    "no funded project is recorded for this request_id",
                                    "check the id; if start_training is still funding or was interrupted, let it finish that first"));
            return JsonMappers.JSON.readTree(
                    ProjectClosing.close(session, agent.key(), project).json());
        }
    }
}
