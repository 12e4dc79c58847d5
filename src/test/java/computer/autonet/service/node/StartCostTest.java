package computer.autonet.service.node;

import static computer.autonet.protocol.trial.ReportedProject.DISMISSED;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.client.NetworkClient;
import computer.autonet.codec.KnownVersions;
import computer.autonet.ml.training.DispatchingTrainer;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.constitution.ConstitutionCommand;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.project.PhaseTimes;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.Recipe;
import computer.autonet.protocol.trial.TrialState;
import computer.autonet.testkit.CountingReadJournal;
import computer.autonet.testkit.FirstGenesis;
import computer.autonet.testkit.Local;
import computer.autonet.testkit.Patience;
import computer.autonet.testkit.People;
import computer.autonet.testkit.ReportedProjects;
import computer.autonet.v1.GetNetworkRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Counts the journal records that a real node reads at its start, after one and ten times the reports. */
@Tag("faults")
class StartCostTest {
    private static final int SNAPSHOT_EVERY = 10;
    private static final int REPORTS = 12;
    private static final SigningKey GUARDIAN = People.key("guardian");
    private static final Genesis GENESIS = FirstGenesis.of(
            "reported",
            KnownVersions.latest().with(Parameter.REPORT_TIME, 2_000),
            1,
            Tables.copyOf(Map.of(
                    People.ALICE.identity(), Amount.ofTokens(100), People.BOB.identity(), Amount.ofTokens(10_000))),
            Tables.empty(),
            People.key("treasury").identity(),
            List.of(GUARDIAN.identity()));
    private static final ProcessId CONSTITUTION = owned(Kind.CONSTITUTION, GENESIS.networkId());

    @TempDir
    Path folder;

    private static ProcessId owned(Kind kind, Hash owner) {
        return ProcessId.owned(kind, GENESIS.networkId(), owner);
    }

    private static <T> T await(CompletionStage<T> answer) {
        return Local.await(answer, 120);
    }

    private Node start() throws IOException {
        CountingReadJournal.reset();
        var settings = ConfigFactory.parseString("autonet.process.snapshot-every = " + SNAPSHOT_EVERY)
                .withFallback(CountingReadJournal.SETTINGS);
        Node node = Node.start(
                settings.withFallback(NodeConfig.embedded(folder, 0)), GENESIS, DispatchingTrainer.withThreads(1));
        await(node.joined());
        return node;
    }

    private static ProcessId createProject(NetworkClient client) {
        var recipe = new Recipe("mlp", 8, 8, 10, 1, 100, 32, 1_000, 32);
        var terms = new ProjectTerms(
                "Digits",
                recipe,
                new BlobId(Hash.digest("initial")),
                1,
                Amount.ofTokens(1),
                2,
                3,
                1,
                List.of(),
                1,
                PhaseTimes.each(60_000),
                false,
                0,
                ProjectTerms.USUAL_SHARE,
                0,
                Optional.empty(),
                Optional.empty());
        var create = new AccountCommand.Create(new ProjectCommand.Found(People.ALICE.identity(), terms));
        ProcessId project = await(client.submit(
                        People.ALICE,
                        owned(Kind.ACCOUNT, People.ALICE.identity().address()),
                        create))
                .created()
                .get(0);
        awaitState(client, project, ProjectState.Founded.class, state -> true);
        return project;
    }

    private static <S> void awaitState(NetworkClient client, ProcessId id, Class<S> type, Predicate<S> reached) {
        Patience.await(
                id + " is ready",
                120,
                () -> await(client.state(id, type)
                        .handle((state, absent) ->
                                absent == null && state.filter(reached).isPresent())));
    }

    private static void enact(NetworkClient client, long number) {
        var change = Tables.copyOf(Map.of(Parameter.REPORT_TIME.label(), 3_000 * number));
        await(client.submit(
                GUARDIAN,
                CONSTITUTION,
                new ConstitutionCommand.ProposeAmendment(
                        "Time", "More", "", change, Optional.empty(), Optional.empty())));
        await(client.submit(GUARDIAN, CONSTITUTION, new ConstitutionCommand.GiveOpinion(number, true, "")));
    }

    private static void dismissReports(NetworkClient client, ProcessId project, int count) {
        List<ProcessId> trials = Stream.generate(() -> ReportedProjects.file(client, People.BOB, project))
                .limit(count)
                .toList();
        for (ProcessId trial : trials) {
            awaitState(client, trial, TrialState.Opened.class, state -> state.stage() == TrialState.Stage.SEALING);
            ReportedProjects.rule(client, GUARDIAN, trial, DISMISSED);
        }
    }

    /** Once the node knows this many enacted laws. */
    private static long recordsRead(Node node, int laws) {
        Patience.await(
                laws + " laws are known",
                120,
                () -> await(node.api().getNetwork(GetNetworkRequest.getDefaultInstance()))
                                .getEnactedCount()
                        == laws);
        return CountingReadJournal.records("constitution", "court", "trial");
    }

    @Test
    void law06AStartDoesNotReadPastReportsAndStillKnowsEveryLaw() throws IOException {
        ProcessId project;
        try (Node node = start()) {
            project = createProject(node.client());
            enact(node.client(), 1);
            dismissReports(node.client(), project, REPORTS);
        }
        long early;
        try (Node node = start()) {
            early = recordsRead(node, 1);
            dismissReports(node.client(), project, 9 * REPORTS);
            enact(node.client(), 2);
        }
        try (Node node = start()) {
            long late = recordsRead(node, 2);
            System.out.printf("records read after %d and %d reports: %d and %d%n", REPORTS, 10 * REPORTS, early, late);
            // The records after the snapshot, and a few probes that find its last entry.
            assertThat(List.of(early, late)).allMatch(records -> records > 0 && records < 4 * SNAPSHOT_EVERY);
        }
    }
}
