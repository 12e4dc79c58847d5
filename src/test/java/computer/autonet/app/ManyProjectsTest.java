package computer.autonet.app;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.BlobId;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.engine.work.training.Recipes;
import computer.autonet.port.training.ModelSpec;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.PhaseTimes;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.RoundSummary;
import computer.autonet.service.node.Node;
import computer.autonet.service.work.ProjectWork;
import computer.autonet.testkit.Local;
import computer.autonet.testkit.Patience;
import computer.autonet.testkit.WorkingNode;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Many projects at once on one node: all finish, and afterwards their processes leave memory. */
@Tag("faults")
@Tag("alone")
class ManyProjectsTest {
    private static final int PROJECTS = 100;
    private static final int MINUTES = 5;
    private static final Amount REWARD = Amount.ofTokens(10);

    /** Nobody is silent here; a busy machine is slow, though. */
    private static final PhaseTimes PHASES = PhaseTimes.each(300_000);

    @TempDir
    private Path folder;

    @Test
    void allProjectsFinishAndTheirProcessesLeaveMemory() throws Exception {
        System.out.println(run(folder));
    }

    /** @return what was measured */
    static String run(Path folder) throws Exception {
        long began = System.nanoTime();
        var complete = new CountDownLatch(PROJECTS);
        try (var working = new WorkingNode(folder, "autonet.process.idle-timeout = 5s", new Counting(complete))) {
            Node node = working.node;
            found(node, WorkingNode.OWNER);
            assertThat(complete.await(MINUTES, TimeUnit.MINUTES))
                    .as("%s of %s projects left%n%s", complete.getCount(), PROJECTS, working.report())
                    .isTrue();
            working.stopWork();
            String measured = PROJECTS + " projects in " + (System.nanoTime() - began) / 1_000_000_000 + " s, "
                    + entities(node) + " processes in memory";
            long deadline = Patience.until(120);
            var never = new CountDownLatch(1);
            while (entities(node) > PROJECTS / 10 + 10) {
                assertThat(System.nanoTime()).as("%s are left", entities(node)).isLessThan(deadline);
                never.await(1, TimeUnit.SECONDS);
            }
            return measured + ", " + entities(node) + " when idle";
        }
    }

    private static double entities(Node node) {
        return node.metrics()
                .scrape()
                .lines()
                .filter(line -> line.startsWith("autonet_entities "))
                .mapToDouble(line -> Double.parseDouble(line.split(" ", -1)[1]))
                .findFirst()
                .orElseThrow();
    }

    private static void found(Node node, Ed25519Key owner) {
        var model = new ModelSpec(ModelSpec.Architecture.ofLabel("mlp"), 8, 8, 10);
        byte[] initial = Parameters.of(node.trainer().initial(model, 1)).encode();
        BlobId blob = Local.await(node.client().putBlob(owner, initial), 60);
        ProcessId account = ProcessId.owned(
                Kind.ACCOUNT, node.genesis().networkId(), owner.identity().address());
        for (int i = 0; i < PROJECTS; i++) {
            var terms = new ProjectTerms(
                    "project " + i,
                    Recipes.toProject(TrainingPlan.standard(model, 1).withSteps(2)),
                    blob,
                    1,
                    REWARD,
                    2,
                    3,
                    1,
                    List.of(WorkingNode.PROPOSER),
                    5,
                    PHASES,
                    false);
            var founding = new ProjectCommand.Found(owner.identity(), terms);
            Local.await(
                    node.client().submit(owner, account, new AccountCommand.Create(founding, REWARD, Asset.ATN)), 120);
        }
    }

    private record Counting(CountDownLatch complete) implements ProjectWork.Listener {
        @Override
        public void joined(ProcessId project, String name) {
            assertThat(name).startsWith("project ");
        }

        @Override
        public void moved(ProcessId project, MemberKey member, ProjectWork.Flow flow, Amount amount) {
            assertThat(flow).isNotEqualTo(ProjectWork.Flow.CHARGED);
        }

        @Override
        public void ended(ProcessId project, RoundSummary round) {
            if (round.voided().isPresent()) {
                System.out.println("void: " + round.voided().get());
            }
        }

        @Override
        public void resumed(ProcessId project) {}

        @Override
        public void stopped(ProcessId project, String why) {
            if (why.isEmpty()) {
                complete.countDown();
            }
        }

        @Override
        public void waiting(ProcessId project, String why) {
            System.out.println(project + " waits: " + why);
        }

        @Override
        public void failed(ProcessId project, Throwable cause) {
            throw new AssertionError(project + " cannot be worked for", cause);
        }
    }
}
