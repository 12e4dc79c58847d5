package computer.autonet.engine.governance;

import static computer.autonet.protocol.trial.ReportedProject.UPHELD;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.NodeGateway;
import computer.autonet.client.court.ProjectReviews;
import computer.autonet.protocol.court.CourtCommand;
import computer.autonet.protocol.trial.TrialState.Stage;
import computer.autonet.v1.GatewayService;
import computer.autonet.v1.ReadEntriesRequest;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.stream.Materializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a starting worker reads to learn whether a court has approved a project. */
@Tag("faults")
class ReviewHistoryCostTest extends ReportCourtroom {
    private final AtomicInteger entries = new AtomicInteger();

    /** Trials without judges, which end without a ruling. */
    private void addTrials(int count) {
        for (int i = 0; i < count; i++) {
            run(claim(Amount.ZERO), () -> {}, Stage.OVER);
        }
    }

    /** The objection that a new client finds, and in {@link #entries} how many log entries it read for that. */
    private Optional<String> objection() {
        entries.set(0);
        var counting = (GatewayService) Proxy.newProxyInstance(
                GatewayService.class.getClassLoader(),
                new Class<?>[] {GatewayService.class},
                (proxy, method, arguments) -> arguments != null && arguments[0] instanceof ReadEntriesRequest request
                        ? network.readEntries(request).map(entry -> {
                            entries.incrementAndGet();
                            return entry;
                        })
                        : method.invoke(network, arguments));
        var starting = new NetworkClient(new NodeGateway(counting, Materializer.createMaterializer(system)));
        return new ProjectReviews(starting, court).objection(project, project());
    }

    private int readsForANewProject() {
        network.pass(Duration.ofDays(8).toMillis());
        project = project(0);
        assertThat(objection()).get().asString().contains("has not asked");
        return entries.get();
    }

    @Test
    void join05TrialsFromBeforeAProjectAreNotRead() {
        addTrials(105);
        int early = readsForANewProject();
        addTrials(945);
        int late = readsForANewProject();
        System.out.printf(
                "entries read after 105 and 1,050 trials: %d and %d, of %d%n",
                early, late, network.log(court).size());
        assertThat(late).isEqualTo(early).isLessThan(100);
    }

    @Test
    void join05AnArchivedRejectionStillCounts() {
        enlistJudges(2, 3, 4);
        modelsSay = UPHELD;
        send(OWNER, new ProjectReviews(client, court).claim(project, project(), "A game."));
        ProcessId review = docket().trial();
        decide(review, Stage.OVER);
        for (int judge = 2; judge <= 4; judge++) {
            act(judge, court, new CourtCommand.Resign());
        }
        addTrials(105);
        assertThat(state().trials()).doesNotContainKey(1L);
        assertThat(objection()).get().asString().contains("rejected its description");
    }
}
