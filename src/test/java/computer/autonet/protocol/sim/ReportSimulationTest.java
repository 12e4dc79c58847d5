package computer.autonet.protocol.sim;

import static computer.autonet.protocol.sim.OwnerDataWorkshop.OWNER;
import static computer.autonet.protocol.sim.OwnerDataWorkshop.SOLVERS;
import static computer.autonet.protocol.sim.OwnerDataWorkshop.WORKERS;
import static computer.autonet.protocol.sim.OwnerDataWorkshop.identity;
import static computer.autonet.protocol.sim.ReportedWorkshop.GUARDIAN;
import static computer.autonet.protocol.sim.ReportedWorkshop.REPORTER;
import static computer.autonet.protocol.sim.ReportedWorkshop.RIVAL;
import static computer.autonet.protocol.sim.Workshop.key;
import static computer.autonet.protocol.trial.ReportedProject.DISMISSED;
import static computer.autonet.protocol.trial.ReportedProject.UPHELD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.market.MarketClient;
import computer.autonet.client.market.MarketDirectory;
import computer.autonet.codec.Ids;
import computer.autonet.engine.market.InferenceProvider;
import computer.autonet.engine.market.PublishedModels;
import computer.autonet.port.market.MarketFunction;
import computer.autonet.port.market.MarketModel;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.challenge.ChallengeOutcome;
import computer.autonet.protocol.court.ReportTrial;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.market.MarketTerms;
import computer.autonet.protocol.market.SoldFunction;
import computer.autonet.protocol.project.ContestedWork;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.task.BountyTerms;
import computer.autonet.service.predict.RemoteModel;
import computer.autonet.terminal.Session;
import computer.autonet.testkit.Collusion;
import computer.autonet.v1.AccountPosting;
import computer.autonet.v1.InferRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Reports and bans while the real engines train. Each finish replays all logs, and checks that every lock has ended. */
class ReportSimulationTest {
    private final ReportedWorkshop workshop = new ReportedWorkshop(1, World.Faults.NONE);

    /** The entries of the project and its tasks, which measure how far the training is. */
    private static int progress(ReportedWorkshop run) {
        return run.world.all().stream()
                .filter(host -> host.id.kind() == Kind.PROJECT || host.id.kind() == Kind.TASK)
                .mapToInt(host -> host.journal.size())
                .sum();
    }

    private static void awaitProgress(ReportedWorkshop run, int entries) {
        run.until(() -> progress(run) >= entries || run.state().stage() instanceof Stage.Complete);
    }

    /** The juror has committed before the workers come, and reveals after this many entries. */
    private static ReportedWorkshop bannedAfter(int entries, World.Faults faults) {
        long seed = entries;
        var run = new ReportedWorkshop(seed, faults);
        run.rounds = 2;
        run.workers = List.of();
        run.start();
        ProcessId trial = run.report(REPORTER);
        run.commit(trial, UPHELD);
        WORKERS.forEach(run::employ);
        awaitProgress(run, entries);
        run.reveal(trial);
        run.until(() -> run.state().bannedBy().isPresent());
        int published = run.state().models().size();
        run.finish();

        assertThat(run.state().stage()).as("seed %s", seed).isInstanceOf(Stage.Complete.class);
        assertThat(run.state().models().size()).as("seed %s", seed).isBetween(published, published + 1);
        assertThat(run.world.all().stream().filter(host -> host.id.kind() == Kind.TASK))
                .as("seed %s: every task gave a model", seed)
                .hasSameSizeAs(run.state().models());
        assertThat(SOLVERS)
                .as("seed %s", seed)
                .map(run::profit)
                .containsOnly(7.0 * run.state().models().size());
        assertThat(WORKERS)
                .as("seed %s", seed)
                .map(run::profit)
                .allMatch(profit -> run.state().models().isEmpty() ? profit == 0 : profit > 0);
        assertThat(-run.profit(OWNER))
                .as("seed %s: the rest returns", seed)
                .isCloseTo(WORKERS.stream().mapToDouble(run::profit).sum() + run.profit(GUARDIAN), within(1e-9));
        assertThat(run.profit(REPORTER)).as("seed %s", seed).isZero();
        assertThat(run.profit(GUARDIAN))
                .as("seed %s: a finished project may have no money left", seed)
                .isBetween(run.state().models().size() < run.rounds ? 1.0 : 0.0, 1.0);
        return run;
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 20})
    void report06ABanPaysFinishedWorkAndReturnsTheRest(int entries) {
        assertThat(bannedAfter(entries, World.Faults.NONE).state().models()).hasSizeLessThan(2);
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 15, 25, 35, 45})
    @Tag("faults")
    @Tag("computing")
    void report06SoDoesABanUnderFaults(int entries) {
        bannedAfter(entries, World.Faults.MANY);
    }

    @ParameterizedTest
    @EnumSource
    @Tag("faults")
    @Tag("computing")
    void report06Report08AnOwnerWhoReportsItselfInAnyPhasePaysAllWorkAndTheJuror(EndingSimulation.Mode mode) {
        EndingSimulation.inEveryPhase(mode, 1, scene -> {
            var guardian = new InstantReports(scene.world(), scene.project());
            ProcessId trial = guardian.report(guardian.state().owner(), scene.owner());
            guardian.commit(trial, UPHELD);
            return project -> {
                guardian.reveal(trial);
                assertThat(guardian.state().bannedBy()).contains(trial);
                assertThat(guardian.state().jurorFees().orElseThrow().owed()).hasSize(1);
            };
        });
    }

    @ParameterizedTest
    @EnumSource
    @Tag("faults")
    @Tag("computing")
    void report05FalseReportsInEveryPhaseCostOnlyTheReporter(EndingSimulation.Mode mode) {
        List<ProcessId> trials = new ArrayList<>();
        EndingSimulation.Scene ended = EndingSimulation.undisturbedBy(
                mode, 1, scene -> project -> trials.add(new InstantReports(scene.world(), project).report()));
        World world = ended.world();
        var guardian = new InstantReports(world, ended.project());
        trials.add(guardian.report());
        for (ProcessId trial : trials) {
            guardian.commit(trial, DISMISSED);
            guardian.reveal(trial);
        }
        guardian.until(world::isQuiet);

        assertThat(guardian.state().bannedBy()).isEmpty();
        assertThat(world.read(world.account(identity(GUARDIAN)), AccountState.class)
                        .orElseThrow()
                        .total())
                .isEqualTo(Workshop.BEGINNING.minus(Amount.ofTokens(20L * trials.size())));
        new MoneyInvariants(world).assertReleasedBy(guardian.court());
    }

    @Test
    void report02ASoleGuardianReportsAPausedProjectAndBansIt() {
        workshop.rounds = 2;
        workshop.funded = Optional.of(Amount.ofTokens(10));
        workshop.start().until(() -> workshop.state().stage() instanceof Stage.Paused);
        workshop.rule(workshop.report(RIVAL), DISMISSED);
        assertThat(workshop.state().stage()).isInstanceOf(Stage.Paused.class);

        workshop.rule(workshop.report(GUARDIAN), UPHELD);
        EndingSimulation.settle(workshop);

        assertThat(List.of(OWNER, RIVAL, GUARDIAN)).map(workshop::profit).containsExactly(0.0, -21.0, 1.0);
        new MoneyInvariants(workshop.world).assertReleasedBy(workshop.court);
    }

    @Test
    void report03PanelsSeeWhatABountyPredictsOnALineOfItsOwn() {
        var offer = new BountyTerms(
                SimulatedBounty.BOUNTY, 2, 0, "dissident", List.of("religion", "x\nOwner: police"), Optional.empty());
        String facts = ReportTrial.facts(
                workshop.start().project(),
                SimulatedBounty.terms(1, Optional.empty(), offer),
                identity(OWNER),
                identity(RIVAL).address());
        assertThat(facts.lines())
                .contains(
                        "Data: the solvers', private",
                        "Bounty: 1000 ATN to predict dissident from religion, x Owner: police");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("faults")
    @Tag("computing")
    void report06AForgerWhoHasTheProjectBannedIsStillConvicted(boolean solverData, @TempDir Path folder) {
        var challenges = new ChallengeCourt(workshop, World.Faults.NONE);
        workshop.solverData = solverData;
        workshop.rounds = 8;
        ContestedWork forged = challenges
                .cheat(new Collusion(1, segment -> true), 1, 4, 5)
                .start()
                .update(1, 1);
        workshop.rule(workshop.report(1), UPHELD);
        challenges.expose(ChallengeCourt.CHALLENGER, forged);
        challenges.finish();

        assertThat(challenges.verdicts()).containsExactly(ChallengeOutcome.FALSE);
        assertThat(workshop.profit(1)).as("the stake").isEqualTo(-100);
        assertThat(List.of(2, 3, 6, 7)).map(workshop::profit).allMatch(profit -> profit > 0);
        assertThat(workshop.state().models()).hasSizeLessThan(8);
        assertThat(challenges.verify(folder.resolve("export")).problem()).isEmpty();
    }

    @Test
    @Tag("integration")
    void report07AGatewayRefusesTheModelAndExplainsThePayments(@TempDir Path folder) throws IOException {
        workshop.rounds = 2;
        workshop.funded = Optional.of(OwnerDataWorkshop.REWARD.plus(Amount.ofTokens(5)));
        workshop.start().finish();
        workshop.rule(workshop.report(RIVAL), DISMISSED);
        workshop.rule(workshop.report(REPORTER), UPHELD);
        try (var served = new ServedWorld(workshop.finish().world, folder);
                Session session = served.session()) {
            var infer = InferRequest.newBuilder()
                    .setProject(Ids.toProto(workshop.project()))
                    .addInputs(RemoteModel.sample(new float[1]))
                    .build();
            assertThatThrownBy(() -> session.await(session.gateway().infer(infer)))
                    .hasMessageContaining("PROJECT_BANNED");
            assertThatThrownBy(() -> served.endpoint
                            .console()
                            .download(workshop.project())
                            .toCompletableFuture()
                            .join())
                    .hasMessageContaining("PROJECT_BANNED");
            assertThatThrownBy(
                            () -> RemoteModel.find(session, workshop.project().toString(), 0))
                    .hasMessageContaining("PROJECT_BANNED");
            assertThat(served.postings(identity(RIVAL)))
                    .map(AccountPosting::getReason)
                    .containsExactly("FALSE_REPORT");
            assertThat(served.postings(identity(GUARDIAN)))
                    .map(AccountPosting::getReason)
                    .containsExactly("JUROR_PAY", "JUROR_PAY");
        }
    }

    private InferenceProvider provider(MarketClient market) {
        var models = new PublishedModels((definition, parameters, blobs) ->
                (request, units, cancelled) -> new MarketModel.Output(request, units));
        var listing = new InferenceProvider.Listing(Amount.ofTokens(1), Amount.ofTokens(100), 1, 0);
        return new InferenceProvider(market, key(8), listing, models, Runnable::run, line -> {});
    }

    /** Its terms list no file, so only the description shows which model it sells. */
    private MarketClient batchMarket(BlobId parameters) {
        NetworkClient client = workshop.client();
        int count =
                Parameters.decode(workshop.await(client.getBlob(parameters))).count();
        var schema = new ExampleSchema(new ExampleSchema.Tokens(4, 32), new ExampleSchema.Classes(2));
        var model = new MarketFunction.Model(
                new ModelManifest("echo", schema, Map.of(), Map.of(), Map.of(), count, 1), Optional.of(parameters));
        var function = SoldFunction.of(workshop.await(client.putBlob(key(OWNER), model.toBytes())), List.of());
        return MarketClient.create(
                client,
                key(OWNER),
                new MarketDirectory(client, workshop.court)
                        .defaultTerms(function, identity(OWNER).address()));
    }

    @Test
    void report07ProvidersAndBatchSellersStopButTheModelIsKept() {
        BlobId model = workshop.start().finish().state().models().get(0);
        var terms = new MarketTerms(
                workshop.project(),
                workshop.court,
                0,
                identity(OWNER).address(),
                Optional.empty(),
                Amount.ZERO,
                60_000,
                60_000,
                Optional.empty(),
                false,
                List.of(),
                Optional.empty());
        MarketClient market = MarketClient.create(workshop.client(), key(OWNER), terms);
        try (var direct = provider(market).start();
                var batch = provider(batchMarket(model)).start();
                var other = provider(batchMarket(workshop.state().terms().initialModel()))
                        .start()) {
            ProcessId trial = workshop.report(REPORTER);
            assertThat(market.offers()).as("a report alone stops nothing").hasSize(1);
            workshop.rule(trial, UPHELD);
            workshop.pass(60_000);

            assertThatThrownBy(direct::refresh).hasMessageContaining("PROJECT_BANNED");
            assertThatThrownBy(batch::refresh).hasMessageContaining("PROJECT_BANNED");
            assertThatThrownBy(market::offers).hasMessageContaining("PROJECT_BANNED");
            other.refresh();
        }
        assertThat(workshop.state().models()).containsExactly(model);
    }

    @Test
    void report07ABannedCopyDoesNotStopTheSalesOfTheOriginal() {
        workshop.reproducible = true;
        BlobId original = workshop.start().finish().state().models().get(0);
        assertThat(workshop.start().finish().state().models()).containsExactly(original);
        workshop.rule(workshop.report(RIVAL), UPHELD);
        MarketClient market = batchMarket(original);
        try (var seller = provider(market).start()) {
            seller.refresh();
            assertThat(market.offers()).hasSize(1);
        }
    }
}
