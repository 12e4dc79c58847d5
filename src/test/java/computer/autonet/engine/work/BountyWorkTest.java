package computer.autonet.engine.work;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.BlobId;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.engine.work.training.Duties;
import computer.autonet.engine.work.training.Duty;
import computer.autonet.engine.work.training.ParticipantContext;
import computer.autonet.engine.work.training.SolverDuty;
import computer.autonet.engine.work.training.replay.RoundAuditor;
import computer.autonet.engine.work.training.timing.BountyPhases;
import computer.autonet.ml.model.trees.TreeShap;
import computer.autonet.ml.selection.BountyRecipe;
import computer.autonet.port.training.BoostedFamily;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.Examples;
import computer.autonet.port.training.ModelTiming;
import computer.autonet.port.training.Trainer;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.learning.Aggregation;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.learning.TreeEnsemble;
import computer.autonet.protocol.project.ContestedWork;
import computer.autonet.protocol.project.Member;
import computer.autonet.protocol.project.PhaseTimes;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.project.bounty.BountyStatus;
import computer.autonet.protocol.project.bounty.HolderOutcome;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.BountyTerms;
import computer.autonet.protocol.task.TaskState;
import computer.autonet.protocol.task.TaskTerms;
import computer.autonet.service.work.SlicedHoldout;
import computer.autonet.testkit.TinyBounty;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Bounties from stake to pay, with the real families on virtual time. */
class BountyWorkTest {
    private static final EncodedExamples TEST = TinyBounty.rows(1, 300);
    private static final PhaseTimes MINUTE = PhaseTimes.each(60_000);

    private final Town town = new Town(1, 1, 3);
    private final TinyBounty.DirectTrainer trainer = new TinyBounty.DirectTrainer();
    private final WorkEngine engine = town.engine(new Town.Folder(), trainer);

    @AfterEach
    void close() {
        town.close();
    }

    private ProcessId found(BountyRecipe recipe, int holders, PhaseTimes phases) {
        BlobId initial = Town.get(
                town.client.putBlob(Town.key(0), recipe.initial().parameters().encode()));
        ProjectTerms terms = ProjectTerms.withBounty(
                "bounty",
                recipe.plan().toRecipe(),
                initial,
                2,
                5,
                3,
                5,
                phases,
                BoostedFamily.shapeOf(recipe.plan().model()).isPresent() ? Aggregation.APPEND : Aggregation.FEDAVG,
                Optional.empty(),
                new BountyTerms(Amount.ofTokens(1_000), holders, 0, "label", List.of("a", "b", "c"), Optional.empty()));
        ProcessId account = town.owned(Kind.ACCOUNT, 0);
        var create = new AccountCommand.Create(
                new ProjectCommand.Found(Town.key(0).identity(), terms), Amount.ofTokens(1_100), Asset.ATN);
        return ProcessId.created(
                Kind.PROJECT,
                account,
                Town.get(town.client.submit(Town.key(0), account, create)).slot(),
                0);
    }

    /** Stakes for the owner without an engine, which would refuse bad terms itself. */
    private ProcessId withOwner(ProcessId project) {
        long now = Town.get(town.client.network()).nowMillis();
        Town.get(town.client.submit(
                Town.key(0),
                town.owned(Kind.ACCOUNT, 0),
                ProjectCommand.Join.stake(project, Role.PROPOSER, Amount.ofTokens(200), now)));
        return project;
    }

    private void holder(ProcessId project, int person, EncodedExamples rows) {
        engine.holder(Town.key(person), project, Town.STAKE, rows, Duties.OWED);
    }

    private ProjectState.Founded finish(ProcessId project, EncodedExamples test) {
        return runUntil(Stage.Complete.class, project, test);
    }

    private ProjectState.Founded runUntil(Class<? extends Stage> end, ProcessId project, EncodedExamples test) {
        engine.proposer(Town.key(0), project, Town.STAKE, SlicedHoldout.forBounty(test, 2), Duties.OWED);
        engine.aggregator(Town.key(2), project, Town.STAKE, Duties.OWED);
        IntStream.range(13, 16)
                .forEach(person -> engine.coordinator(Town.key(person), project, Town.STAKE, Duties.OWED));
        town.run(any -> end.isInstance(((ProjectState.Founded) town.network.state(project)).stage()));
        return (ProjectState.Founded) town.network.state(project);
    }

    private static HolderOutcome firstOutcome(ProjectState.Founded project, int person) {
        return BountyStatus.of(project).orElseThrow().rounds().get(0).holders().stream()
                .filter(pay -> pay.holder().equals(Town.key(person).identity()))
                .findFirst()
                .orElseThrow()
                .outcome();
    }

    /** FIT-08, FIT-10. */
    @Test
    void usefulTreesArePublishedWithLargeLeavesAndUselessOnesAreWithheld() {
        BountyRecipe recipe = TinyBounty.recipe("trees", TEST);
        ProcessId project = found(recipe, 2, MINUTE);
        EncodedExamples useful = TinyBounty.rows(2, 300);
        holder(project, 3, useful);
        holder(project, 4, TinyBounty.rows(3, 300, true));
        holder(project, 5, TinyBounty.rows(4, 19));

        ProjectState.Founded end = finish(project, TEST);

        assertThat(firstOutcome(end, 3)).isEqualTo(HolderOutcome.WEIGHTED);
        assertThat(firstOutcome(end, 4)).isEqualTo(HolderOutcome.WITHHELD);
        assertThat(town.event("needs 20 rows")).isPresent();
        assertThat(town.event(Town.key(5).identity().brief(), "Locking")).isEmpty();
        assertThat(end.roster().values()).extracting(Member::charged).containsOnly(Amount.ZERO);
        float[] model =
                Parameters.decode(town.network.blob(end.models().get(0).hash())).toArray();
        assertThat(TreeShap.leafCounts(TreeEnsemble.parse(model), useful).stream()
                        .flatMapToInt(Arrays::stream))
                .allMatch(rows -> rows >= 20);
        assertThat(recipe.initial()
                        .open(1)
                        .evaluate(model, TinyBounty.rows(9, 500))
                        .accuracy())
                .isGreaterThan(0.8);
        var juror = new RoundAuditor(town.client, trainer, Town.key(9));
        assertThat(town.network.processes())
                .filteredOn(process -> process.kind() == Kind.TASK)
                .hasSize(2)
                .allSatisfy(task ->
                        assertThat(juror.findFault(ContestedWork.average(task))).isEmpty());
    }

    @Test
    @Tag("faults")
    void anOwnerWithFalseLabelsSeesNoUpdate() {
        ProcessId project = found(TinyBounty.recipe("trees", TEST), 1, MINUTE);
        holder(project, 3, TinyBounty.rows(2, 300));

        ProjectState.Founded end = runUntil(Stage.Paused.class, project, TinyBounty.rows(1, 300, true));

        assertThat(town.event("solver", "Revealed")).isEmpty();
        assertThat(end.models()).containsOnly(end.terms().initialModel());
        assertThat(end.roster().values()).extracting(Member::charged).containsOnly(Amount.ZERO);
    }

    @Test
    @Tag("faults")
    void aNonFiniteUpdateIsUnreadableAndTheOtherNetworksArePaid() {
        ProcessId project = found(TinyBounty.recipe("mlp", TEST), 2, MINUTE);
        holder(project, 3, TinyBounty.rows(2, 300));
        engine.holder(Town.key(4), project, Town.STAKE, TinyBounty.rows(3, 300), new Duties() {
            @Override
            public Duty solver(ParticipantContext context, Examples data) {
                return new NonFiniteSolver(context, data);
            }
        });

        ProjectState.Founded end = finish(project, TEST);

        assertThat(firstOutcome(end, 3)).isEqualTo(HolderOutcome.WEIGHTED);
        assertThat(firstOutcome(end, 4)).isEqualTo(HolderOutcome.MISSED);
    }

    /** FIT-11. */
    @Test
    @Tag("faults")
    void aSlowEvaluationIsRefusedBeforeAnyStakeUnlessTheDeadlinesAllowForIt() {
        BountyRecipe recipe = TinyBounty.recipe("trees", TEST);
        trainer.exampleTime = Duration.ofMillis(50);
        ProcessId hasty = withOwner(found(recipe, 1, MINUTE));
        holder(hasty, 6, TEST);
        engine.coordinator(Town.key(7), hasty, Town.STAKE, Duties.OWED);
        town.awaitEvent("to test its update");
        town.awaitEvent("to weigh a round's updates");
        holder(withOwner(found(recipe, 1, new PhaseTimes(60_000, 60_000, 600_000, 5_000, 60_000, 60_000))), 8, TEST);
        town.awaitEvent("has a deadline of less than");
        assertThat(town.event("Staked")).isEmpty();

        var timing = new ModelTiming(trainer.stepTime, trainer.exampleTime);
        ProcessId patient = found(recipe, 1, BountyPhases.of(Law.FIRST, recipe.plan(), timing, 5, 150, MINUTE));
        holder(patient, 3, TinyBounty.rows(2, 300));

        assertThat(firstOutcome(finish(patient, TEST), 3)).isEqualTo(HolderOutcome.WEIGHTED);
    }

    private static final class NonFiniteSolver extends SolverDuty {
        NonFiniteSolver(ParticipantContext context, Examples data) {
            super(context, data);
        }

        @Override
        protected byte[] encode(TaskTerms terms, Parameters start, Trainer.Trained trained) {
            byte[] update = super.encode(terms, start, trained);
            Arrays.fill(update, update.length - Float.BYTES, update.length, (byte) -1);
            return update;
        }

        @Override
        protected CompletionStage<Boolean> isWorthRevealing(TaskState.Evidence evidence, Supplier<byte[]> update) {
            return CompletableFuture.completedFuture(true);
        }
    }
}
