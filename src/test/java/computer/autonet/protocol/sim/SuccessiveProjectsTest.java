package computer.autonet.protocol.sim;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.ProcessId;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.role.Role;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Workers with half of the genesis funds of {@code network create}, under undivided lock times. */
@Tag("faults")
@Tag("computing")
class SuccessiveProjectsTest {
    private static final int PROJECTS = 100;

    @Test
    void stake07WorkersFinishAHundredProjectsWithOneStakeEach() {
        ScriptedProject project = ScriptedProject.withRealLockTimes(1, ScriptedProject.terms(1, 2), 2, 3);
        World world = project.world;
        long firstFreeMillis = world.nowMillis() + world.genesis.law().lockMillis(Role.SOLVER);
        ProcessId account = world.account(project.solvers.get(0).key.identity());
        List<MemberKey> workers = run(project);
        int rowsAfterOne = sequenceRows(world, account);
        for (int done = 1; done < PROJECTS; done++) {
            project = project.next();
            assertThat(run(project)).isEqualTo(workers);
        }
        project.finish();

        assertThat(world.nowMillis()).as("no lock time has ended").isLessThan(firstFreeMillis);
        for (MemberKey worker : workers) {
            assertThat(world.read(world.account(worker.identity()), AccountState.class)
                            .orElseThrow()
                            .locks())
                    .hasSize(1);
            assertThat(project.gain(project.party(worker.identity()))).isPositive();
        }
        // PROC-07: for messages to the project, from it, and from its escrow.
        assertThat(sequenceRows(world, account) - rowsAfterOne).isLessThanOrEqualTo(3 * (PROJECTS - 1));
    }

    private static int sequenceRows(World world, ProcessId account) {
        return world.host(account).state().received().size()
                + world.host(account).state().sent().size();
    }

    /** Runs a project until its members have left, and returns them. */
    private static List<MemberKey> run(ScriptedProject project) {
        project.start().until(() -> project.state().stage() instanceof Stage.Complete);
        assertThat(project.settled()).hasSize(1);
        List<MemberKey> members = List.copyOf(project.state().roster().keySet());
        members.forEach(key -> project.party(key.identity()).act(project.id, new ProjectCommand.Leave(key.role())));
        project.until(project.world::isQuiet);
        return members;
    }
}
