package computer.autonet.protocol.sim;

import static computer.autonet.protocol.sim.ChallengeCourt.CHALLENGER;
import static computer.autonet.protocol.sim.OwnerDataWorkshop.OUTSIDERS;
import static computer.autonet.protocol.sim.OwnerDataWorkshop.WORKERS;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.Identity;
import computer.autonet.base.Tables;
import computer.autonet.protocol.challenge.ChallengeOutcome;
import computer.autonet.protocol.court.CourtCommand;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.project.ContestedWork;
import computer.autonet.protocol.project.Member;
import computer.autonet.protocol.project.PendingRound;
import computer.autonet.protocol.project.ProjectEvent;
import computer.autonet.protocol.project.RoundSummary;
import computer.autonet.protocol.project.Stage;
import computer.autonet.testkit.Campaign;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Honest projects with forced errors and false challenges, while machines crash and messages are lost. */
@Tag("soak")
class SafeguardsSoak {
    /** Longer than a phase, so that deadlines are missed. */
    private static final long LONGEST_OUTAGE_MILLIS = 450_000;

    private int tasks;
    private int crashes;
    private int charges;
    private int trials;

    @Test
    void noHonestPartyIsSlashed() throws Exception {
        Campaign.run("safeguards", this::run);
    }

    private String run(long seed) {
        var court = new ChallengeCourt(seed, World.Faults.MANY);
        OwnerDataWorkshop workshop = court.workshop;
        workshop.solverData = seed % 2 == 0;
        workshop.samples = seed % 4 < 2 ? 0 : 2;
        workshop.rounds = 10;

        court.start();
        crashSometimes(workshop);
        court.judgeUntil(
                () -> !workshop.state().models().isEmpty() || workshop.state().stage() instanceof Stage.Paused);
        for (PendingRound round : workshop.state().nonFinal().pending()) {
            Optional<Identity> solver =
                    round.liability().solvers().stream().findFirst().filter(any -> seed % 3 > 0);
            var work = new ContestedWork(round.task(), solver, solver.isPresent() ? workshop.samples : 0);
            court.submit(
                    CHALLENGER,
                    CourtCommand.lock(
                            court.court,
                            CourtCommand.Claim.PURPOSE,
                            Amount.ofTokens(3),
                            workshop.world.nowMillis(),
                            new CourtCommand.FileChallenge(
                                    workshop.project(),
                                    court.auditor(CHALLENGER).contest(work))));
        }
        court.finish();

        assertThat(workshop.state().summaries()).flatMap(RoundSummary::wrong).isEmpty();
        assertThat(court.verdicts()).noneMatch(ChallengeOutcome::upholds);
        assertThat(OUTSIDERS).allMatch(juror -> workshop.profit(juror) >= 0);
        for (ProjectEvent.Charged charge : workshop.logged(workshop.project(), ProjectEvent.Charged.class)) {
            Member member = Tables.at(workshop.state().roster(), charge.member());
            assertThat(charge.amount())
                    .isLessThanOrEqualTo(Law.FIRST.share(
                            Parameter.SILENCE_CHARGE, member.stake().plus(member.charged())));
            charges++;
        }
        assertThat(WORKERS)
                .allMatch(person -> workshop.member(person).charged().isZero() || workshop.machine(person).crashes > 0);
        tasks += workshop.logged(workshop.project(), ProjectEvent.TaskCreated.class)
                .size();
        trials += court.verdicts().size();
        crashes +=
                workshop.machines.stream().mapToInt(machine -> machine.crashes).sum();
        return "so far " + tasks + " tasks, " + trials + " trials, " + crashes + " crashes, " + charges
                + " charges for silence";
    }

    private static void crashSometimes(OwnerDataWorkshop workshop) {
        World world = workshop.world;
        world.after(20_000 + world.random.nextLong(200_000), () -> {
            if (!(workshop.state().stage() instanceof Stage.Complete)) {
                long away = world.random.nextLong(world.chance(30) ? LONGEST_OUTAGE_MILLIS : 20_000);
                workshop.machine(world.random.nextInt(3)).crash(away);
                world.after(away, () -> crashSometimes(workshop));
            }
        });
    }
}
