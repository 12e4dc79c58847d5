package computer.autonet.client;

import computer.autonet.protocol.aggregator.AggregatorCommand;
import computer.autonet.protocol.committee.CommitteeCommand;
import computer.autonet.protocol.coordinator.CoordinatorCommand;
import computer.autonet.protocol.federation.FederationCommand;
import computer.autonet.protocol.market.MarketCommand;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.solver.SolverCommand;
import computer.autonet.protocol.task.TaskCommand;
import computer.autonet.protocol.trial.TrialCommand;

/**
 * The duties of engines whose repetition is refused or costs nothing. They have deadlines or make the checkpoints, so they never wait
 * for one. Any other command, also a plugin's, is treated as a payment (WORK-01).
 */
final class RepeatableCommands {
    private RepeatableCommands() {}

    static boolean includes(Command command) {
        return command instanceof TaskCommand
                || command instanceof CommitteeCommand
                || command instanceof AggregatorCommand
                || command instanceof SolverCommand
                || command instanceof CoordinatorCommand
                || command instanceof FederationCommand
                || command instanceof ProjectCommand.Attend
                || command instanceof ProjectCommand.Leave
                || command instanceof ProjectCommand.Propose
                || command instanceof ProjectCommand.AnswerCheck
                || command instanceof MarketCommand.Answer
                || command instanceof MarketCommand.Decline
                || command instanceof MarketCommand.Offer
                || command instanceof MarketCommand.Leave
                || command instanceof TrialCommand.Seal
                || command instanceof TrialCommand.Reveal;
    }
}
