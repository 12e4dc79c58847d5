package computer.autonet.cli.mcp;

import computer.autonet.agent.ActingAgent;
import computer.autonet.agent.OwnerActionException;
import computer.autonet.base.ProcessId;
import computer.autonet.cli.governance.ProposalCommands;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.proposal.ProposalRules;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.output.Report;
import java.util.List;
import java.util.Optional;

/** The tools with which an agent reads proposals and votes for its delegators. */
record VotingTools(AgentConnection network) {
    private static final String MEMBERS = "an organisation's members";
    private static final ToolParameter ORGANISATION = ToolParameter.text("organisation", "An organisation's id.");
    private static final ToolParameter PROPOSAL = ToolParameter.text("proposal", "A proposal's id.");
    private static final ToolParameter DIGEST =
            ToolParameter.text("digest", "From read_proposal; nothing is signed if the proposal differs.");
    private static final ToolParameter VOTE = ToolParameter.matching(
            "vote",
            ProposalCommands.VOTE_SYNTAX,
            "yes, no, abstain, or alternatives by number, best first, such as 2,1.");

    List<AgentTool> tools() {
        return List.of(
                new AgentTool(
                        "list_proposals",
                        "List an organisation's proposals, and those that await your vote.",
                        AgentTool.Effect.READS_NETWORK,
                        MEMBERS,
                        List.of(ORGANISATION),
                        List.of(),
                        arguments -> network.report(session -> list(session, arguments.text(ORGANISATION)))),
                new AgentTool(
                        "read_proposal",
                        "Show a proposal's text, effects, discussion and votes.",
                        AgentTool.Effect.READS_NETWORK,
                        MEMBERS,
                        List.of(PROPOSAL),
                        List.of(),
                        arguments -> network.report(
                                session -> ProposalCommands.describe(session, arguments.text(PROPOSAL)))),
                new AgentTool(
                        "vote",
                        "Vote for the members who have delegated to you. A later vote replaces an earlier one.",
                        AgentTool.Effect.SIGNS,
                        "",
                        List.of(PROPOSAL, VOTE),
                        List.of(DIGEST),
                        arguments -> network.report(session -> vote(session, arguments))));
    }

    private Report list(Session session, String organisation) {
        return new Report()
                .with("proposals", ProposalCommands.proposals(session, organisation, Optional.empty()))
                .with(
                        "awaiting your vote",
                        ProposalCommands.proposals(
                                session,
                                organisation,
                                Optional.of(network.agent(session).key().identity())));
    }

    private Report vote(Session session, ToolArguments arguments) {
        ActingAgent agent = network.agent(session);
        agent.requireActive();
        ProcessId proposal = session.process(ProposalRules.KIND, arguments.text(PROPOSAL));
        try {
            return ProposalCommands.cast(session, agent.key(), proposal, arguments.text(VOTE), arguments.find(DIGEST));
        } catch (CliException e) {
            if (!e.code().equals(Code.NOT_A_MEMBER.name())) {
                throw e;
            }
            throw new OwnerActionException(
                    e.code(),
                    "nobody had delegated this vote to you, and a delegation counts only for later proposals",
                    List.of(
                            "delegate",
                            "grant",
                            ProposalCommands.read(session, proposal)
                                    .motion()
                                    .dao()
                                    .toString(),
                            agent.id().toString()));
        }
    }
}
