package computer.autonet.app.demo;

import computer.autonet.base.Amount;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.role.Role;
import java.util.Optional;

/** A round of training under a law that members have changed: a solver that stakes what used to be enough is refused. */
final class ObeyedRound {
    private final Citizens people;
    private final BeaconMakers committee;
    private final OneRound round;

    ObeyedRound(Citizens people, BeaconMakers committee, OneRound round) {
        this.people = people;
        this.committee = committee;
        this.round = round;
    }

    /**
     * Trains for one round.
     *
     * @param former the stake that the law asked of solvers before
     * @return the accuracy of the model
     */
    double train(Amount former) throws InterruptedException {
        ProcessId project = round.found();
        var data = Optional.of(round.lesson().shares().get(0).canonical().root());
        people.say(
                "    eve stakes %s ATN as a solver: %s",
                former,
                people.refusal(
                        "eve",
                        people.account("eve"),
                        ProjectCommand.Join.stake(project, Role.SOLVER, data, former, people.now())));
        double accuracy = round.train(project, committee::handIn).accuracy();
        people.say(
                "    %d solvers who stake more train a model in one round; its test accuracy is %.1f%%",
                OneRound.PARTICIPANTS, 100 * accuracy);
        return accuracy;
    }
}
