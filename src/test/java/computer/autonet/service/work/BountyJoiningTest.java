package computer.autonet.service.work;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.adapter.work.WorkFolder;
import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.cli.node.EventPrinter;
import computer.autonet.client.NetworkClient;
import computer.autonet.codec.KnownVersions;
import computer.autonet.engine.work.Stake;
import computer.autonet.engine.work.Town;
import computer.autonet.engine.work.WorkEngine;
import computer.autonet.ml.data.FileOptions;
import computer.autonet.ml.data.dataset.DataAnalysis;
import computer.autonet.ml.data.dataset.DataImporter;
import computer.autonet.ml.data.dataset.ReadOptions;
import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.ml.selection.BountyRecipe;
import computer.autonet.ml.selection.ModelSelection;
import computer.autonet.ml.training.DispatchingTrainer;
import computer.autonet.port.keys.Keys;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ModelDesigner;
import computer.autonet.port.training.SavedModel;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.learning.Aggregation;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.PhaseTimes;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.BountyFloor;
import computer.autonet.protocol.task.BountyTerms;
import computer.autonet.protocol.task.Safeguards;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.testkit.VirtualNetwork;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** Who joins a bounty, and what a holder is told or refused first; on virtual time. */
@Timeout(120)
class BountyJoiningTest {
    private static final SigningKey OWNER = key("owner");
    private static final String HEADER = "age,shop,churned";
    private static final Keys KEYS = new Keys() {
        @Override
        public List<String> names() {
            return List.of("owner", "solver", "aggregator");
        }

        @Override
        public SigningKey signer(String name) {
            return key(name);
        }
    };

    @TempDir
    Path folder;

    private final StringWriter printed = new StringWriter();
    private final DispatchingTrainer trainer = DispatchingTrainer.withThreads(1);
    private VirtualNetwork network;
    private NetworkClient client;
    private Console console;
    private ProjectWork work;
    private BountyRecipe recipe;
    private ProcessId bounty;

    private static final class Host {
        @CommandLine.Mixin
        OutputOptions output = new OutputOptions();
    }

    private static SigningKey key(String name) {
        return Ed25519Key.ofSeed(Hash.digest(name).toArray());
    }

    @BeforeEach
    void offerBounty() throws IOException {
        var funds = new TreeMap<Identity, Amount>();
        KEYS.names().forEach(name -> funds.put(key(name).identity(), Amount.ofTokens(10_000)));
        network = new VirtualNetwork(
                new Genesis("bounty", KnownVersions.latest(), 1, funds, Tables.empty(), OWNER.identity(), List.of()));
        client = network.client();
        var host = new Host();
        new CommandLine(host).setOut(new PrintWriter(printed));
        console = new Console(new EventPrinter(host.output));
        var engine = new WorkEngine(
                client, trainer, new WorkFolder(folder), network.clock, () -> true, new WorkReporter(console, true));
        work = new ProjectWork(client, engine.withoutSpeedTest(), KEYS, List.of(), network.clock, console);
        recipe = recipe(Files.move(table(HEADER, 1_500, ""), folder.resolve("test.csv")), "trees");
        recipe.initial().blobs().forEach(blob -> network.result(client.putBlob(OWNER, blob)));
        bounty = create(ProjectTerms.withBounty(
                "b",
                recipe.plan().toRecipe(),
                recipe.initial().id(),
                1,
                3,
                3,
                3,
                PhaseTimes.each(60_000),
                Aggregation.APPEND,
                Optional.empty(),
                new BountyTerms(Amount.ofTokens(1_000), 3, 0, "churned", List.of("age", "shop"), Optional.empty())));
    }

    @AfterEach
    void stop() {
        work.close();
        trainer.shutDown();
    }

    private static BountyRecipe recipe(Path table, String family) {
        var reading = new ReadOptions(
                Optional.of("churned"),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                List.of("shop"),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                FileOptions.of(Optional.empty(), Optional.empty()),
                List.of(),
                Optional.empty());
        var choice = new ModelDesigner.Choice(Optional.of(family), 0, Optional.empty(), 1, List.of(), List.of());
        try (var importer = new DataImporter(reading, line -> {})) {
            var selection = new ModelSelection(choice, Set.of(), ModelSelection.ProjectKind.BOUNTY, line -> {});
            DataAnalysis analysis = selection.analyze(importer, table);
            EncodedExamples rows = importer.whole(analysis);
            return BountyRecipe.of(
                    selection.create(analysis, rows, rows.count()),
                    false,
                    rows,
                    3,
                    1,
                    OptionalInt.of(1),
                    OptionalInt.empty(),
                    1);
        }
    }

    private Path table(String header, int rows, String lastLine) throws IOException {
        String body = IntStream.range(0, rows)
                .mapToObj(row -> row * 37 % 61 + ",s" + row % 300 + "," + (row % 7 < 3 ? "yes\n" : "no\n"))
                .collect(Collectors.joining());
        return Files.writeString(folder.resolve("rows.csv"), header + "\n" + body + lastLine);
    }

    private ProcessId create(ProjectTerms terms) {
        ProcessId account = network.result(client.network())
                .owned(Kind.ACCOUNT, OWNER.identity().address());
        ProcessId created = network.result(client.submit(
                        OWNER,
                        account,
                        new AccountCommand.Create(
                                new ProjectCommand.Found(OWNER.identity(), terms), Amount.ofTokens(1_100), Asset.ATN)))
                .created()
                .get(0);
        network.runDue();
        return created;
    }

    private ProjectState.Founded state(ProcessId project) {
        return (ProjectState.Founded) network.state(project);
    }

    private static ParticipantConfig holder(Path file) {
        return new ParticipantConfig(
                Role.SOLVER,
                "solver",
                Stake.USUAL,
                Optional.of(new ParticipantConfig.Data(file.toString(), 1, 0, 1, "iid", false, true)));
    }

    @Test
    void thePublishedPreprocessingHasNoMeansOfTheTestLabels() {
        assertThat(Preprocessing.from(recipe.initial().preprocessing())
                        .input()
                        .tablePart()
                        .orElseThrow()
                        .categorical())
                .singleElement()
                .satisfies(shop -> assertThat(shop.means()).isNull());
    }

    @Test
    void join02ADryRunWritesNothingAndTheWorkerSaysTheSameBeforeItStakes() throws IOException {
        ParticipantConfig job = holder(table(HEADER, 50, ""));
        List<String> told = List.of(
                "'churned' from 'age', 'shop'",
                "10 ATN for each 1%",
                "locked for at least 3 days",
                "readable by anyone",
                "at least 20 rows",
                "second identity");
        long entries = network.entries();

        assertThat(dryRunFacts(bounty, job)).contains(told);
        assertThat(network.entries()).isEqualTo(entries);

        work.join(bounty, state(bounty).terms(), job);
        assertThat(printed.toString()).contains(told).doesNotContain("locks");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "years,shop,churned|50|1,s1,no|age",
                "age,shop,left|50|1,s1,no|churned",
                "age,shop,churned|50|old,s1,no|age",
                "age,shop,churned|18|1,s1,no|19 rows"
            })
    void join01AFileThatDoesNotFitIsRefusedBeforeAnyStake(String header, int rows, String lastLine, String named)
            throws IOException {
        ParticipantConfig job = holder(table(header, rows, lastLine));

        assertThatThrownBy(() -> work.join(bounty, state(bounty).terms(), job)).hasMessageContaining(named);
        network.runDue();
        assertThat(state(bounty).roster()).isEmpty();
    }

    @Test
    void join02AHolderThatWasShownABountyDoesNotJoinAProjectThatUploadsRows() throws IOException {
        ParticipantConfig job = holder(table(HEADER, 50, ""));
        ProjectTerms uploading = uploadingTerms();
        ProcessId other = create(uploading);

        assertThatThrownBy(() -> work.join(other, uploading, job)).hasMessageStartingWith("DATA_WOULD_BE_SHARED");
        assertThatThrownBy(() -> work.join(other, state(bounty).terms(), job))
                .hasMessageStartingWith("DATA_WOULD_BE_SHARED");
        network.runDue();
        assertThat(state(other).roster()).isEmpty();
    }

    @Test
    void join09AStoppedWorkerLeavesAProjectThatHasNotBegunUnlessItStays() {
        SigningKey key = key("aggregator");
        var member = new MemberKey(Role.AGGREGATOR, key.identity());
        ProcessId id = create(uploadingTerms());
        work.join(
                id,
                state(id).terms(),
                new ParticipantConfig(Role.AGGREGATOR, "aggregator", Stake.USUAL, Optional.empty()));
        network.run("a stake", () -> state(id).roster().containsKey(member));
        work.close();
        var stakes = new StakeReturn(client, key, "aggregator", Role.AGGREGATOR, console);

        stakes.stop((project, terms) -> false);
        assertThat(state(id).roster()).containsKey(member);

        stakes.stop((project, terms) -> true);
        assertThat(state(id).roster()).isEmpty();
        assertThat(printed.toString()).contains("it has not begun", "can back another project now");
    }

    @Test
    void join02APrivateSolverCommitsNothingToATaskThatAsksForItsRows() {
        try (var town = new Town(1, 1, 3)) {
            WorkEngine engine = town.engine();
            town.staff(engine, 0, 3);
            town.solver(
                    engine, 3, PrivateSolver.duties(((ProjectState.Founded) town.network.state(town.project)).terms()));

            town.network.run("a refusal", () -> town.events.toString().contains("a task asks for more"));
            assertThat(town.events).noneMatch(event -> event.contains("Committed"));
        }
    }

    @Test
    void join02APrivateSolverDoesNotStakeOnOtherTermsThanItWasShown() {
        try (var town = new Town(1, 1, 3)) {
            town.solver(town.engine(), 3, PrivateSolver.duties(state(bounty).terms()));

            town.network.run("a refusal", () -> town.events.toString().contains("DATA_WOULD_BE_SHARED"));
            assertThat(town.events).noneMatch(event -> event.contains("Locking"));
        }
    }

    @Test
    void join01RowsOfAClassThatTheModelLacksAreLeftOutUnlessTheyAreMostOfTheFile() throws IOException {
        List<String> notes = new ArrayList<>();
        ParticipantConfig job = holder(table(HEADER, 50, "1,s1,maybe\n".repeat(3)));

        assertThat(SolverBriefing.dryRun(client, bounty, job, notes::add)
                        .briefing()
                        .examples()
                        .count())
                .isEqualTo(50);
        assertThat(notes).anyMatch(note -> note.contains("no class 'maybe' (3 rows), so those are left out"));

        ParticipantConfig misspelt = holder(table(HEADER, 50, "1,s1,nein\n".repeat(51)));
        assertThatThrownBy(() -> SolverBriefing.dryRun(client, bounty, misspelt, notes::add))
                .hasMessageContainingAll("'nein'", "most of the data");
    }

    private String dryRunFacts(ProcessId project, ParticipantConfig job) {
        return String.join(
                "\n",
                SolverBriefing.dryRun(client, project, job, note -> {})
                        .briefing()
                        .facts()
                        .values());
    }

    @Test
    void join02ADryRunTellsOfTheFloorAndOfAnAbsentOwner() throws IOException {
        BountyTerms offer = state(bounty).terms().bounty().orElseThrow().withFloor(new BountyFloor(600_000, 600));
        ProcessId floored = create(state(bounty)
                .terms()
                .with(new Safeguards(false, Aggregation.APPEND, Optional.empty(), List.of(), Optional.of(offer))));

        assertThat(dryRunFacts(floored, holder(table(HEADER, 50, ""))))
                .contains(
                        "the owner is away",
                        "25 ATN for each 1% of the loss removed beyond the first 60.0%",
                        "its 600 test rows remove 60.0%");
    }

    @Test
    void join12AnAggregatorIsDueInTheFirstHalfOfABountysJoiningTime() {
        var offer = new BountyTerms(Amount.ofTokens(1_000), 3, 600_000, "churned", List.of(), Optional.empty());
        ProjectState.Founded waiting = state(create(state(bounty)
                .terms()
                .with(new Safeguards(false, Aggregation.APPEND, Optional.empty(), List.of(), Optional.of(offer)))));
        var ticket = new RosterTicket(Role.AGGREGATOR, 0.9);

        assertThat(ticket.isDue(waiting, waiting.stage().deadlineMillis() - 400_000, 1))
                .isFalse();
        assertThat(ticket.isDue(waiting, waiting.stage().deadlineMillis() - 300_000, 1))
                .isTrue();
    }

    @Test
    void aHolderIsWarnedOfAnEmptyColumn() throws IOException {
        List<String> notes = new ArrayList<>();
        SolverBriefing.dryRun(client, bounty, holder(table(HEADER, 300, "1,,no")), notes::add);
        assertThat(notes).noneMatch(note -> note.contains("has no value"));
        SolverBriefing.dryRun(client, bounty, holder(table(HEADER, 0, "1,,no\n2,,yes\n".repeat(10))), notes::add);
        assertThat(notes).anyMatch(note -> note.startsWith("warning: the column 'shop' has no value"));
    }

    @Test
    void aModelThatReadsAnUnlistedColumnIsRefused() throws IOException {
        var listing = new BountyTerms(Amount.ofTokens(1_000), 3, 0, "churned", List.of("shop"), Optional.empty());
        ProcessId misleading = create(state(bounty)
                .terms()
                .with(new Safeguards(false, Aggregation.APPEND, Optional.empty(), List.of(), Optional.of(listing))));
        ParticipantConfig job = holder(table(HEADER, 50, ""));

        assertThatThrownBy(() -> SolverBriefing.dryRun(client, misleading, job, note -> {}))
                .hasMessageContaining("'age', contrary to its listing");
    }

    private ProjectTerms uploadingTerms() {
        SavedModel model = recipe(folder.resolve("test.csv"), "mlp").initial();
        model.blobs().forEach(blob -> network.result(client.putBlob(OWNER, blob)));
        return new ProjectTerms(
                "p",
                new TrainingPlan(model.manifest(), 1, 4, 8, 1_000).toRecipe(),
                model.id(),
                1,
                Amount.ofTokens(100),
                3,
                3,
                1,
                List.of(),
                3,
                PhaseTimes.each(60_000),
                false);
    }

    @Test
    void join03AutoSendsNoSolverAndWaitsForHoldersUntilItsStakeIsNeeded() throws IOException {
        List<ParticipantConfig> jobs = List.of(
                holder(table(HEADER, 50, "")),
                new ParticipantConfig(
                        Role.AGGREGATOR, "aggregator", Stake.fixed(Amount.ofTokens(6_000)), Optional.empty()));
        var joiner = new AutoJoiner(client, work, KEYS, jobs, JoinPolicy.parse("0", "6000"), console);
        long idle = AutoJoiner.IDLE.toMillis();

        joiner.scan(0);
        network.await("a stake", () -> !state(bounty).roster().isEmpty());
        joiner.scan(2 * idle);
        assertThat(state(bounty).roster().keySet()).map(MemberKey::role).containsExactly(Role.AGGREGATOR);

        create(state(bounty).terms());
        joiner.scan(3 * idle);
        joiner.scan(4 * idle);
        assertThat(state(bounty).roster()).isEmpty();
    }
}
