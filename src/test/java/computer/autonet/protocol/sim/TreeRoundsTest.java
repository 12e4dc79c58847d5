package computer.autonet.protocol.sim;

import static computer.autonet.protocol.sim.OwnerDataWorkshop.SOLVERS;
import static computer.autonet.protocol.sim.OwnerDataWorkshop.identity;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.ProcessId;
import computer.autonet.engine.work.training.Duties;
import computer.autonet.engine.work.training.Duty;
import computer.autonet.engine.work.training.ParticipantContext;
import computer.autonet.engine.work.training.SolverDuty;
import computer.autonet.engine.work.training.replay.RoundAuditor;
import computer.autonet.ml.model.trees.TreesFamily;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.SavedModel;
import computer.autonet.port.training.Trainer;
import computer.autonet.protocol.learning.Aggregation;
import computer.autonet.protocol.learning.Optimization;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.learning.TreeEnsemble;
import computer.autonet.protocol.project.ContestedWork;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.ProjectEvent;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.Safeguards;
import computer.autonet.protocol.task.ScalingTerms;
import computer.autonet.protocol.task.TaskTerms;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Boosted trees with the real engines and the real trainer, on virtual time. */
@Tag("integration")
class TreeRoundsTest {
    private static final int STEPS = 2 * OwnerDataWorkshop.SEGMENTS;
    private static final Safeguards APPEND = new Safeguards(true, Aggregation.APPEND, Optional.empty(), List.of());

    private final OwnerDataWorkshop workshop = new OwnerDataWorkshop(1);

    /** Changes one number in the root of the first tree of round 1. */
    enum Forgery implements Duties {
        INPUT_OUT_OF_RANGE(0, 9),
        THRESHOLD(1, 0.123f),
        CYCLE(2, 0);

        private final int field;
        private final float value;

        Forgery(int field, float value) {
            this.field = field;
            this.value = value;
        }

        @Override
        public Duty solver(ParticipantContext participant) {
            return new SolverDuty(participant, Optional.empty()) {
                @Override
                protected CompletionStage<Trainer.Trained> train(ProcessId task, TaskTerms terms, Parameters base) {
                    return super.train(task, terms, base).thenApply(honest -> {
                        float[] forged = honest.parameters().clone();
                        forged[TreeEnsemble.HEADER_SIZE + field] = value;
                        return terms.round() == 1
                                ? new Trainer.Trained(forged, honest.trace(), honest.losses())
                                : honest;
                    });
                }

                @Override
                protected boolean appeals() {
                    return false;
                }
            };
        }
    }

    private static EncodedExamples rows(long seed) {
        var random = new Random(seed);
        var rows = EncodedExamples.builder(
                new ExampleSchema(new ExampleSchema.Features(2, List.of()), new ExampleSchema.Classes(2)));
        for (int i = 0; i < 120; i++) {
            float[] row = {random.nextFloat(), random.nextFloat()};
            rows.addFeatures(row, new int[0], row[0] > row[1] ? 1 : 0);
        }
        return rows.build();
    }

    private static EncodedExamples rowsOf256Classes(int count) {
        var rows = EncodedExamples.builder(
                new ExampleSchema(new ExampleSchema.Features(1, List.of()), new ExampleSchema.Classes(256)));
        for (int i = 0; i < count; i++) {
            rows.addFeatures(new float[] {1}, new int[0], i % 256);
        }
        return rows.build();
    }

    private void installTrees(boolean checkers) {
        installTrees(checkers, rows(1), rows(2));
    }

    private void installTrees(boolean checkers, EncodedExamples shard, EncodedExamples validation) {
        var family = new TreesFamily();
        ModelManifest manifest = family.design(
                        new ModelFamily.Request(Map.of(), shard, shard.count(), Optional.empty(), 0))
                .manifest();
        SavedModel initial = TreesFamily.withCapacity(
                new SavedModel(
                        manifest,
                        Map.of(),
                        Map.of(),
                        Parameters.of(family.open(manifest, Map.of(), 1).initial(0))),
                SOLVERS.size() * STEPS);
        workshop.model = initial.manifest();
        workshop.initialModel = Optional.of(initial.parameters());
        workshop.shards.clear();
        workshop.shards.add(shard);
        workshop.validation = validation;
        workshop.safeguards = APPEND;
        workshop.scaling = Optional.of(new ScalingTerms(Optimization.PLAIN, checkers, Optional.empty()));
        TinyEncoder.installTrainer(workshop);
    }

    private int publishedSteps() {
        byte[] model = Objects.requireNonNull(
                workshop.blobs.get(workshop.state().base().hash()));
        return TreeEnsemble.parse(Parameters.decode(model).toArray()).steps();
    }

    @Test
    void learn13ACheckerConvictsAForgedTreeAndAnAuditorAgrees() {
        installTrees(true);
        workshop.duties.put(1, Forgery.THRESHOLD);

        workshop.start().finish().assertChargedOnly(1);

        assertThat(workshop.logged(workshop.project(), ProjectEvent.CheckRuled.class))
                .singleElement()
                .matches(ruling -> ruling.forged() && ruling.solver().equals(identity(1)));
        assertThat(workshop.state().isWithdrawn(1)).isTrue();
        assertThat(workshop.profit(1)).isNegative();
        assertThat(workshop.profit(2)).isPositive();
        assertThat(publishedSteps()).isEqualTo(workshop.attempt(1).accepted().size() * STEPS);
        var auditor = new RoundAuditor(
                workshop.client(), workshop.machine(1).otherTrainer.orElseThrow(), Workshop.key(8));
        ProcessId task = workshop.attempt(0).task().orElseThrow();
        assertThat(auditor.findFault(ContestedWork.update(task, identity(1)))).isPresent();
        assertThat(auditor.findFault(ContestedWork.update(task, identity(2)))).isEmpty();
        assertThat(auditor.findFault(ContestedWork.average(task))).isEmpty();
        assertThat(auditor.examiner(Duration.ofHours(1))
                        .examine(workshop.project(), auditor.contest(ContestedWork.update(task, identity(1)))))
                .hasValueSatisfying(found -> assertThat(found.reason()).contains("does not replay"));
    }

    @Test
    void learn13ACommitteeThatReplaysConvictsAForgedTree() {
        installTrees(false);
        workshop.duties.put(1, Forgery.THRESHOLD);

        workshop.start().finish().assertChargedOnly(1);

        assertThat(workshop.attempt(0).wrong()).map(MemberKey::identity).containsExactly(identity(1));
        assertThat(List.of(2, 3)).map(workshop::profit).containsOnly(7.0);
        assertThat(publishedSteps()).isEqualTo(2 * STEPS);
    }

    @ParameterizedTest
    @CsvSource({"CYCLE,true", "INPUT_OUT_OF_RANGE,false"})
    void learn13AMalformedTreeCostsOnlyItsAuthor(Forgery forgery, boolean checkers) {
        installTrees(checkers);
        workshop.duties.put(1, forgery);

        workshop.start().finish().assertChargedOnly(1);

        assertThat(workshop.state().summaries()).hasSize(1);
        assertThat(workshop.attempt(0).accepted()).containsExactlyInAnyOrder(identity(2), identity(3));
        assertThat(List.of(2, 3)).map(workshop::profit).allMatch(pay -> pay > 0);
        assertThat(publishedSteps()).isEqualTo(2 * STEPS);
    }

    @Test
    void learn15NobodyStakesToAverageTrees() {
        installTrees(false);
        workshop.safeguards = Safeguards.NONE;

        assertNobodyStakes("fedavg cannot combine");
    }

    @Test
    void learn15NobodyStakesToAppendANeuralNetwork() {
        TinyEncoder.install(workshop);
        workshop.safeguards = APPEND;

        assertNobodyStakes("append cannot combine");
    }

    @Test
    void learn15NobodyStakesOnAMalformedInitialModel() {
        installTrees(false);
        workshop.initialModel = Optional.empty();

        assertNobodyStakes("has malformed trees");
    }

    @Test
    void learn15NoSolverOrCoordinatorStakesOnASetThatTreesCannotScore() {
        installTrees(false, rowsOf256Classes(10), rowsOf256Classes(262_145));

        workshop.start().pass(5_000);

        assertThat(workshop.state().roster().keySet())
                .map(MemberKey::role)
                .doesNotContain(Role.SOLVER, Role.COORDINATOR);
        assertThat(workshop.troubles()).anyMatch(trouble -> trouble.contains("at most 262144 rows"));
    }

    private void assertNobodyStakes(String reason) {
        workshop.start().pass(5_000);
        assertThat(workshop.state().roster()).isEmpty();
        assertThat(workshop.troubles()).anyMatch(trouble -> trouble.contains(reason));
    }
}
