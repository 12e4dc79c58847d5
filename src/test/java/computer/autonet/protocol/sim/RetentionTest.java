package computer.autonet.protocol.sim;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.adapter.work.WorkFolder;
import computer.autonet.base.Asset;
import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.engine.retention.BlobPruner;
import computer.autonet.engine.work.Stake;
import computer.autonet.engine.work.WorkEngine;
import computer.autonet.engine.work.training.CoordinatorDuty;
import computer.autonet.engine.work.training.Duties;
import computer.autonet.engine.work.training.Duty;
import computer.autonet.engine.work.training.ParticipantContext;
import computer.autonet.engine.work.training.WorkListener;
import computer.autonet.port.storage.PrunableBlobs;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.market.MarketCommand;
import computer.autonet.protocol.market.MarketOffer;
import computer.autonet.protocol.project.OwnerData;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.task.BestRound;
import computer.autonet.protocol.task.RoundReport;
import computer.autonet.protocol.task.ScalingTerms;
import computer.autonet.protocol.task.TaskEvent;
import computer.autonet.protocol.task.TaskState;
import computer.autonet.protocol.task.Vote;
import computer.autonet.testkit.MemoryIndex;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The pruner on logs that the real engines write on virtual time. The store grants every release. */
class RetentionTest {
    private static final long DAY = Duration.ofDays(1).toMillis();

    private final ChallengeCourt court = new ChallengeCourt(1);
    private final OwnerDataWorkshop workshop = court.workshop;
    private final MemoryIndex rows = new MemoryIndex();
    private final Map<BlobId, Set<Identity>> pruned = new HashMap<>();

    /** Another node objects to the expiry of projects created before this time. */
    private long objectsBefore;

    private BlobPruner pruner(int days) {
        return new BlobPruner(
                workshop.client(),
                rows,
                new PrunableBlobs() {
                    @Override
                    public CompletionStage<Boolean> hasExpired(long createdMillis, long settledMillis) {
                        return CompletableFuture.completedFuture(createdMillis >= objectsBefore);
                    }

                    @Override
                    public CompletionStage<Boolean> prune(BlobId id, Map<Identity, Long> released) {
                        pruned.put(id, released.keySet());
                        return CompletableFuture.completedFuture(true);
                    }
                },
                Duration.ofDays(days));
    }

    /** Machines' clocks are up to a minute off. */
    private BlobPruner enable(int days) {
        workshop.pass(61_000);
        BlobPruner pruner = pruner(days);
        workshop.pass(61_000);
        return pruner;
    }

    /** With an hour to spare, because the clocks that stamp entries may be ahead. */
    private long after(int days) {
        return workshop.world.nowMillis() + days * DAY + DAY / 24;
    }

    private void train(int rounds) {
        workshop.rounds = rounds;
        workshop.start().until(() -> workshop.state().stage() instanceof Stage.Complete);
    }

    private List<BlobId> updates() {
        return workshop.state().summaries().stream()
                .flatMap(
                        round -> workshop.logged(round.task().orElseThrow(), TaskEvent.SolutionRevealed.class).stream())
                .map(revealed -> revealed.update().ciphertext())
                .toList();
    }

    /** A project of an outsider that names these blobs as its data. */
    private ProcessId name(List<BlobId> shards) {
        ProjectTerms like = workshop.state().terms();
        ProjectTerms terms = ProjectTerms.withOwnerData(
                "other",
                like.recipe(),
                like.initialModel(),
                1,
                like.reward(),
                like.solvers(),
                like.coordinators(),
                2,
                workshop.phases,
                0,
                new OwnerData(
                        shards,
                        BlobId.of(new byte[1]),
                        Optional.empty(),
                        false,
                        false,
                        Optional.empty(),
                        Optional.empty()));
        ProcessId project = court.submit(
                        8,
                        new AccountCommand.Create(
                                new ProjectCommand.Found(OwnerDataWorkshop.identity(8), terms),
                                like.reward(),
                                Asset.ATN))
                .created()
                .get(0);
        workshop.until(
                () -> workshop.world.read(project, ProjectState.Founded.class).isPresent());
        return project;
    }

    private void close(ProcessId project) {
        workshop.await(workshop.client().submit(Workshop.key(8), project, new ProjectCommand.Close()));
    }

    @Test
    void retain01AnEarlierProjectKeepsEverythingEvenIfALaterOneNamesIt() {
        train(2);
        BlobPruner pruner = enable(1);
        close(name(workshop.data().shards()));
        pruner.sweep(after(1_000));
        assertThat(pruned).containsOnlyKeys(BlobId.of(new byte[1]));
    }

    @Test
    void retain02TheLongerOfThePromisedAndTheCurrentTimeCounts() {
        enable(10);
        train(1);
        assertThat(enable(1).sweep(after(9))).isZero();
        BlobPruner longer = enable(20);
        assertThat(longer.sweep(after(19))).isZero();
        assertThat(longer.sweep(after(20))).isPositive();
    }

    @Test
    void retain02NothingIsPrunedWhileARoundCanBeChallenged() {
        BlobPruner pruner = enable(1);
        court.start().published(1);
        assertThat(pruner.sweep(after(2))).isZero();
        court.finish();
        pruner.sweep(after(2));
        assertThat(pruned.keySet()).containsAll(updates());
    }

    @Test
    void retain03TheBestTheLastAndAnOfferedModelStay() {
        BlobPruner pruner = enable(1);
        workshop.rounds = 4;
        workshop.scaling = Optional.of(ScalingTerms.NONE.with(Optional.of(new BestRound(0))));
        court.cheat(new RisingLoss(), 4, 5, 6);
        var sim = new SimulatedMarket(court, World.Faults.NONE);
        pruner.sweep(after(1));
        List<BlobId> models = workshop.state().models();
        assertThat(models).filteredOn(pruned::containsKey).containsExactly(models.get(1), models.get(2));

        pruned.clear();
        rows.rows.keySet().removeIf(key -> !key.startsWith("setting/"));
        sim.serve(SimulatedMarket.CHEAP, "0.002", SimulatedMarket.HONEST);
        MarketOffer offer = sim.provider(SimulatedMarket.CHEAP).offer();
        sim.market.submit(
                SimulatedMarket.key(SimulatedMarket.CHEAP),
                new MarketCommand.Offer(new MarketOffer(offer.price(), offer.capacity(), 2, offer.key())));
        pruner.sweep(after(1));
        assertThat(models).filteredOn(pruned::containsKey).containsExactly(models.get(2));
        assertThat(pruned.keySet())
                .containsAll(updates())
                .containsAll(workshop.data().blobs())
                .doesNotContain(workshop.state().terms().initialModel());
    }

    private static final class RisingLoss implements Duties {
        @Override
        public Duty coordinator(ParticipantContext context) {
            return new CoordinatorDuty(context) {
                @Override
                protected CompletionStage<Vote> vote(ProcessId task, TaskState.Evidence evidence) {
                    var report = RoundReport.of("accuracy", 1, evidence.terms().round(), List.of());
                    return super.vote(task, evidence).thenApply(vote -> vote.with(report));
                }
            };
        }
    }

    @Test
    void retain04AnotherProjectHoldsABlobAndReleasesOnlyItsOwnersUpload() {
        BlobPruner pruner = enable(1);
        train(1);
        BlobId shared = workshop.data().shards().get(0);
        BlobId foreign = BlobId.of(new byte[2]);
        BlobId result = workshop.state().base();
        ProcessId other = name(List.of(shared, foreign, result));
        pruner.sweep(after(1));
        assertThat(pruned).containsKey(workshop.data().validation()).doesNotContainKeys(shared, foreign);

        close(other);
        pruner.sweep(after(1));
        assertThat(pruned)
                .doesNotContainKey(result)
                .containsEntry(foreign, Set.of(OwnerDataWorkshop.identity(8)))
                .containsEntry(shared, Set.of(OwnerDataWorkshop.identity(0), OwnerDataWorkshop.identity(8)));
    }

    @Test
    void retain06AKillAtAnyWriteChangesNothingInTheResult() {
        enable(1);
        train(1);
        var start = new TreeMap<>(rows.rows);
        rows.writesLeft = 10_000;
        pruner(1).sweep(after(1));
        long writes = 10_000 - rows.writesLeft;
        var expected = Map.copyOf(pruned);
        assertThat(expected).isNotEmpty();
        for (long kill = 0; kill < writes; kill++) {
            rows.rows.clear();
            rows.rows.putAll(start);
            pruned.clear();
            rows.writesLeft = kill;
            try {
                pruner(1).sweep(after(1));
            } catch (UncheckedIOException killed) {
                rows.writesLeft = Long.MAX_VALUE;
                pruner(1).sweep(after(1));
            }
            assertThat(pruned).as("killed at write %d", kill).isEqualTo(expected);
        }
    }

    @Test
    void retain07TheThirtiethProjectCostsNoMoreThanTheThird() {
        BlobPruner pruner = enable(1);
        workshop.workers = List.of();
        workshop.start();
        List<Long> costs = new ArrayList<>();
        for (int i = 0; i < 30; i++) {
            close(name(Stream.of("a" + i, "b" + i, "c" + i)
                    .map(text -> new BlobId(Hash.digest(text)))
                    .toList()));
            workshop.pass(5_000);
            rows.cost = 0;
            assertThat(pruner.sweep(after(1))).isEqualTo(4);
            costs.add(rows.cost);
        }
        assertThat(costs.get(29)).isLessThanOrEqualTo(costs.get(2));
    }

    @Test
    void retain12AProjectWaitsForAnObjectingNodeAndDelaysNoOther() {
        BlobPruner pruner = enable(1);
        train(1);
        workshop.pass(61_000);
        objectsBefore = workshop.world.nowMillis();
        workshop.pass(61_000);
        close(name(workshop.data().shards()));
        pruner.sweep(after(1));
        assertThat(pruned).containsOnlyKeys(BlobId.of(new byte[1]));

        objectsBefore = 0;
        pruner.sweep(after(1));
        assertThat(pruned.keySet()).containsAll(workshop.data().blobs());
    }

    private WorkEngine engine(WorkFolder store) {
        NetworkClient client = workshop.client();
        return new WorkEngine(
                client,
                court.jurorsTrainer,
                store,
                client.timer().after(0),
                () -> true,
                (who, role, event) -> workshop.events.add(event));
    }

    private void passHours(int hours) {
        for (int i = 0; i < 2 * hours; i++) {
            workshop.pass(DAY / 48);
        }
    }

    @Test
    void retain10OneParticipantsEndReleasesNothingOfARunningProject(@TempDir Path folder) {
        workshop.rounds = 3;
        workshop.start();
        var store = new WorkFolder(folder);
        store.forProject(workshop.project()).save("update-of-another", new byte[1]);
        try (var engine = engine(store)) {
            engine.solver(Workshop.key(8), workshop.project(), Stake.USUAL, Duties.OWED)
                    .abandon(workshop.state().terms());
            assertThat(store.projects()).containsExactly(workshop.project());
            workshop.finish().pass(70_000);
            assertThat(store.projects()).isEmpty();
        }
    }

    @Tag("faults")
    @Tag("computing")
    @Test
    void retain11AMemberErasesAConfidentialProjectThatStaysPausedAndWorksOnWhenItResumes(@TempDir Path folder) {
        workshop.members = workshop.workers;
        workshop.members.forEach(workshop::registerEncryptionKey);
        workshop.confidential = true;
        workshop.workers = workshop.members.subList(1, workshop.members.size());
        workshop.rounds = 2;
        workshop.funded = Optional.of(workshop.reward);
        var store = new WorkFolder(folder);
        try (var engine = engine(store).withoutSpeedTest()) {
            engine.solver(Workshop.key(1), workshop.start().project(), Stake.USUAL, Duties.OWED);
            workshop.until(() -> workshop.state().stage() instanceof Stage.Paused);
            passHours(23);
            assertThat(folder).isDirectoryContaining("glob:**.work");
            passHours(14);
            assertThat(folder).isDirectoryNotContaining("glob:**.work");

            court.submit(0, new AccountCommand.Transfer(workshop.project().hash(), workshop.reward));
            workshop.pass(5_000);
            workshop.await(workshop.client().submit(Workshop.key(0), workshop.project(), new ProjectCommand.Resume()));
            workshop.until(() -> workshop.state().stage() instanceof Stage.Complete);
            assertThat(workshop.attempt(1).accepted()).contains(OwnerDataWorkshop.identity(1));
        }
    }

    @Test
    void retain11ARestartedWorkerErasesAConfidentialProjectWhenItsLastWindowCloses(@TempDir Path folder) {
        BlobPruner pruner = enable(1);
        workshop.members = workshop.workers;
        workshop.members.forEach(workshop::registerEncryptionKey);
        workshop.confidential = true;
        court.start().published(1);
        var store = new WorkFolder(folder);
        store.forProject(workshop.project()).save("update", new byte[1]);
        try (var engine = new WorkEngine(
                workshop.client(), court.jurorsTrainer, store, Runnable::run, () -> true, WorkListener.NONE)) {
            workshop.pass(ChallengeCourt.WINDOW_MILLIS - 10_000);
            assertThat(store.load("update")).isPresent();
            workshop.pass(80_000);
            assertThat(store.load("update")).isEmpty();
            assertThat(store.projects()).isEmpty();
        }
        pruner.sweep(after(1));
        assertThat(pruned)
                .containsKey(workshop.data().validation())
                .doesNotContainKey(workshop.data().keys().orElseThrow());
    }
}
