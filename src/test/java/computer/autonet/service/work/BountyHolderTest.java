package computer.autonet.service.work;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.engine.work.Town;
import computer.autonet.engine.work.WorkEngine;
import computer.autonet.engine.work.training.Duties;
import computer.autonet.engine.work.training.WorkEvent;
import computer.autonet.ml.selection.BountyBaseline;
import computer.autonet.ml.selection.BountyRecipe;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.learning.Aggregation;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.PhaseTimes;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.project.bounty.BountyStatus;
import computer.autonet.protocol.project.bounty.HolderOutcome;
import computer.autonet.protocol.project.bounty.HolderPay;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.BountyFloor;
import computer.autonet.protocol.task.BountyTerms;
import computer.autonet.protocol.task.TaskEvent;
import computer.autonet.testkit.TinyBounty;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A holder's check of the floor, against honest and overstating owners, on virtual time. */
class BountyHolderTest {
    private static final EncodedExamples TEST = TinyBounty.rows(1, 200);
    private static final BountyRecipe RECIPE = TinyBounty.recipe("trees", TEST);
    private static final SlicedHoldout SETS = SlicedHoldout.forBounty(TEST, 2, true);
    private static final int HOLDER = 3;

    private final Town town = new Town(1, 1, 3);
    private final TinyBounty.DirectTrainer trainer = new TinyBounty.DirectTrainer();
    private final WorkEngine engine = town.engine(new Town.Folder(), trainer);
    private final List<String> notes = new ArrayList<>();
    private final List<Throwable> departures = new ArrayList<>();

    @AfterEach
    void close() {
        town.close();
    }

    private BountyFloor highestFloor(int statedRows) {
        return new BountyBaseline(trainer, RECIPE.initial(), () -> true)
                .bound((EncodedExamples) SETS.truth(1, 1, List.of()), statedRows)
                .floor(1, statedRows);
    }

    /** Offers a bounty, and starts the holder and everybody else but the owner. */
    private void offer(BountyFloor floor) {
        ProjectTerms terms = ProjectTerms.withBounty(
                "bounty",
                RECIPE.plan().toRecipe(),
                Town.get(town.client.putBlob(
                        Town.key(0), RECIPE.initial().parameters().encode())),
                2,
                5,
                3,
                5,
                PhaseTimes.each(60_000),
                Aggregation.APPEND,
                Optional.empty(),
                new BountyTerms(Amount.ofTokens(1_000), 1, 0, "label", List.of(), Optional.empty()).withFloor(floor));
        var found = new ProjectCommand.Found(Town.key(0).identity(), terms);
        ProcessId project = Town.get(town.client.submit(
                        Town.key(0),
                        Town.get(town.client.network())
                                .owned(Kind.ACCOUNT, Town.key(0).identity().address()),
                        new AccountCommand.Create(found, Amount.ofTokens(1_100), Asset.ATN)))
                .created()
                .get(0);
        town.project = project;
        engine.holder(
                Town.key(HOLDER),
                project,
                Town.STAKE,
                TinyBounty.rows(2, 600),
                BountyHolder.duties(terms, notes::add, departures::add));
        engine.aggregator(Town.key(2), project, Town.STAKE, Duties.OWED);
        IntStream.range(13, 16)
                .forEach(person -> engine.coordinator(Town.key(person), project, Town.STAKE, Duties.OWED));
    }

    private HolderPay firstRound() {
        engine.proposer(Town.key(0), town.project, Town.STAKE, SETS, Duties.OWED);
        town.run(state -> !state.models().isEmpty());
        return BountyStatus.of(town.state())
                .orElseThrow()
                .rounds()
                .get(0)
                .holders()
                .get(0);
    }

    private boolean isMember() {
        return town.state()
                .roster()
                .containsKey(new MemberKey(Role.SOLVER, Town.key(HOLDER).identity()));
    }

    private Amount wealth() {
        return Town.get(town.client.account(Town.key(HOLDER).identity().address()))
                .state()
                .total();
    }

    @Test
    void fit14AHolderWaitsForTheOwnerAndRevealsUnderAPlausibleFloor() {
        offer(highestFloor(TEST.count()));
        town.awaitEvent("owner is away");
        assertThat(isMember()).isFalse();

        assertThat(firstRound().outcome()).isEqualTo(HolderOutcome.WEIGHTED);
        assertThat(notes).singleElement().asString().contains("is plausible", "the 100 revealed test rows");
        assertThat(departures).isEmpty();
        assertThat(SolverBriefing.checkFloor(town.client, town.project, Optional.empty()))
                .contains(notes.get(0));
    }

    @Test
    void fit14AnOverstatedFloorBuysNoUpdateAndTheHolderLeavesWithoutAFine() {
        offer(new BountyFloor(highestFloor(TEST.count()).removedMicros() + 1, TEST.count()));
        Amount before = wealth();

        assertThat(firstRound().outcome()).isEqualTo(HolderOutcome.WITHHELD);
        town.network.runDue();
        assertThat(isMember()).isFalse();
        assertThat(wealth()).isEqualTo(before);
        assertThat(departures)
                .singleElement()
                .satisfies(cause -> assertThat(cause).hasMessageStartingWith("FLOOR_OVERSTATED"));
        assertThatThrownBy(() -> SolverBriefing.checkFloor(town.client, town.project, Optional.empty()))
                .hasMessageContainingAll("FLOOR_OVERSTATED", "nothing was staked");
    }

    @Test
    void fit13ClaimingMoreRowsThanRound1ShowsDoesNotRaiseTheBound() {
        offer(highestFloor(1_000_000));

        assertThat(firstRound().outcome()).isEqualTo(HolderOutcome.WITHHELD);
    }

    @ParameterizedTest
    @ValueSource(strings = {"too few", "missing", "kept back"})
    void fit14UnreadableFirstRowsBuyNoUpdateAndTheHolderLeavesWithoutAFine(String fault) {
        offer(new BountyFloor(BountyFloor.MAX_MICROS, TEST.count()));
        Amount before = wealth();
        boolean tooFew = fault.equals("too few");
        engine.proposer(
                Town.key(0),
                town.project,
                Town.STAKE,
                (round, attempt, revealed) ->
                        tooFew && round == 1 ? TinyBounty.rows(3, 1) : SETS.truth(round, attempt, revealed),
                Duties.OWED);
        if (tooFew) {
            town.run(state -> state.stage() instanceof Stage.Paused);
            Town.get(town.client.submit(Town.key(0), town.project, new ProjectCommand.Resume()));
        } else {
            loseFirstRows(fault.equals("missing") ? town.network::forget : town.network::keepBack);
        }
        town.run(state ->
                !departures.isEmpty() || town.event("solver", "Revealed").isPresent());
        town.network.runDue();

        assertThat(town.event("solver", "Revealed")).as(notes.toString()).isEmpty();
        assertThat(isMember()).isFalse();
        // A void attempt also gives it the owner's penalty (PROJ-13).
        assertThat(wealth()).isGreaterThanOrEqualTo(before);
        assertThat(departures)
                .singleElement()
                .satisfies(cause -> assertThat(cause).hasMessageContainingAll("FLOOR_OVERSTATED", "cannot be checked"));
    }

    @Test
    void fit14StallingTheFirstRowsOrWithdrawingTheInitialModelDoesNotPassTheCheck() {
        offer(highestFloor(TEST.count()));
        firstRound();

        town.network.forget(town.state().terms().initialModel().hash());
        assertThatThrownBy(() -> SolverBriefing.checkFloor(town.client, town.project, Optional.empty()))
                .hasMessageContainingAll("FLOOR_OVERSTATED", "cannot be checked");

        town.network.keepBack(firstRows());
        var check = FloorCheck.of(town.client, town.state())
                .orElseThrow()
                .run(
                        trainer,
                        () -> CompletableFuture.completedFuture(RECIPE.initial().parameters()),
                        Optional.empty(),
                        1_000);
        assertThat(town.network.result(check)).hasValueSatisfying(finding -> {
            assertThat(finding.overstated()).isTrue();
            assertThat(finding.text()).contains("in time");
        });
    }

    @Test
    void fit14ACheckThatFailsOnTheHoldersOwnMachineDoesNotPass() {
        offer(highestFloor(TEST.count()));
        firstRound();

        var check = FloorCheck.of(town.client, town.state())
                .orElseThrow()
                .run(
                        trainer,
                        () -> CompletableFuture.failedFuture(new IllegalStateException("no memory")),
                        Optional.empty(),
                        1_000);

        assertThat(town.network.result(check)).hasValueSatisfying(finding -> {
            assertThat(finding.overstated()).isTrue();
            assertThat(finding.text()).contains("no memory");
        });
    }

    /** Applies the fault to the first test rows as soon as they are revealed. */
    private void loseFirstRows(Consumer<Hash> fault) {
        var done = new AtomicBoolean();
        town.listener = (who, role, event) -> {
            if (event instanceof WorkEvent.TruthRevealed && !done.getAndSet(true)) {
                fault.accept(firstRows());
            }
        };
    }

    private Hash firstRows() {
        return town.network.processes().stream()
                .filter(process -> process.kind() == Kind.TASK)
                .flatMap(task -> town.network.log(task).stream())
                .flatMap(entry -> entry.draft().events().stream())
                .filter(TaskEvent.TruthRevealed.class::isInstance)
                .map(event ->
                        ((TaskEvent.TruthRevealed) event).truth().ciphertext().hash())
                .findFirst()
                .orElseThrow();
    }

    @Test
    void fit14ANewHolderStakesNothingIfTheFirstRowsAreGoneOrItsGatewayIsBusy() {
        offer(highestFloor(TEST.count()));
        firstRound();
        Hash rows = firstRows();

        town.network.fullFor(rows::equals);
        assertThatThrownBy(() -> SolverBriefing.checkFloor(town.client, town.project, Optional.empty()))
                .hasMessageContainingAll("FLOOR_OVERSTATED", "cannot be checked", "try again later");

        town.network.fullFor(blob -> false);
        town.network.forget(rows);
        assertThatThrownBy(() -> SolverBriefing.checkFloor(town.client, town.project, Optional.empty()))
                .hasMessageContainingAll("FLOOR_OVERSTATED", "cannot be checked", "nothing was staked");
    }
}
