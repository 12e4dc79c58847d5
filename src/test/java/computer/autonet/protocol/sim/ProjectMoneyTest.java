package computer.autonet.protocol.sim;

import static computer.autonet.protocol.sim.OwnerDataWorkshop.WORKERS;
import static computer.autonet.protocol.sim.OwnerDataWorkshop.identities;
import static computer.autonet.protocol.sim.OwnerDataWorkshop.identity;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.committee.CommitteeCommand;
import computer.autonet.protocol.committee.CommitteeState;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.role.Role;
import computer.autonet.testkit.Collusion;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The {@link MoneyInvariants} of an exactly funded project in each mode, with one forger where its work can be replayed. */
class ProjectMoneyTest {
    private static final int ROUNDS = 4;
    private static final int FORGER = 1;

    enum Mode {
        SOLVER_DATA,
        PRIVATE_DATA,
        OWNER_DATA,
        CHECKERS,
        CHALLENGES
    }

    private static OwnerDataWorkshop play(Mode mode) {
        if (mode == Mode.CHALLENGES) {
            var court = new ChallengeCourt(1);
            court.workshop.rounds = ROUNDS;
            court.workshop.reserves = 0;
            court.cheat(new Collusion(1, segment -> true), FORGER, 4, 5).start();
            court.expose(ChallengeCourt.CHALLENGER, court.update(1, FORGER));
            court.finish();
            return court.workshop;
        }
        OwnerDataWorkshop workshop = mode == Mode.CHECKERS ? new CheckedWorkshop(1, 4) : new OwnerDataWorkshop(1);
        workshop.slots = mode == Mode.CHECKERS ? 4 : 3;
        workshop.rounds = ROUNDS;
        workshop.reserves = 0;
        workshop.privateData = mode == Mode.PRIVATE_DATA;
        workshop.solverData = mode == Mode.SOLVER_DATA || workshop.privateData;
        if (!workshop.privateData) {
            workshop.duties.put(FORGER, mode == Mode.CHECKERS ? ShardCheat.RANDOM : new Collusion(1, segment -> true));
        }
        return workshop.start().finish();
    }

    @ParameterizedTest
    @EnumSource(Mode.class)
    void onlyCheatsAreSlashedEveryLockIsReleasedAndStateStaysBounded(Mode mode) {
        OwnerDataWorkshop workshop = play(mode);
        assertThat(workshop.state().stage()).isInstanceOf(Stage.Complete.class);
        assertThat(workshop.state().countedRounds()).isEqualTo(ROUNDS);
        List<Integer> people = IntStream.rangeClosed(0, 10).boxed().toList();
        leaveEverything(workshop, people);

        var money = new MoneyInvariants(workshop.world);
        ProcessId committee = workshop.world.committee();
        money.assertReleasedBy(workshop.project());
        // Its account keeps the fees for the next validators.
        money.assertHoldsNoLock(committee);
        money.assertPaymentsCovered(committee);
        money.assertEveryLockEnds();

        String[] stakes = Stream.concat(
                        Stream.of(Role.values()).map(Role::label), Stream.of(CommitteeCommand.Enrol.PURPOSE))
                .toArray(String[]::new);
        money.assertNotSlashed(
                identities(people.stream()
                        .filter(person -> !workshop.duties.containsKey(person))
                        .toList()),
                stakes);
        if (mode != Mode.PRIVATE_DATA) {
            assertThatThrownBy(() -> money.assertNotSlashed(List.of(identity(FORGER)), stakes))
                    .isInstanceOf(AssertionError.class);
        }

        // A project keeps a model id and, up to a limit, a summary for each round. The others keep nothing.
        money.assertBounded(workshop.project(), 16_384, 64);
        money.assertGrowsAtMost(workshop.project(), ROUNDS * 1_024);
        money.assertBounded(committee, 8_192, 32);
        money.assertGrowsAtMost(committee, 512);
        WORKERS.forEach(person -> money.assertBounded(workshop.world.account(identity(person)), 2_048, 16));
    }

    private static void leaveEverything(OwnerDataWorkshop workshop, List<Integer> people) {
        ProcessId committee = workshop.world.committee();
        for (int person : people) {
            for (Role role : Role.values()) {
                if (workshop.state().roster().containsKey(new MemberKey(role, identity(person)))) {
                    leave(workshop, person, workshop.project(), new ProjectCommand.Leave(role));
                }
            }
            if (validators(workshop).contains(identity(person))) {
                leave(workshop, person, committee, new CommitteeCommand.Leave());
            }
        }
        workshop.until(() -> validators(workshop).isEmpty() && workshop.world.isQuiet());
    }

    private static Set<Identity> validators(OwnerDataWorkshop workshop) {
        return workshop.world
                .read(workshop.world.committee(), CommitteeState.class)
                .orElseThrow()
                .members()
                .keySet();
    }

    private static void leave(OwnerDataWorkshop workshop, int person, ProcessId process, Command command) {
        workshop.await(workshop.client().submit(Workshop.key(person), process, command));
    }
}
