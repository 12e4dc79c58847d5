package computer.autonet.engine.work;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.app.demo.adversary.Behaviour;
import computer.autonet.base.Kind;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.NodeGateway;
import computer.autonet.engine.work.training.WorkListener;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.Stage;
import computer.autonet.testkit.InMemoryNetwork;
import computer.autonet.testkit.Local;
import computer.autonet.testkit.Patience;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Closing and interruption on real threads. The {@link Town} supplies only the project and its keys. */
@Timeout(180)
class ThreadedEngineTest {
    private final Local local = new Local();
    private final Town town = new Town(1, 2, 3);
    private final InMemoryNetwork network = town.network.toThreaded(local.materializer());
    private final ExecutorService threads = Executors.newFixedThreadPool(2);
    private final ExecutorService trainingThread = Executors.newSingleThreadExecutor();

    @AfterEach
    void stop() {
        threads.shutdownNow();
        trainingThread.shutdownNow();
        local.close();
    }

    private WorkEngine engine(Executor training) {
        var client = new NetworkClient(new NodeGateway(network, local.materializer()));
        return new WorkEngine(
                client, new SoftmaxTrainer(training), new Town.Folder(), threads, () -> true, WorkListener.NONE);
    }

    private ProjectState.Founded state() {
        return (ProjectState.Founded) network.state(town.project);
    }

    @Test
    void work13AnEngineThatAnotherThreadClosesWhileItJoinsEndsItsParticipantsAndWatches() throws InterruptedException {
        var joining = new CountDownLatch(1);
        network.onEntry(joining::countDown);
        List<Participant> participants;
        try (WorkEngine engine = engine(trainingThread)) {
            participants = List.of(
                    town.proposer(engine, 1, Behaviour.HONEST),
                    town.aggregator(engine, 2),
                    town.solver(engine, 3, Behaviour.HONEST));
            joining.await();
        }

        assertThat(participants)
                .allSatisfy(participant -> assertThat(participant.finished()).isCompleted());
        Patience.await("no watch", 10, () -> network.watches() == 0);
    }

    @Test
    void work05ASolverWhoseTrainingIsInterruptedFinishesTheRoundAfterARestart() throws InterruptedException {
        var training = new CountDownLatch(1);
        Executor untilInterrupted = task -> trainingThread.execute(() -> {
            training.countDown();
            try {
                new CountDownLatch(1).await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                task.run();
            }
        });
        try (WorkEngine others = engine(threads);
                WorkEngine restarted = engine(threads)) {
            town.staff(others, 1, 3);
            try (WorkEngine first = engine(untilInterrupted)) {
                town.solver(first, 4, Behaviour.HONEST);
                training.await();
            }
            trainingThread.shutdownNow();

            Local.await(town.solver(restarted, 4, Behaviour.HONEST).finished().thenApply(done -> true), 30);
        }

        assertThat(state().stage()).isInstanceOf(Stage.Complete.class);
        assertThat(state().summaries().get(0).accepted()).contains(Town.key(4).identity());
        assertThat(state().roster().values())
                .allMatch(member -> member.charged().isZero());
        assertThat(((AccountState) network.state(town.owned(Kind.ACCOUNT, 4))).locks())
                .hasSize(1);
    }
}
