package computer.autonet.protocol.sim;

import computer.autonet.protocol.project.check.UpdateCheck;
import computer.autonet.protocol.sim.ScriptedMember.Conduct;
import java.util.List;
import java.util.function.Predicate;

/** Joint strategies of a party that owns two of five solvers and two of five coordinators, in a project with four slots. */
enum RingAttack {
    NONE(Conduct.HONEST, Conduct.HONEST, Conduct.HONEST),
    FORGE_AND_STAFF_THE_APPEAL(Conduct.FORGES, Conduct.HONEST, Conduct.TAKES_BRIBES),
    ACCUSE_AND_STAFF_THE_APPEAL(Conduct.ACCUSES, Conduct.HONEST, Conduct.ACCUSES),
    STALL_THE_APPEAL(Conduct.ACCUSES, Conduct.HONEST, Conduct.HONEST),
    FORGE_FOR_AN_IDLE_ACCOMPLICE(Conduct.HONEST, Conduct.TAKES_BRIBES, Conduct.HONEST),
    SPLIT_THE_COMMITTEE(Conduct.HONEST, Conduct.HONEST, Conduct.HONEST);

    private final Conduct solver;
    private final Conduct accomplice;
    private final Conduct coordinators;

    RingAttack(Conduct solver, Conduct accomplice, Conduct coordinators) {
        this.solver = solver;
        this.accomplice = accomplice;
        this.coordinators = coordinators;
    }

    /** Instructs the party's members, and returns them. */
    List<ScriptedMember> prepare(ScriptedProject project) {
        List<ScriptedMember> seats = project.coordinators.subList(0, 2);
        List<ScriptedMember> party =
                List.of(project.solvers.get(0), project.solvers.get(1), seats.get(0), seats.get(1));
        party.get(0).conduct = solver;
        party.get(1).conduct = accomplice;
        seats.forEach(seat -> seat.conduct = coordinators);
        switch (this) {
            case FORGE_AND_STAFF_THE_APPEAL, ACCUSE_AND_STAFF_THE_APPEAL ->
                stepAway(project, seats, check -> check.accuser().isPresent() && check.panels() == 0);
            case STALL_THE_APPEAL ->
                stepAway(project, seats, check -> check.verdict().isPresent());
            case FORGE_FOR_AN_IDLE_ACCOMPLICE -> {
                party.get(0).forgesWhen =
                        task -> task.solvers().get(0).equals(party.get(0).key.identity());
                party.get(1).avoidTraining();
            }
            case SPLIT_THE_COMMITTEE -> {
                seats.get(0).votesWrongly = true;
                project.coordinators.get(2).voteMillis = ScriptedProject.TRAINING_MILLIS;
            }
            case NONE -> {}
        }
        return party;
    }

    private static void stepAway(ScriptedProject project, List<ScriptedMember> seats, Predicate<UpdateCheck> during) {
        seats.forEach(seat -> seat.awayWhen = () -> project.state().nonFinal().pending().stream()
                .flatMap(round -> round.checks().orElseThrow().updates().stream())
                .filter(check -> !check.isClosed())
                .anyMatch(during));
    }
}
