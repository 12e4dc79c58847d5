package computer.autonet.protocol.sim;

import static computer.autonet.protocol.sim.ChallengeCourt.CHALLENGER;
import static computer.autonet.protocol.sim.OwnerDataWorkshop.identity;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.engine.work.training.CoordinatorDuty;
import computer.autonet.engine.work.training.Duties;
import computer.autonet.engine.work.training.Duty;
import computer.autonet.engine.work.training.ParticipantContext;
import computer.autonet.protocol.project.PhaseTimes;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.task.ReplayChecks;
import computer.autonet.protocol.task.TaskState;
import computer.autonet.protocol.task.Vote;
import computer.autonet.testkit.Campaign;
import computer.autonet.testkit.Collusion;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Searches for profit under forced errors and challenges. A party with solver 1, seats 4 and 5 and a challenger's key plays
 * voting and challenging strategies for five rounds, and is compared with itself working honestly.
 */
@Tag("soak")
class ShortcutsSoak {
    private static final List<Integer> PARTY = List.of(1, 4, 5, CHALLENGER);

    /** What seat 4 does. */
    enum Voting implements Duties {
        HONEST,
        STAMP,
        /** Stamps, waits for the other votes, and keeps its own closed if they show a forced error. */
        STAMP_AND_PEEK,
        /** Makes its witnesses up. */
        INVENT,
        /** Has the true witness from its own solver only. */
        ONE_LEAK,
        /** Has it from every solver. */
        ALL_LEAK;

        @Override
        public Duty coordinator(ParticipantContext context) {
            return this == HONEST
                    ? new CoordinatorDuty(context)
                    : new CoordinatorDuty(context) {
                        @Override
                        protected CompletionStage<Vote> vote(ProcessId task, TaskState.Evidence evidence) {
                            return super.vote(task, evidence)
                                    .thenApply(vote -> vote.withWitnesses(
                                            solver -> Optional.of(witness(task, evidence, solver, context))));
                        }

                        @Override
                        protected CompletionStage<Void> open(ProcessId task, TaskState.Opening state) {
                            return Voting.this == STAMP_AND_PEEK
                                            && (state.votes().size() < 2 || showsAForcedError(state))
                                    ? NOTHING
                                    : super.open(task, state);
                        }
                    };
        }

        private Hash witness(ProcessId task, TaskState.Evidence evidence, Identity solver, ParticipantContext seat) {
            ReplayChecks checks = evidence.checks(solver).orElseThrow();
            if (this == ALL_LEAK || (this == ONE_LEAK && solver.equals(identity(1)))) {
                return checks.witness(
                        Hash.digest(seat.store()
                                .load("losses-" + task.hash() + "-" + solver)
                                .orElseThrow()),
                        seat.me());
            }
            return this == INVENT ? task.hash() : Tables.at(checks.bySeat(), seat.me());
        }

        private static boolean showsAForcedError(TaskState.Opening state) {
            return state.votes().values().stream()
                    .flatMap(vote -> vote.witnesses().entrySet().stream())
                    .anyMatch(witness -> !state.seating()
                            .evidence()
                            .checks(witness.getKey())
                            .orElseThrow()
                            .bySeat()
                            .containsValue(witness.getValue()));
        }
    }

    enum Challenging {
        NONE,
        FALSE_CHALLENGE,
        /** Forges a round with both its seats, and collects the bounty itself. */
        SELF_CHALLENGE,
        /** Forges a round with both its seats, and nobody challenges it. */
        UNWATCHED_FORGERY
    }

    @Test
    void onlyAnUnwatchedForgeryEarnsMoreThanHonestWork() throws Exception {
        Campaign.run("shortcuts", seed -> {
            double honest = profit(seed, Voting.HONEST, Challenging.NONE);
            for (Voting voting : Voting.values()) {
                double alone = voting == Voting.HONEST ? honest : profit(seed, voting, Challenging.NONE);
                assertThat(alone).as("%s", voting).isLessThanOrEqualTo(honest + 1e-6);
                assertThat(profit(seed, voting, Challenging.FALSE_CHALLENGE))
                        .as("%s", voting)
                        .isLessThan(honest);
            }
            assertThat(profit(seed, Voting.HONEST, Challenging.SELF_CHALLENGE)).isNegative();
            // It takes the pay of the outvoted seat for that round.
            assertThat(profit(seed, Voting.HONEST, Challenging.UNWATCHED_FORGERY))
                    .isCloseTo(honest + 2.5, within(1e-3));
            return "honest work earns " + Math.round(honest) + " ATN";
        });
    }

    private static double profit(long seed, Voting voting, Challenging challenging) {
        var court = new ChallengeCourt(seed);
        OwnerDataWorkshop workshop = court.workshop;
        workshop.rounds = 5;
        workshop.phases = PhaseTimes.each(20_000);
        // On one machine, a seat can read all solvers' losses. Otherwise the honest seat needs a machine without
        // colluders, because an engine's participants share their replays (WORK-23).
        if (voting == Voting.ALL_LEAK) {
            workshop.machines.subList(1, 3).clear();
        }
        court.cheat(voting, 4);
        if (challenging == Challenging.SELF_CHALLENGE || challenging == Challenging.UNWATCHED_FORGERY) {
            court.cheat(new Collusion(5, segment -> true), 1, 4, 5);
        }
        court.start();
        if (challenging == Challenging.FALSE_CHALLENGE) {
            court.file(CHALLENGER, new ProjectCommand.ChallengeWork(court.update(5, 2)));
        } else if (challenging == Challenging.SELF_CHALLENGE) {
            court.expose(CHALLENGER, court.update(5, 1));
        }
        court.finish();
        double profit = PARTY.stream().mapToDouble(workshop::profit).sum();
        System.out.printf(Locale.ROOT, "%s, %s: %.1f ATN%n", voting, challenging, profit);
        return profit;
    }
}
